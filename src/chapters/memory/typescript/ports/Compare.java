// Compares the pairs of keys that are given as a:b, and prints a line for each.

class Compare {
    static int compareBytes(byte[] a, byte[] b, int from) {
        int length = Math.min(a.length, b.length);
        for (int i = from; i < length; i++) {
            int difference = (a[i] & 0xff) - (b[i] & 0xff);
            if (difference != 0) return difference;
        }
        return a.length - b.length;
    }

    public static void main(String[] given) {
        for (String pair : given) {
            String[] keys = pair.split(":");
            System.out.println(compareBytes(keys[0].getBytes(), keys[1].getBytes(), 0));
        }
    }
}
