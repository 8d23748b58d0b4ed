// Quotes names for generated SQL.

/** Quotes a table, column or index name, so that any text is read as that name. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

export function quoteNames(names: readonly string[]): string {
  return names.map(quoteName).join(', ');
}

/** Returns the statement that analyzes one table, even if its name is `main`. */
export function analyzeStatement(table: string): string {
  return `ANALYZE main.${quoteName(table)}`;
}
