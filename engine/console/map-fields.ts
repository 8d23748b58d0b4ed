// Converts the given fields of an unvalidated action, including the items of nested arrays.

export function mapFields(
  action: unknown,
  fields: readonly string[],
  map: (value: unknown, field: string) => unknown,
): unknown {
  if (typeof action !== 'object' || action === null) return action;
  const mapped = (value: unknown, field: string): unknown =>
    Array.isArray(value) ? value.map((item) => mapped(item, field)) : map(value, field);
  return Object.fromEntries(
    Object.entries(action).map(([field, value]) => [
      field,
      fields.includes(field) ? mapped(value, field) : value,
    ]),
  );
}
