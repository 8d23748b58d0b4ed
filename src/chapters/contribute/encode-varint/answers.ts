// Starter code and solution for the varint exercise. The tests run both.

export const START = `// Encodes an integer from 0 to 4294967295 as bytes, lowest seven bits first.
// Every byte except the last has its high bit set.
function encodeVarint(value) {
  return [value];
}
`;

export const SOLUTION = `function encodeVarint(value) {
  const bytes = [];
  while (value >= 128) {
    bytes.push((value % 128) + 128);
    value = Math.floor(value / 128);
  }
  bytes.push(value);
  return bytes;
}
`;
