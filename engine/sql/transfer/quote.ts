// Quotes names for generated SQL.

/** Quotes a table, column or index name, so that any text is read as that name. */
export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

export function quoteNames(names: readonly string[]): string {
  return names.map(quoteName).join(', ');
}
