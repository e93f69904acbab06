// A reader and a writer of JSON, for the generated code in wire_types.go. They need no reflection, which is slow in
// WebAssembly. The reader relies on the grader's lines: they are valid, and have no spaces.

package contract

import (
	"slices"
	"strconv"
	"strings"
)

type reader struct {
	text string
	at   int
}

// peek returns the first character of the next value.
func (r *reader) peek() byte {
	if c := r.text[r.at]; c != ',' && c != ':' {
		return c
	}
	r.at++
	return r.text[r.at]
}

// open enters an object or a list.
func (r *reader) open() {
	r.peek()
	r.at++
}

// more is true until the end of the object or list, which it then leaves.
func (r *reader) more() bool {
	if c := r.peek(); c != '}' && c != ']' {
		return true
	}
	r.at++
	return false
}

// raw returns the text of the next value.
func (r *reader) raw() string {
	r.peek()
	text, from, depth := r.text, r.at, 0
	for at := from; ; at++ {
		switch text[at] {
		case '"':
			for at++; text[at] != '"'; at++ {
				if text[at] == '\\' {
					at++
				}
			}
		case '{', '[':
			depth++
		case '}', ']', ',', ':':
			if depth == 0 {
				r.at = at
				return text[from:at]
			}
			if text[at] == '}' || text[at] == ']' {
				depth--
			}
		}
	}
}

// string returns "" for null.
func (r *reader) string() string {
	if r.peek() == '"' {
		text, from := r.text, r.at+1
		for at := from; text[at] != '\\'; at++ {
			if text[at] == '"' {
				r.at = at + 1
				return text[from:at]
			}
		}
	}
	text, _ := strconv.Unquote(r.raw())
	return text
}

func (r *reader) int() int {
	number, _ := strconv.Atoi(r.raw())
	return number
}

func (r *reader) bool() bool { return r.raw() == "true" }

func readServerID(r *reader) ServerID { return ServerID(r.string()) }

func readPointer[T any](r *reader, read func(*reader) T) *T {
	if r.peek() == 'n' {
		r.raw()
		return nil
	}
	value := read(r)
	return &value
}

func readList[T any](r *reader, read func(*reader) T) []T {
	list := []T{}
	for r.open(); r.more(); {
		list = append(list, read(r))
	}
	// Without spare room, two appends to the list cannot overwrite each other.
	return slices.Clip(list)
}

type writer struct {
	text []byte
	slot *slot
}

// next writes a comma, unless an object or a list has just begun.
func (w *writer) next() *writer {
	if last := w.text[len(w.text)-1]; last != '{' && last != '[' {
		w.text = append(w.text, ',')
	}
	return w
}

func (w *writer) name(text string) *writer {
	w.next().raw(text)
	return w
}

func (w *writer) raw(text string) { w.text = append(w.text, text...) }
func (w *writer) close()          { w.text = append(w.text, '}') }
func (w *writer) int(value int)   { w.text = strconv.AppendInt(w.text, int64(value), 10) }
func (w *writer) bool(value bool) { w.text = strconv.AppendBool(w.text, value) }

func (w *writer) string(value string) {
	const hex = "0123456789abcdef"
	text := append(w.text, '"')
	for at := range len(value) {
		if c := value[at]; c < ' ' || c == '"' || c == '\\' {
			text = append(text, '\\', 'u', '0', '0', hex[c/16], hex[c%16])
		} else {
			text = append(text, c)
		}
	}
	w.text = append(text, '"')
}

func (id *ServerID) write(w *writer) {
	if *id == "" {
		w.raw("null")
	} else {
		w.string(string(*id))
	}
}

func writePointer[T any](w *writer, value *T, write func(*T, *writer)) {
	if value == nil {
		w.raw("null")
	} else {
		write(value, w)
	}
}

func writeList[T any](w *writer, list []T, write func(*T, *writer)) {
	w.raw("[")
	for at := range list {
		write(&list[at], w.next())
	}
	w.raw("]")
}

// indexes sorts the servers, so that the same state gives the same bytes.
func (w *writer) indexes(indexes map[ServerID]int) {
	servers := make([]ServerID, 0, 8)
	for server := range indexes {
		servers = append(servers, server)
	}
	slices.SortFunc(servers, func(a, b ServerID) int { return strings.Compare(string(a), string(b)) })
	w.raw("{")
	for _, server := range servers {
		w.next().string(string(server))
		w.raw(":")
		w.int(indexes[server])
	}
	w.close()
}
