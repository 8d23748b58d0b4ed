// Starter code and solution for the `readVarint` exercise. The tests run both.

export const START = `// Ported line by line from C.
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
