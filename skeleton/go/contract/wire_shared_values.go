// Pointers, slices and maps that share memory or form a cycle.

package contract

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unsafe"
)

// A span is the memory behind a pointer or a slice. A map has a span of one byte, without a type.
type span struct {
	from, to uintptr
	of       reflect.Type
}

// A block is the memory of overlapping spans. It is an array of the largest type in them.
type block struct {
	span
	number, spans, uses int
}

type sharing struct {
	uses   map[span]int
	count  int
	blocks map[span]*block
	// The number of the last block that was written.
	number int
	// Only for a state: the pointers that are not written twice, and how often one had the type of an earlier one.
	links   []span
	repeats int
}

func spanOf(v reflect.Value) span {
	from, t := v.Pointer(), v.Type()
	switch v.Kind() {
	case reflect.Map:
		return span{from, from + 1, nil}
	case reflect.Slice:
		return span{from, from + uintptr(v.Len())*t.Elem().Size(), t}
	}
	return span{from, from + t.Elem().Size(), t}
}

// link writes a pointer in a state. A node of a linked structure appears once, and then as its number.
func (e *encoder) link(v reflect.Value, depth int) {
	s, count, repeats := spanOf(v), len(e.links), e.repeats
	if slices.ContainsFunc(e.links, func(one span) bool { return one.of == s.of }) {
		e.repeats++
	}
	if at := slices.Index(e.links, s); at >= 0 {
		e.string(fmt.Sprint("~", at+1))
		return
	}
	e.links = append(e.links, s)
	if e.value(v.Elem(), depth); e.repeats == repeats {
		e.links = e.links[:count]
	}
}

// reference writes a pointer, a slice or a map for Decode. The first pass counts the uses of each span. If some share
// memory, a second pass marks them with "~ref".
func (e *encoder) reference(v reflect.Value, depth int) {
	if e.isKey {
		e.refuse("a map with a pointer in a key", "Use a number or a string as the key")
	}
	s, from := spanOf(v), len(e.text)
	if e.uses == nil {
		e.uses = map[span]int{}
	}
	if s.from < s.to {
		e.uses[s]++
		e.count++
	}
	b, isNew := e.blocks[s], e.uses[s] <= 1
	if !isNew && running != nil && running.replicated.from <= s.from && s.from < running.replicated.to &&
		v.Type().Elem().Kind() == reflect.Struct {
		// Restore cannot put the copy at this address.
		e.refuse("a pointer to a part of Replicated", "Allocate that part on its own, with new or list.New")
	}
	if b != nil && b.uses > 1 {
		depth = e.enter(`{"~ref":`, depth)
		if e.mark(v, s, b); isNew {
			e.raw(`,"~value":`)
			e.target(v, depth)
		}
		e.close()
	} else if !isNew {
		e.raw("0")
	} else if e.target(v, depth); v.Kind() == reflect.Pointer && isAmbiguous(e.text[from:]) {
		e.enter("", depth+checkJSON(e.owner, string(e.text[from:]), false))
		e.text = append(slices.Insert(e.text, from, []byte(`{"~ref":"","~value":`)...), '}')
	}
}

// isAmbiguous is true for JSON that Decode would take for the pointer itself, instead of its target.
func isAmbiguous(text []byte) bool { return text[0] == 'n' || bytes.HasPrefix(text, []byte(`{"~`)) }

func (e *encoder) target(v reflect.Value, depth int) {
	switch v.Kind() {
	case reflect.Pointer:
		e.value(v.Elem(), depth)
	case reflect.Slice:
		e.items(v, depth)
	default:
		e.pairs(v, depth)
	}
}

// findBlocks ends the first pass, and returns true if a second one is needed.
func (e *encoder) findBlocks() (isShared bool) {
	if e.count < 2 {
		return false
	}
	e.blocks = map[span]*block{}
	b := &block{}
	for _, s := range slices.SortedFunc(maps.Keys(e.uses), func(a, b span) int { return cmp.Compare(a.from, b.from) }) {
		if s.from >= b.to {
			b = &block{span: span{from: s.from}}
		}
		if s.of != nil {
			unit := s.of.Elem()
			for unit.Kind() == reflect.Array {
				unit = unit.Elem()
			}
			if b.of == nil || cmp.Or(cmp.Compare(unit.Size(), b.of.Size()), strings.Compare(unit.String(), b.of.String())) > 0 {
				b.of = unit
			}
		}
		b.to, b.spans, b.uses, e.blocks[s] = max(b.to, s.to), b.spans+1, b.uses+e.uses[s], b
		isShared = isShared || b.uses > 1
	}
	clear(e.uses)
	// A field of the type JSON can have marks of its own, whose numbers must differ.
	e.number = bytes.Count(e.text, []byte(`{"~ref":`))
	return isShared
}

// mark writes the number of a block and the length of a slice. For a part of a block, it adds the offset and the block's
// size in bytes, the block's type, and the part's type.
func (e *encoder) mark(v reflect.Value, s span, b *block) {
	if b.number == 0 {
		e.number++
		b.number = e.number
	}
	length := 0
	if v.Kind() == reflect.Slice {
		length = v.Len()
	}
	text := fmt.Sprint(b.number, length)
	if b.spans > 1 {
		text += fmt.Sprintf(" %d %d|%s|%s", s.from-b.from, b.to-b.from, e.typeName(b.of), s.of)
	}
	e.string(text)
}

// reference reads an object with "~ref". Only one of those with the same mark has the value.
func (d *decoder) reference(v reflect.Value, mark string, value *decoder) {
	if known := d.shared[mark]; known.Kind() == v.Kind() && known.CanConvert(v.Type()) {
		if v.Set(known.Convert(v.Type())); value != nil {
			value.raw()
		}
		return
	}
	if value == nil {
		w := &writer{text: []byte(`{"~ref":`)}
		w.string(mark)
		_, rest, isFound := strings.Cut(d.whole, string(w.text)+`,"~value":`)
		if !isFound || v.Kind() == reflect.Interface && d.depth > levelsMax {
			panic(fmt.Sprintf("cannot decode a shared pointer as %s. Decode the type that was sent", v.Type()))
		}
		value = d.inner(rest)
	}
	var numbers [4]int
	head, names, _ := strings.Cut(mark, "|")
	for at, word := range strings.Fields(head) {
		numbers[at], _ = strconv.Atoi(word)
	}
	unit, name, _ := strings.Cut(names, "|")
	length, offset, size := numbers[1], numbers[2], numbers[3]
	t, kind := v.Type(), v.Kind()
	switch {
	case name == t.String() && typeNamed(unit) != nil && offset+max(length, 1)*int(t.Elem().Size()) <= size:
		key, count := strconv.Itoa(numbers[0]), size/int(typeNamed(unit).Size())
		if !d.shared[key].IsValid() {
			d.shared[key] = reflect.MakeSlice(reflect.SliceOf(typeNamed(unit)), count, count)
		}
		if at := unsafe.Add(d.shared[key].UnsafePointer(), offset); kind == reflect.Slice {
			v.Set(reflect.SliceAt(t.Elem(), at, length))
		} else {
			v.Set(reflect.NewAt(t.Elem(), at))
		}
	case kind == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
	case kind == reflect.Slice && length > 0:
		v.Set(reflect.MakeSlice(t, length, length))
	case kind == reflect.Map:
		v.Set(reflect.MakeMap(t))
	default:
		value.value(v)
		return
	}
	if mark != "" {
		d.shared[mark] = reflect.ValueOf(v.Interface())
	}
	if kind == reflect.Pointer {
		v = v.Elem()
	}
	value.value(v)
}
