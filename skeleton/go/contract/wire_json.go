// A reader and a writer of JSON, for the generated code in wire_types.go. They need no reflection, which is slow in
// WebAssembly. The reader relies on the grader's lines: they are valid, and have no spaces.

package contract

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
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
	if text := r.raw(); text[0] == '"' {
		return unescaped(text[1 : len(text)-1])
	}
	return ""
}

// unescaped reverses writer.string, also for halves of surrogate pairs.
func unescaped(text string) string {
	var plain []byte
	for {
		before, rest, isFound := strings.Cut(text, `\`)
		if plain = append(plain, before...); !isFound {
			return string(plain)
		}
		if rest[0] != 'u' {
			plain, text = append(plain, "\b\f\n\r\t\"\\/"[strings.IndexByte(`bfnrt"\/`, rest[0])]), rest[1:]
			continue
		}
		c := hexRune(rest[1:5])
		if text = rest[5:]; strings.HasPrefix(text, `\u`) && utf16.DecodeRune(c, hexRune(text[2:6])) != utf8.RuneError {
			c, text = utf16.DecodeRune(c, hexRune(text[2:6])), text[6:]
		}
		switch {
		case c>>7 == 0xdc80>>7:
			plain = append(plain, byte(c))
		case utf16.IsSurrogate(c):
			plain = append(plain, 0xed, 0x80|byte(c>>6)&0x3f, 0x80|byte(c)&0x3f)
		default:
			plain = utf8.AppendRune(plain, c)
		}
	}
}

func hexRune(digits string) rune {
	number, _ := strconv.ParseUint(digits, 16, 16)
	return rune(number)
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
	for at := range len(value) {
		if c := value[at]; c < ' ' || c >= utf8.RuneSelf || c == '"' || c == '\\' {
			w.escaped(value)
			return
		}
	}
	w.text = append(append(append(w.text, '"'), value...), '"')
}

func (w *writer) escaped(value string) {
	const hex = "0123456789abcdef"
	text := append(w.text, '"')
	for value != "" {
		c, size := firstRune(value)
		if value = value[size:]; c == '"' || c == '\\' {
			text = append(text, '\\', byte(c))
		} else if c < ' ' || utf16.IsSurrogate(c) {
			text = append(text, '\\', 'u', hex[c>>12], hex[c>>8&15], hex[c>>4&15], hex[c&15])
		} else {
			text = utf8.AppendRune(text, c)
		}
	}
	w.text = append(text, '"')
}

// firstRune turns a byte that is not UTF-8 into one of the surrogates U+DC80 to U+DCFF, like Python's surrogateescape.
// The three bytes of any other surrogate become that one, unless it could form a pair with the next.
func firstRune(text string) (rune, int) {
	if c, size := utf8.DecodeRuneInString(text); c != utf8.RuneError || size > 1 {
		return c, size
	}
	if len(text) >= 3 && text[0] == 0xed && text[1]>>5 == 0b101 && text[2]>>6 == 0b10 {
		c := 0xd000 | rune(text[1]&0x3f)<<6 | rune(text[2]&0x3f)
		if next, size := utf8.DecodeRuneInString(text[3:]); c>>7 != 0xdc80>>7 && (next != utf8.RuneError || size != 1) {
			return c, 3
		}
	}
	return 0xdc00 | rune(text[0]), 1
}

// json writes JSON that a submission has made.
func (w *writer) json(owner string, text JSON) {
	checkJSON(owner, string(text), true)
	w.raw(string(text))
}

// checkJSON returns how deeply a text is nested. It checks the words and the brackets, and the grader checks the rest.
// If the text travels, the grader must also be able to keep its numbers and bytes.
func checkJSON(owner, text string, travels bool) (levels int) {
	depth, isValid := 0, !travels || utf8.ValidString(text)
	for at := 0; at < len(text) && isValid; at++ {
		switch text[at] {
		case '"':
			for at++; at < len(text) && text[at] != '"'; at++ {
				if text[at] == '\\' {
					at++
				}
			}
			isValid = at < len(text)
		case '{', '[':
			depth++
			levels = max(levels, depth)
		case '}', ']':
			depth--
		case ',', ':', ' ', '\t', '\r', '\n':
		default:
			from := at
			for at+1 < len(text) && text[at+1] > ' ' && text[at+1] != ',' && text[at+1] != ']' && text[at+1] != '}' {
				at++
			}
			if word := text[from : at+1]; word != "true" && word != "false" && word != "null" {
				number, err := strconv.ParseFloat(word, 64)
				isValid = err == nil
				if isValid && travels && len(word) > 15 && !strings.ContainsAny(word, ".eE") && strconv.FormatFloat(number, 'f', -1, 64) != word {
					panic(owner + " holds the number " + word + ", which the grader would round. Use a string")
				}
			}
		}
	}
	if !isValid || depth != 0 {
		panic(owner + " has the type JSON, but holds no valid JSON. Make it with contract.Encode")
	}
	return levels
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
