// The abstract syntax tree. Nodes are immutable plain data, so a parsed statement can be cached
// and run many times. Every node has a `span`, which can be passed to `SqlError` as the position.
//
// The parser normalizes alternative spellings, so that later stages see fewer cases:
//
//   a == b, a != b          a = b, a <> b
//   a ISNULL, a NOT NULL    a IS NULL, a IS NOT NULL (a binary operator with a NULL literal)
//   -5                      a literal
//   a GLOB b, a -> b        calls of the functions `glob` and `->`
//   a IN t                  a IN (SELECT * FROM t)
//   (a)                     a
//   LIMIT 10, 5             LIMIT 5 OFFSET 10
//   FROM (a JOIN b), c      a flat list of three tables
//   id INT PRIMARY KEY      a column definition and a table constraint

export type * from './nodes/changes.ts';
export type * from './nodes/queries.ts';
export type * from './nodes/statements.ts';
