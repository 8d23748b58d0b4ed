// Reads the varints that are given as hexadecimal digits, and prints a line for each.
package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"os"
)

const varintBytesMax = 5

func readVarint(from []byte, offset int) (uint32, error) {
	first := from[offset]
	if first < 0x80 {
		return uint32(first), nil
	}
	value := uint64(first & 0x7f)
	for i := 1; i < varintBytesMax; i++ {
		if offset+i >= len(from) {
			return 0, errors.New("is cut short")
		}
		b := from[offset+i]
		value += uint64(b&0x7f) << (7 * i)
		switch {
		case b >= 0x80:
			continue
		case value > math.MaxUint32:
			return 0, errors.New("is over 32 bits")
		case b == 0:
			return 0, errors.New("is longer than it need be")
		}
		return uint32(value), nil
	}
	return 0, errors.New("has no last byte")
}

func main() {
	for _, digits := range os.Args[1:] {
		bytes, err := hex.DecodeString(digits)
		if err != nil {
			panic(err)
		}
		if value, err := readVarint(bytes, 0); err != nil {
			fmt.Println("a varint", err)
		} else {
			fmt.Println(value)
		}
	}
}
