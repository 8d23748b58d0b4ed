// Compares the pairs of keys that are given as a:b, and prints a line for each.

fn compare_bytes(a: &[u8], b: &[u8], from: usize) -> isize {
    let length = a.len().min(b.len());
    for i in from..length {
        let difference = a[i] as isize - b[i] as isize;
        if difference != 0 { return difference; }
    }
    a.len() as isize - b.len() as isize
}

fn main() {
    for pair in std::env::args().skip(1) {
        let (a, b) = pair.split_once(':').unwrap();
        println!("{}", compare_bytes(a.as_bytes(), b.as_bytes(), 0));
    }
}
