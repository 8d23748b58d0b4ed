"""Compares the pairs of keys that are given as a:b, and prints a line for each."""

import sys


def compare_bytes(a: bytes, b: bytes, start: int = 0) -> int:
    length = min(len(a), len(b))
    for i in range(start, length):
        difference = a[i] - b[i]
        if difference != 0:
            return difference
    return len(a) - len(b)


for pair in sys.argv[1:]:
    print(compare_bytes(*pair.encode().split(b":")))
