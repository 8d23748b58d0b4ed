// Formats the tables that `status`, `cluster` and `recover` print.

/** Formats rows as left-aligned columns. A row may omit its last cells. Every line ends with a newline. */
export function formatTable(rows: readonly (readonly (string | number)[])[]): string {
  const width = (column: number): number =>
    Math.max(...rows.map((row) => `${row[column] ?? ''}`.length));
  const padded = rows.map((row) => row.map((cell, column) => `${cell}`.padEnd(width(column))));
  return padded.map((cells) => `${cells.join('  ').trimEnd()}\n`).join('');
}
