// The tests of Encode and Decode. values.system.test.ts runs them in a copy of the contract.

package contract

import (
	"container/list"
	"fmt"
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
	pairs   map[header][2]bool
	store   map[string]uint64
	limit   float64
}

func TestRoundTrip(t *testing.T) {
	value := wide{header{1}, &Extra{}, "é\"\n", []any{nil, 0, 0.5, "", true, map[string]any{"a": []any{1}}},
		map[header][2]bool{{3}: {true}}, map[string]uint64{"__proto__": math.MaxUint64, "~": 1, "": 2}, math.Inf(1)}
	text := Encode(value)
	if again := Decode[wide](text); !reflect.DeepEqual(value, again) {
		t.Errorf("%s became %#v", text, again)
	}
	if Decode[header](text).number != 1 || !strings.Contains(string(text), `"k":`) {
		t.Errorf("wrong names in %s", text)
	}
}

func TestEmptyIsLikeNil(t *testing.T) {
	type outer struct{ inner wide }
	text := Encode(outer{wide{outputs: []any{}, store: map[string]uint64{}}})
	if text != Encode(outer{}) || Decode[outer](text).inner.store == nil {
		t.Error(text)
	}
}

func TestMessages(t *testing.T) {
	type hiding struct {
		header
		Number int
	}
	type untagged struct {
		cache int `json:"-"`
	}
	cycle := list.New()
	for message, action := range map[string]func(){
		"cycle of pointers":          func() { Encode(cycle) },
		`both "number"`:              func() { Encode(hiding{}) },
		"untagged.cache has the tag": func() { Encode(untagged{}) },
		"holds a map[*int]int":       func() { Encode(map[*int]int{}) },
		"cannot decode 1 as string":  func() { Decode[string]("1") },
		"as fmt.Stringer":            func() { Decode[fmt.Stringer]("{}") },
		"Command of a no-op":         func() { Decode[wide]("") },
	} {
		t.Run(message, func(t *testing.T) {
			defer func() {
				if text := fmt.Sprint(recover()); !strings.Contains(text, message) {
					t.Error(text)
				}
			}()
			action()
		})
	}
}
