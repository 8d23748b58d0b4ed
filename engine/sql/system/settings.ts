// The pragmas that read or change a setting. There are four kinds:
//
//     stored     an integer in the database, for the application's own use
//     session    a setting of the connection
//     tuning     concerns SQLite's files, caches or locks, so a new value is ignored
//     fixed      would change results, so only the current value is accepted

import type { SqlContext } from '../context.ts';
import { type Position, unsupported } from '../errors.ts';
import { getKeys, type Steps, write } from '../requests.ts';
import { CATALOG, finishLoad, readFormat } from '../storage/catalog.ts';
import { decodeValues, encodeValues } from '../storage/codec.ts';
import { schemaKey } from '../storage/keys.ts';
import type { SqlValue } from '../values/value.ts';
import { flag } from './report.ts';

export const STORED_SETTINGS: readonly string[] = ['application_id', 'user_version'];

/** The tuning pragmas that have no value to report. */
const SILENT_TUNING = new Set(
  `auto_vacuum automatic_index cache_size cache_spill cell_size_check checkpoint_fullfsync
  default_cache_size fullfsync legacy_file_format page_size read_uncommitted recursive_triggers
  synchronous temp_store trusted_schema writable_schema`.split(/\s+/),
);

/** The tuning pragmas that respond to a new value with the value that is in effect. */
export const REPORTED_TUNING: ReadonlyMap<string, SqlValue> = new Map<string, SqlValue>([
  ['analysis_limit', 0n],
  ['busy_timeout', 0n],
  ['journal_mode', 'wal'],
  ['journal_size_limit', -1n],
  ['locking_mode', 'normal'],
  ['mmap_size', 0n],
  ['soft_heap_limit', 0n],
  ['threads', 0n],
  ['wal_autocheckpoint', 0n],
]);

const FIXED = new Map<string, SqlValue>([
  ['case_sensitive_like', 0n],
  ['count_changes', 0n],
  ['encoding', 'UTF-8'],
  ['full_column_names', 0n],
  ['ignore_check_constraints', 0n],
  ['legacy_alter_table', 0n],
  ['query_only', 0n],
  ['reverse_unordered_selects', 0n],
  ['secure_delete', 0n],
  ['short_column_names', 1n],
]);

export const READABLE_SETTINGS: readonly string[] = [
  ...STORED_SETTINGS,
  'foreign_keys',
  'defer_foreign_keys',
  ...REPORTED_TUNING.keys(),
  ...FIXED.keys(),
];

/** Reads one of the `READABLE_SETTINGS`. */
export function* readSetting(context: SqlContext, name: string): Steps<SqlValue> {
  const { session, transaction, prefix } = context;
  if (name === 'foreign_keys') return flag(session.foreignKeys);
  if (name === 'defer_foreign_keys') return flag((transaction ?? session).defersForeignKeys);
  if (!STORED_SETTINGS.includes(name)) return REPORTED_TUNING.get(name) ?? FIXED.get(name) ?? null;
  yield* readFormat(context);
  const [value] = yield* getKeys(CATALOG, [schemaKey(prefix, 'setting', name)]);
  return value === undefined ? 0n : (decodeValues(value)[0] as bigint);
}

/** @throws FERRIS_UNSUPPORTED for an unknown setting, or for a new value of a fixed one */
export function* changeSetting(
  context: SqlContext,
  name: string,
  text: string,
  at: Position,
): Steps<void> {
  const { session, transaction, prefix } = context;
  if (name === 'foreign_keys') {
    // As in SQLite, this setting cannot change during a transaction.
    if (!context.inTransaction) session.foreignKeys = booleanOf(text);
  } else if (name === 'defer_foreign_keys') {
    (transaction ?? session).defersForeignKeys = booleanOf(text);
  } else if (STORED_SETTINGS.includes(name)) {
    yield* readFormat(context);
    const key = schemaKey(prefix, 'setting', name);
    yield* write([{ kind: 'put', source: CATALOG, key, value: encodeValues([integerOf(text)]) }]);
  } else if (name === 'finish_load' && session.load !== undefined) {
    yield* finishLoad(context, text);
  } else if (FIXED.has(name)) {
    const isOn = !/^(0|off|no|false)$/i.test(text);
    const isSame = name === 'encoding' ? /^utf-?8$/i.test(text) : flag(isOn) === FIXED.get(name);
    if (!isSame) throw unsupported(`changing PRAGMA ${name}`, at);
  } else if (!SILENT_TUNING.has(name) && !REPORTED_TUNING.has(name)) {
    throw unsupported(`PRAGMA ${name}`, at);
  }
}

function booleanOf(text: string): boolean {
  return /^(on|yes|true)$/i.test(text) || integerOf(text) > 0n;
}

/** As in SQLite, text that does not start with a 32-bit integer counts as zero. */
function integerOf(text: string): bigint {
  const integer = Number.parseInt(text, 10);
  return (integer | 0) === integer ? BigInt(integer) : 0n;
}
