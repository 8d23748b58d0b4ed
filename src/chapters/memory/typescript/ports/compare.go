// Compares the pairs of keys that are given as a:b, and prints a line for each.
package main

import (
	"fmt"
	"os"
	"strings"
)

func compareBytes(a, b []byte, from int) int {
	length := min(len(a), len(b))
	for i := from; i < length; i++ {
		difference := int(a[i]) - int(b[i])
		if difference != 0 {
			return difference
		}
	}
	return len(a) - len(b)
}

func main() {
	for _, pair := range os.Args[1:] {
		a, b, _ := strings.Cut(pair, ":")
		fmt.Println(compareBytes([]byte(a), []byte(b), 0))
	}
}
