// The format of tabs.json, a recording of the shared-tab protocol, which record-tabs.ts makes.

export type Storage = 'opfs' | 'idb';

/** The name of the recorded database. */
export const DATABASE_NAME = 'recorded';

/** A message in the lobby or on the link, as the client tab sent or received it. */
export interface Recorded {
  readonly from: 'client' | 'owner';
  readonly channel: string;
  /** The message, converted by `pack`. */
  readonly data: unknown;
}

export interface Recording {
  /** The Web Locks that each tab held while the two were connected. */
  readonly locks: { readonly client: string[]; readonly owner: string[] };
  readonly messages: Recorded[];
  /** The value of `makeCalls`. */
  readonly results: unknown;
}

/** Converts a message to JSON. `undefined` becomes null, and bytes become `{ hex: '01(00*99)' }`. */
export function pack(value: unknown): unknown {
  if (value instanceof Uint8Array) {
    const digits = Array.from(value, (byte) => `${byte.toString(16).padStart(2, '0')} `).join('');
    const runs = digits.replace(
      /(\w\w) (?:\1 ){7,}/g,
      (run, byte) => `(${byte}*${run.length / 3})`,
    );
    return { hex: runs.replaceAll(' ', '') };
  }
  return mapMembers(value ?? null, pack);
}

export function unpack(value: unknown): unknown {
  const { hex } = (value ?? {}) as { hex?: string };
  if (hex === undefined) return mapMembers(value ?? undefined, unpack);
  const digits = hex.replace(/\((\w\w)\*(\d+)\)/g, (_run, byte, count) => byte.repeat(count));
  return Uint8Array.from(digits.match(/../g) ?? [], (byte) => Number.parseInt(byte, 16));
}

/** Packs a message, and removes the fields that its recorded counterpart does not have. */
export function withoutAdditions(message: unknown, recorded: unknown): unknown {
  const restrict = (value: unknown, model: unknown): unknown => {
    if (!isObject(value) || !isObject(model)) return value ?? null;
    if (Array.isArray(value)) return value.map((item, index) => restrict(item, model[index]));
    return mapMembers(model, (member, key) => restrict(value[key], member));
  };
  return restrict(pack(message), recorded);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function mapMembers(value: unknown, convert: (member: unknown, key: string) => unknown): unknown {
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.map((item, index) => convert(item, String(index)));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, convert(item, key)]));
}
