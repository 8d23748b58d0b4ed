// Reads the varints that are given as hexadecimal digits, and prints a line for each.

import java.util.HexFormat;

class Varint {
    static final int VARINT_BYTES_MAX = 5;

    static long readVarint(byte[] from, int offset) {
        int first = from[offset] & 0xff;
        if (first < 0x80) return first;
        long value = first & 0x7f;
        for (int i = 1; i < VARINT_BYTES_MAX; i++) {
            if (offset + i >= from.length) throw bad("is cut short");
            int next = from[offset + i] & 0xff;
            value += (long) (next & 0x7f) << (7 * i);
            if (next >= 0x80) continue;
            if (value > 0xffffffffL) throw bad("is over 32 bits");
            if (next == 0) throw bad("is longer than it need be");
            return value;
        }
        throw bad("has no last byte");
    }

    static IllegalArgumentException bad(String what) {
        return new IllegalArgumentException("a varint " + what);
    }

    public static void main(String[] given) {
        for (String digits : given) {
            try {
                System.out.println(readVarint(HexFormat.of().parseHex(digits), 0));
            } catch (IllegalArgumentException error) {
                System.out.println(error.getMessage());
            }
        }
    }
}
