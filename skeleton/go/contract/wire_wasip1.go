package contract

import "unsafe"

//go:wasmimport raft input
func input(to unsafe.Pointer)

//go:wasmimport raft output
func output(from unsafe.Pointer, length int32)

//go:wasmimport raft random
func random() float64

//go:wasmexport step
func step(slot, length int32) {
	line := make([]byte, length)
	input(unsafe.Pointer(&line[0]))
	text := probedAnswer(int(slot), unsafe.String(&line[0], length))
	output(unsafe.Pointer(&text[0]), int32(len(text)))
}
