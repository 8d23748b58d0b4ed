// Reads the varints that are given as hexadecimal digits, and prints a line for each.

const VARINT_BYTES_MAX: usize = 5;

fn read_varint(from: &[u8], offset: usize) -> Result<u32, &'static str> {
    let first = *from.get(offset).ok_or("is cut short")?;
    if first < 0x80 { return Ok(first.into()); }
    let mut value = u64::from(first & 0x7f);
    for i in 1..VARINT_BYTES_MAX {
        let byte = *from.get(offset + i).ok_or("is cut short")?;
        value += u64::from(byte & 0x7f) << (7 * i);
        if byte >= 0x80 { continue; }
        if value > u32::MAX.into() { return Err("is over 32 bits"); }
        if byte == 0 { return Err("is longer than it need be"); }
        return Ok(value as u32);
    }
    Err("has no last byte")
}

fn main() {
    for digits in std::env::args().skip(1) {
        let byte = |at| u8::from_str_radix(&digits[at..at + 2], 16).unwrap();
        let bytes: Vec<u8> = (0..digits.len()).step_by(2).map(byte).collect();
        match read_varint(&bytes, 0) {
            Ok(value) => println!("{value}"),
            Err(what) => println!("a varint {what}"),
        }
    }
}
