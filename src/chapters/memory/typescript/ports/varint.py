"""Reads the varints that are given as hexadecimal digits, and prints a line for each."""

import sys

VARINT_BYTES_MAX = 5


def read_varint(data: bytes, offset: int) -> int:
    first = data[offset]
    if first < 0x80:
        return first
    value = first & 0x7F
    for i in range(1, VARINT_BYTES_MAX):
        if offset + i >= len(data):
            raise ValueError("is cut short")
        byte = data[offset + i]
        value += (byte & 0x7F) << (7 * i)
        if byte >= 0x80:
            continue
        if value > 0xFFFFFFFF:
            raise ValueError("is over 32 bits")
        if byte == 0:
            raise ValueError("is longer than it need be")
        return value
    raise ValueError("has no last byte")


for digits in sys.argv[1:]:
    try:
        print(read_varint(bytes.fromhex(digits), 0))
    except ValueError as error:
        print("a varint", error)
