// Starter code and solution for the `readVarint` exercise. The tests run both.

export const START = `// Taken over from a program in C, line by line.
function readVarint(bytes) {
  let value = 0;
  let shift = 0;
  for (const byte of bytes) {
    value |= (byte & 0x7f) << shift;
    shift += 7;
    if (byte < 0x80) return value;
  }
  throw new Error('cut short');
}
`;

export const SOLUTION = START.replace('return value;', 'return value >>> 0;');
