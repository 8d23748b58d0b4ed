// Describes the control for each store option. A test verifies that every option is listed, with
// the engine's default and limits.

import type { Tuning, TuningOptions } from '../../kit/engine.ts';
import type { OpeningOptions } from './protocol.ts';

export type TuningName = keyof Tuning;

interface OptionBase<N> {
  readonly name: N;
  readonly label: string;
  readonly doc: string;
}

/** A numeric option with a unit. Its buttons step by one, or double and halve. */
export interface NumberOption<N = TuningName | keyof OpeningOptions> extends OptionBase<N> {
  readonly kind: 'bytes' | 'count';
  readonly unit: string;
  readonly low: number;
  readonly high: number;
  readonly byDefault: number;
}

/** An option with fixed choices. `settingOf` converts their text to the engine's values. */
export interface ChoiceOption extends OptionBase<TuningName> {
  readonly kind: 'choice';
  readonly choices: readonly { readonly value: string; readonly label: string }[];
  readonly byDefault: string;
}

export type TuningControl = NumberOption<TuningName> | ChoiceOption;

export interface OptionGroup {
  readonly title: string;
  readonly controls: readonly TuningControl[];
}

const KIB = 2 ** 10;
const MIB = 2 ** 20;
const GIB = 2 ** 30;

function bytes<N>(
  name: N,
  label: string,
  [low, high]: [number, number],
  byDefault: number,
  doc: string,
): NumberOption<N> {
  return { kind: 'bytes', unit: 'bytes', name, label, low, high, byDefault, doc };
}

function count<N>(
  name: N,
  label: string,
  unit: string,
  [low, high]: [number, number],
  byDefault: number,
  doc: string,
): NumberOption<N> {
  return { kind: 'count', unit, name, label, low, high, byDefault, doc };
}

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

const WRITES: readonly TuningControl[] = [
  {
    kind: 'choice',
    name: 'sync',
    label: 'Sync',
    choices: plain('full', 'normal', 'none'),
    byDefault: 'full',
    doc: 'Full acknowledges a write once it is durable. The other modes acknowledge it immediately.',
  },
  bytes('memtableBytes', 'Memtable', [256, GIB], 4 * MIB, 'Size at which the memtable is flushed.'),
  bytes('logBytes', 'Log', [256, GIB], 16 * MIB, 'Size at which the log is rotated.'),
  bytes('syncEveryBytes', 'Sync every', [1, GIB], MIB, 'Maximum unsynced data in normal mode.'),
];

const TABLES: readonly TuningControl[] = [
  bytes('blockBytes', 'Block', [128, MIB], 4 * KIB, 'Unit in which tables are read.'),
  count(
    'bloomBitsPerKey',
    'Bloom filter',
    'bits per key',
    [1, 64],
    10,
    'More bits mean fewer false positives.',
  ),
  {
    kind: 'choice',
    name: 'codec',
    label: 'Compression',
    choices: [
      { value: 'none', label: 'none' },
      { value: 'none,none,deflate', label: 'deflate from level 2 down' },
      { value: 'deflate', label: 'deflate everywhere' },
    ],
    byDefault: 'none',
    doc: 'Applies to new tables. Blocks that don’t shrink are stored uncompressed.',
  },
  bytes('tableBytes', 'Table', [256, GIB], 4 * MIB, 'Target size of compacted tables.'),
];

const COMPACTION: readonly TuningControl[] = [
  {
    kind: 'choice',
    name: 'compaction',
    label: 'Policy',
    choices: plain('leveled', 'tiered', 'none'),
    byDefault: 'leveled',
    doc: 'Leveled favors reads, and tiered favors writes. None compacts only on request.',
  },
  count(
    'level0Tables',
    'Compact at',
    'tables',
    [1, 1024],
    4,
    'Number of tables (or tiered runs) that triggers a compaction.',
  ),
  bytes('levelBytes', 'Level 1', [256, 2 ** 40], 16 * MIB, 'Size at which level 1 is compacted.'),
  count('levelFanout', 'Fan-out', 'times', [2, 1024], 10, 'Size ratio between adjacent levels.'),
  count(
    'slowdownTables',
    'Slow down at',
    'tables',
    [1, 65_536],
    8,
    'Writes are delayed at this many level 0 tables.',
  ),
  count(
    'stopTables',
    'Stop at',
    'tables',
    [2, 65_536],
    16,
    'Writes stop at this many level 0 tables.',
  ),
];

export const GROUPS: readonly OptionGroup[] = [
  { title: 'Writes', controls: WRITES },
  { title: 'Tables', controls: TABLES },
  { title: 'Compaction', controls: COMPACTION },
];

/** The options that are read only when a database is opened. */
export const OPENING_CONTROLS: readonly NumberOption<keyof OpeningOptions>[] = [
  bytes('blockCacheBytes', 'Block cache', [0, GIB], 32 * MIB, 'Memory for decompressed blocks.'),
  count(
    'openTablesMax',
    'Open tables',
    'tables',
    [1, 2 ** 20],
    256,
    'Maximum number of open tables.',
  ),
];

/** Smaller than the engine's defaults, so that several levels fill while the reader watches. */
export const START_TUNING: TuningOptions = {
  sync: 'normal',
  memtableBytes: MIB,
  levelBytes: 4 * MIB,
  levelFanout: 4,
  tableBytes: MIB,
};

export const START_OPENING: OpeningOptions = { blockCacheBytes: 4 * MIB, openTablesMax: 256 };

/** Returns the engine's defaults for all options. */
export function defaultTuning(): TuningOptions {
  const controls = GROUPS.flatMap((group) => group.controls);
  return Object.fromEntries(
    controls.map((control) => [control.name, settingOf(control, String(control.byDefault))]),
  );
}

/**
 * Converts a control's text to the engine's value. Numbers must already be plain, without units.
 */
export function settingOf(control: TuningControl, text: string): unknown {
  if (control.kind !== 'choice') return Number(text);
  return control.name === 'codec' ? text.split(',') : text;
}

/** Returns a control's text for the current setting. */
export function textOf(control: TuningControl, tuning: Tuning): string {
  const value = tuning[control.name];
  return Array.isArray(value) ? value.join(',') : String(value);
}

/** Steps a value up or down within its range. Sizes double and halve. */
export function stepped({ kind, low, high }: NumberOption, value: number, up: boolean): number {
  const next = kind === 'bytes' ? (up ? value * 2 : Math.floor(value / 2)) : value + (up ? 1 : -1);
  return Math.min(Math.max(kind === 'bytes' && value === 0 && up ? MIB : next, low), high);
}
