// A property of generated types and values: each arrives as it was, or is refused with the name of its field.

package contract

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"math"
	"math/rand"
	"os"
	"os/exec"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

type name string
type names []name
type tree map[string]tree
type pair[K, V any] struct {
	key   K
	value V
}

func (n name) String() string { return string(n) }

func typesOf(pointers ...any) (types []reflect.Type) {
	for _, pointer := range pointers {
		types = append(types, reflect.TypeOf(pointer).Elem())
	}
	return types
}

var (
	keyTypes = typesOf(new(bool), new(int), new(int8), new(int64), new(uint8), new(uint64), new(uintptr), new(float32),
		new(float64), new(string), new(name), new(ServerID), new(header), new([2]string), new(pair[name, float64]))
	// The linker knows these types, so they can be inside an interface.
	linkedTypes = append(typesOf(new([]byte), new(names), new(tree), new(wide), new(*link), new([]link), new([]any), new(*any),
		new(map[string]any), new(**int), new([3]int), new([]int), new(*string), new(JSON), new(Operation), new(struct{}),
		new(json.RawMessage), new(json.Number), new(bytes.Buffer), new(pair[any, fmt.Stringer])), keyTypes...)
	refusedValues = []any{make(chan int), func() {}, 1i, errors.New("e"), log.Default(), map[*int]int{nil: 1}, chain(201), JSON("{")}

	integers = []int64{0, 1, -1, 127, exactMax, exactMax + 1, -exactMax - 1, math.MaxInt64, math.MinInt64}
	floats   = []float64{0, math.Copysign(0, -1), 1, 0.1, 1 << 60, 1e21, 5e-324, math.MaxFloat64, math.Inf(1), math.Inf(-1), math.NaN()}
	pieces   = []string{"", "a", "7", "10", "~", "~type", "~ref", "__proto__", "null", `"`, `\`, `\u`, "\x00\n", "é😀\ufffd\u2028",
		"\xff", "\xc3", "\xa9", "\xed\xa0\x80", "\xed\xb0\x80", "\xed\xb2\x80", `{"~ref":"1 0","~value":`}
	texts = []string{"", "null", "0", `"~"`, `[{"a":1.5}]`, `{"~ref":"1 0","~value":7}`}
)

type generator struct {
	*rand.Rand
	// The places of all earlier parts of the value, which later parts can share.
	places []reflect.Value
}

func pick[T any](g *generator, choices []T) T { return choices[g.Intn(len(choices))] }

func (g *generator) anyType(depth int) reflect.Type {
	if depth == 0 {
		return pick(g, linkedTypes)
	}
	inner := g.anyType(g.Intn(depth))
	switch g.Intn(7) {
	case 0:
		return reflect.PointerTo(inner)
	case 1:
		return reflect.SliceOf(inner)
	case 2:
		return reflect.ArrayOf(g.Intn(3), inner)
	case 3:
		return reflect.MapOf(pick(g, append(typesOf(new(any)), keyTypes...)), inner)
	case 4:
		return reflect.TypeFor[any]()
	}
	return reflect.StructOf([]reflect.StructField{{Name: "Z", Type: inner}, {Name: "b", PkgPath: "main", Type: g.anyType(depth - 1)},
		{Name: "A", Type: pick(g, []reflect.Type{inner, reflect.PointerTo(inner)})}})
}

func (g *generator) fill(v reflect.Value, depth int) {
	v = settable(v)
	g.places = append(g.places, v)
	t, kind := v.Type(), v.Kind()
	switch {
	case g.Intn(8) == 0:
	case t == reflect.TypeFor[JSON]():
		v.SetString(pick(g, texts))
	case kind == reflect.String:
		v.SetString(pick(g, pieces) + pick(g, []string{"", pick(g, pieces)}))
	case kind == reflect.Bool:
		v.SetBool(true)
	case v.CanInt():
		v.SetInt(pick(g, integers))
	case v.CanUint():
		v.SetUint(uint64(pick(g, integers)))
	case v.CanFloat():
		v.SetFloat(pick(g, floats))
	case kind == reflect.Struct:
		for at := range v.NumField() {
			g.fill(v.Field(at), depth)
		}
	case kind != reflect.Array && (g.Intn(2) == 0 && g.share(v) || depth == 0):
	case kind == reflect.Interface:
		dynamic := reflect.New(pick(g, linkedTypes)).Elem()
		if g.fill(dynamic, depth-1); !dynamic.Type().Implements(t) {
			dynamic = reflect.ValueOf(name("a"))
		}
		v.Set(dynamic)
	case kind == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		g.fill(v.Elem(), depth-1)
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(t))
		for range g.Intn(4) {
			key, value := g.key(t.Key()), reflect.New(t.Elem()).Elem()
			g.fill(value, depth-1)
			v.SetMapIndex(key, value)
		}
	default:
		if length := g.Intn(4); kind == reflect.Slice {
			v.Set(reflect.MakeSlice(t, length, length))
		}
		for at := range v.Len() {
			g.fill(v.Index(at), max(depth-1, 0))
		}
	}
}

// key returns a key that equals itself, so none with NaN.
func (g *generator) key(t reflect.Type) reflect.Value {
	if t.Kind() == reflect.Interface {
		t = pick(g, keyTypes)
	}
	for {
		key := reflect.New(t).Elem()
		if g.fill(key, 1); key.Equal(key) {
			return key
		}
	}
}

// share makes v a pointer to an earlier place, a part of an earlier slice or array, or an earlier map.
func (g *generator) share(v reflect.Value) bool {
	for _, at := range g.Perm(len(g.places)) {
		place, t := g.places[at], v.Type()
		switch isList := place.Kind() == reflect.Slice || place.Kind() == reflect.Array; {
		case t.Kind() == reflect.Pointer && place.Type() == t.Elem():
			v.Set(place.Addr())
		case t.Kind() == reflect.Slice && isList && place.Type().Elem() == t.Elem() && place.Len() > 0:
			from := g.Intn(place.Len())
			v.Set(place.Slice(from, from+g.Intn(place.Len()-from+1)).Convert(t))
		case place.Type() == t && !place.IsZero():
			v.Set(place)
		default:
			continue
		}
		return true
	}
	return false
}

// A comparison pairs the places of two values, so that it also finds a difference in what they share.
type comparison struct{ there, back map[span]uintptr }

// pair returns true if the two places have been compared.
func (c comparison) pair(a, b uintptr, t reflect.Type) bool {
	known, isKnown := c.there[span{from: a, of: t}]
	if _, isTaken := c.back[span{from: b, of: t}]; isKnown != isTaken || isKnown && known != b {
		panic(fmt.Sprint("two values of ", t, " are shared on one side only"))
	}
	c.there[span{from: a, of: t}], c.back[span{from: b, of: t}] = b, a
	return isKnown
}

func (c comparison) same(a, b reflect.Value) {
	require := func(isSame bool) {
		if !isSame {
			panic(fmt.Sprintf("a value of %s differs", a.Type()))
		}
	}
	require(a.Type() == b.Type())
	if a.CanAddr() && a.Type().Size() > 0 && c.pair(a.UnsafeAddr(), b.UnsafeAddr(), a.Type()) {
		return
	}
	switch a.Kind() {
	case reflect.Pointer, reflect.Interface:
		if require(a.IsNil() == b.IsNil()); !a.IsNil() {
			c.same(a.Elem(), b.Elem())
		}
	case reflect.Struct:
		for at := range a.NumField() {
			c.same(a.Field(at), b.Field(at))
		}
	case reflect.Slice, reflect.Array:
		require(a.Len() == b.Len() && (a.Kind() == reflect.Array || a.IsNil() == b.IsNil()))
		for at := range a.Len() {
			c.same(a.Index(at), b.Index(at))
		}
	case reflect.Map:
		if require(a.Len() == b.Len() && a.IsNil() == b.IsNil()); !a.IsNil() && !c.pair(a.Pointer(), b.Pointer(), nil) {
			for _, key := range a.MapKeys() {
				c.same(a.MapIndex(key), b.MapIndex(key))
			}
		}
	case reflect.Float32, reflect.Float64:
		require(fmt.Sprint(a.Float()) == fmt.Sprint(b.Float()))
	default:
		require(a.Equal(b))
	}
}

// throughJavaScript parses each line, and writes it as a trace does.
func throughJavaScript(t *testing.T, lines []string) []string {
	node := exec.Command(os.Getenv("NODE"), "-e", `
		const sorted = (_, v) => v?.constructor === Object ? Object.fromEntries(Object.keys(v).sort().map((k) => [k, v[k]])) : v;
		for (const line of fs.readFileSync(0, 'utf8').split('\n')) console.log('%s', JSON.stringify(JSON.parse(line), sorted));`)
	node.Stdin, node.Stderr = strings.NewReader(strings.Join(lines, "\n")), os.Stderr
	output, err := node.Output()
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(output), "\n")
}

func newGenerator() *generator {
	seed, _ := strconv.Atoi(os.Getenv("SEED"))
	return &generator{Rand: rand.New(rand.NewSource(int64(seed)))}
}

func TestGeneratedValuesArrive(t *testing.T) {
	g := newGenerator()
	var sent []reflect.Value
	var lines []string
	for len(sent) < 5_000 {
		v := reflect.New(g.anyType(g.Intn(4)))
		g.places = nil
		g.fill(v.Elem(), 4)
		// A type from reflect has no entry in the linker's list. A submission declares its types.
		if text := panicOf(func() { lines = append(lines, string(Encode(v.Interface()))) }); text == "" {
			sent = append(sent, v)
		} else if !regexp.MustCompile(`of the type (\W|map|struct).*Declare a type`).MatchString(text) {
			t.Fatal(text)
		}
	}
	for _, mark := range []string{`"~type"`, `"~ref":""`, `"~ref":"1 0"}`, "|contract.link|", `\udc`, `"-0"`} {
		expect(t, strings.Contains(strings.Join(lines, ""), mark), true)
	}
	for at, line := range throughJavaScript(t, lines)[:len(sent)] {
		if text := panicOf(func() {
			arrived := reflect.New(sent[at].Type()).Elem()
			(&decoder{reader: &reader{text: line + "]"}, whole: line + "]"}).value(arrived)
			comparison{map[span]uintptr{}, map[span]uintptr{}}.same(sent[at], arrived)
			expect(t, string(Encode(arrived.Interface())), lines[at])
			var before, after string
			expect(t, panicOf(func() { after = stateOf(arrived.Interface()) }), panicOf(func() { before = stateOf(sent[at].Interface()) }))
			expect(t, after, before)
		}); text != "" || t.Failed() {
			t.Fatalf("%s: %s\n%s", sent[at].Type(), text, line)
		}
	}
}

func TestGeneratedRefusalsNameTheField(t *testing.T) {
	type Request struct{ culprit any }
	g := newGenerator()
	for range 500 {
		var value any = Request{pick(g, refusedValues)}
		for range g.Intn(4) {
			inner := value
			value = pick(g, []any{&inner, []any{1, inner}, map[name]any{"a": inner}, pair[int, any]{1, inner}})
		}
		text := panicOf(func() { Encode(value) })
		if !regexp.MustCompile(`^(Request.culprit|link.next) .*\. (Use|Make|Declare) `).MatchString(text) {
			t.Fatalf("%#v: %q", value, text)
		}
	}
}
