// The tests of Encode and Decode. values.system.test.ts runs them in a copy of the contract.

package contract

import (
	"bytes"
	"container/list"
	"errors"
	"fmt"
	"log"
	"math"
	"reflect"
	"strings"
	"testing"
)

type header struct{ number int }
type Extra struct{ number int }
type wide struct {
	header
	*Extra
	Key     string `json:"k,omitempty"`
	outputs []any
	store   map[string]uint64
}
type link struct {
	key        int
	next, prev *link
}

func chain(length int) (head *link) {
	for key := range length {
		head = &link{key: key + 1, next: head}
	}
	return head
}

func again[T any](value T) T { return Decode[T](Encode(value)) }

// stateOf returns the JSON that the rules compare.
func stateOf(value any) string {
	e := encoder{writer: &writer{}, owner: "the state"}
	e.value(reflect.ValueOf(value), 0)
	return string(e.text)
}

// serve ends the first step of a service.
func serve(state any) {
	running = &nodeSlot{node: state}
	running.changes(&writer{text: []byte("{")}, false)
}

func expect[T any](t *testing.T, got, wanted T) {
	if t.Helper(); !reflect.DeepEqual(got, wanted) {
		t.Errorf("got %#v, wanted %#v", got, wanted)
	}
}

func TestCases(t *testing.T) {
	type table struct{ buckets [2][]int }
	expect(t, again(table{[2][]int{{}, nil}}), table{[2][]int{{}, nil}})
	expect(t, again(chain(levelsMax)), chain(levelsMax))
	expect(t, Decode[any](Encode(int64(1<<60))), any(1<<60))
	expect(t, Encode(Decode[string](`"a\ud800"`)), `"a\ud800"`)
	expect(t, Decode[string](`"\ud83d\ude00\/\n"`), "😀/\n")
	expect(t, again(bytes.NewBufferString("a")).String(), "a")
}

func TestLeastRecentlyUsed(t *testing.T) {
	type cache struct {
		order *list.List
		index map[int]*list.Element
	}
	one := cache{list.New(), map[int]*list.Element{}}
	for key := range 50 {
		one.index[key] = one.order.PushBack(&header{key})
	}
	other := again(one)
	for _, c := range []cache{one, other} {
		c.order.MoveToFront(c.index[7])
		c.order.Remove(c.index[49])
	}
	expect(t, other.order.Front().Value, any(&header{7}))
	expect(t, stateOf(other), stateOf(one))
	expect(t, len(stateOf(one)) < 4_000, true)
}

func TestOtherTypes(t *testing.T) {
	text := Encode(wide{header: header{1}, Key: "x"})
	expect(t, text, `{"number":1,"k":"x"}`)
	expect(t, Decode[header](text), header{1})
	// The receiver learns the type of a payload from its envelope.
	payload := Decode[struct{ payload JSON }](Encode(struct{ payload any }{&header{2}})).payload
	expect(t, Decode[header](payload), header{2})
	// The receiver skips the first use of a shared pointer.
	shared := &header{3}
	expect(t, Decode[struct{ b header }](Encode(struct{ a, b *header }{shared, shared})).b, *shared)
	// 0.7.0 wrote large integers like this.
	expect(t, Decode[[]uint64](`["18446744073709551615"]`), []uint64{math.MaxUint64})
}

func TestReplicasAgree(t *testing.T) {
	type state struct {
		inner   wide
		buckets [2][]int
		a, b    *string
		output  any
		less    func()
	}
	x, y := "x", "x"
	expect(t, stateOf(state{wide{outputs: []any{}, store: map[string]uint64{}}, [2][]int{{}}, &x, &x, int64(1), func() {}}),
		stateOf(state{a: &x, b: &y, output: 1}))
}

func TestEnvironment(t *testing.T) {
	type inner struct{ env *ServiceEnvironment }
	running = &nodeSlot{env: &ServiceEnvironment{}}
	defer func() { running = nil }()
	expect(t, again(struct{ part inner }{inner{&ServiceEnvironment{}}}).part.env == running.env, true)
}

// Encode has always left out such a field, and submissions rely on it.
func TestFieldWithFunction(t *testing.T) {
	type request struct {
		number int
		done   func()
	}
	expect(t, Encode(request{1, func() {}}), `{"number":1}`)
}

type redirect struct{ leader ServerID }

func (r *redirect) Error() string { return "ask " + string(r.leader) }

func TestOwnErrorType(t *testing.T) {
	type reply struct{ err error }
	var found *redirect
	expect(t, errors.As(again(reply{&redirect{"s2"}}).err, &found), true)
	expect(t, found, &redirect{"s2"})
}

func TestRefusals(t *testing.T) {
	type hiding struct {
		header
		Number int
	}
	type untagged struct {
		cache int `json:"-"`
	}
	type Body struct {
		err  error
		done []func()
		raw  JSON
		any  any
	}
	type Server struct {
		ServiceState[list.List]
		logger *log.Logger
		text   strings.Builder
		wait   chan int
	}
	first := func() any { type twin int; return twin(1) }()
	second := func() any { type twin bool; return twin(true) }()
	env := &ServiceEnvironment{}
	for message, action := range map[string]func(){
		"Body.err holds an error of the package errors, which the grader cannot copy. Use a string": func() {
			env.Send("c1", Body{err: errors.New("wrong leader")})
		},
		"Body.err holds an error of the package fmt":         func() { Encode(Body{err: fmt.Errorf("%w", &redirect{})}) },
		"Server.logger holds a value of the type log.Logger": func() { serve(&Server{logger: log.Default()}) },
		"Server.text holds a value of the type strings.Builder": func() {
			s := &Server{}
			s.text.WriteString("a")
			serve(s)
		},
		"a pointer to a part of Replicated": func() {
			s := &Server{}
			s.Replicated.PushBack(1)
			serve(s)
			env.Snapshot(1, s.Replicated)
		},
		"Server.wait holds a value of the type chan int":      func() { serve(&Server{wait: make(chan int)}) },
		"Body.done holds a function":                          func() { env.Propose(Body{done: []func(){func() {}}}) },
		"Body.raw has the type JSON, but":                     func() { Encode(Body{raw: "hello"}) },
		"Body.raw holds the number 9007199254740993":          func() { Encode(Body{raw: "[9007199254740993]"}) },
		"Own holds the number 9007199254740993":               func() { (&PersistentState{Own: "9007199254740993"}).write(&writer{slot: &slot{}}) },
		"Custom.Body has the type JSON, but":                  func() { Custom{Body: "{"}.write(&writer{}) },
		"Body.any holds a value of the type contract.twin":    func() { Encode(Body{any: []any{first, second}}) },
		"link.next holds data that is nested too deeply":      func() { Encode(chain(levelsMax + 1)) },
		"the value holds a value of the type map[*int]int":    func() { Encode(map[*int]int{nil: 1}) },
		`a map with the key "NaN" twice`:                      func() { Encode(map[float64]int{math.NaN(): 1, math.NaN(): 2}) },
		"a map with a pointer in a key":                       func() { Encode(map[Operation]int{{Expected: new(string)}: 1}) },
		`both "number"`:                                       func() { Encode(hiding{}) },
		"untagged.cache has the tag":                          func() { Encode(untagged{}) },
		"cannot decode 1 as string":                           func() { Decode[string]("1") },
		"as fmt.Stringer":                                     func() { Decode[fmt.Stringer]("{}") },
		"cannot decode a shared pointer as interface {}":      func() { Decode[any](Encode(list.New())) },
		"cannot decode an empty JSON, such as the Command of": func() { Decode[wide]("") },
	} {
		t.Run(message, func(t *testing.T) {
			if text := panicOf(action); !strings.Contains(text, message) {
				t.Error(text)
			}
			running = nil
		})
	}
}

func TestParallelTests(t *testing.T) {
	for first := range 4 {
		t.Run("", func(t *testing.T) {
			t.Parallel()
			for number := first; number < 40_000; number += 4 {
				new(Node).SetTimer(number)
				if got := Decode[header](Encode(header{number})); got.number != number {
					t.Fatal(got, number)
				}
			}
		})
	}
}

func panicOf(action func()) (text string) {
	defer func() {
		if value := recover(); value != nil {
			text = fmt.Sprint(value)
		}
	}()
	action()
	return ""
}
