// Starter code and solution for the reverse scan exercise. The tests run both.

export const START = `// cursor: a position in a sorted list of keys.
//   seek(key), seekBefore(key)   move to the first key >= key, or the last key < key
//   next(), prev()               move to the adjacent entry
//   valid                        false past either end, where only seeks are allowed
//   key, value                   the current entry
// Returns at most \`limit\` entries [key, value] from start (inclusive) to end
// (exclusive), in descending order.
function scanReverse(cursor, start, end, limit) {
  const found = [];
  cursor.seek(start);
  while (cursor.valid && cursor.key < end) {
    found.push([cursor.key, cursor.value]);
    cursor.next();
  }
  return found.reverse().slice(0, limit);
}
`;

export const SOLUTION = `function scanReverse(cursor, start, end, limit) {
  const found = [];
  cursor.seekBefore(end);
  while (cursor.valid && cursor.key >= start && found.length < limit) {
    found.push([cursor.key, cursor.value]);
    cursor.prev();
  }
  return found;
}
`;
