// Refuses arithmetic on a text value, which would make the key unreadable.

import type { Database } from '../api/database.ts';
import type { BytesLike } from '../api/encoding.ts';
import { text } from '../base/bytes.ts';
import { invalid } from './messages.ts';

/** @throws FERRIS_INVALID_ARGUMENT */
export async function throwIfText(database: Database<'utf8'>, key: BytesLike): Promise<void> {
  const bytes = await database.get(key, { encoding: 'bytes' });
  const value = bytes && text(bytes);
  if (!value || /[\p{C}\uFFFD]/u.test(value)) return;
  const held = JSON.stringify(value.slice(0, 40));
  throw invalid(
    `this key holds the text ${held}, not a number; delete it first or use another key`,
  );
}
