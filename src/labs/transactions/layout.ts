// Places the state on a grid, with a row for each key and a column for each log entry.
//
//                13 initial   14 Ann commits   15 Bob aborts
//     likes      [ 10        ][ 11                           ]      bars, one for each version
//                    |--------x----------------|                    Bob's band, and its conflict
//
// Rows and columns count from 0, and each end is exclusive.

import { type KeySpan, text } from '../../kit/engine.ts';
import { SERVERS, SPLIT_KEY, serverOf } from './cluster.ts';
import { CLIENTS, compareKeys, contains, isRead, spanOf, targetText } from './operations.ts';
import {
  type Access,
  entryOf,
  hasWrites,
  isOpen,
  keysOf,
  type LabState,
  type LogEntry,
  latestOf,
  type Transaction,
  type Version,
} from './state.ts';

const COLUMNS_MIN = 3;
const MINOR_WIDTH = 0.6;

export interface KeyRow {
  readonly key: string;
  /** The label of a row that stands for an empty range or server. */
  readonly placeholder?: string;
}

export interface Area {
  readonly row: number;
  readonly rowEnd: number;
  readonly column: number;
  readonly columnEnd: number;
}

export type Bar = Area & Version;

/** The bands and marks of a client's latest transaction. */
export interface Overlay {
  readonly tx: Transaction;
  readonly bands: readonly Area[];
  /** The bars that begin inside a band, if the transaction has writes. */
  readonly conflicts: readonly Bar[];
  /** Its reads, and the writes that have a band, grouped by their place. */
  readonly marks: readonly { row: number; column: number; accesses: Access[] }[];
}

export interface Layout {
  readonly rows: readonly KeyRow[];
  /** The relative width of each column. */
  readonly columns: readonly number[];
  readonly bars: readonly Bar[];
  readonly overlays: readonly Overlay[];
}

export function layoutOf(state: LabState): Layout {
  const latest = CLIENTS.flatMap((client) => latestOf(state, client) ?? []);
  const rows = rowsOf(state, latest);
  const columns = Array.from({ length: Math.max(state.log.length, COLUMNS_MIN) }, (_, column) =>
    isMinor(state.log[column]) ? MINOR_WIDTH : 1,
  );
  // A key's old value is not known to outlast a commit that its server has yet to apply.
  const pendingAt = (key: string, version: number) =>
    latest
      .filter(({ accesses }) =>
        accesses.some(({ operation }) => !isRead(operation) && operation.key === key),
      )
      .map((tx) => entryOf(state, tx))
      .find((entry) => entry?.kind === 'commit' && entry.version > version);
  const bars = state.versions.map((one): Bar => {
    const next =
      state.versions.find(({ key, version }) => key === one.key && version > one.version) ??
      pendingAt(one.key, one.version);
    const row = rows.findIndex(({ key }) => key === one.key);
    const columnEnd = next ? columnOf(state, next.version) : state.log.length;
    return { ...one, row, rowEnd: row + 1, column: columnOf(state, one.version), columnEnd };
  });
  // A finished transaction stays on display until the next round begins.
  const round = state.transactions.at(-1)?.round;
  const shown = latest.filter((tx) => tx.round === round && tx.readVersion !== undefined);
  return { rows, columns, bars, overlays: shown.map((tx) => overlayOf(state, tx, rows, bars)) };
}

export function isMinor(entry: LogEntry | undefined): boolean {
  return entry?.kind === 'no-op' || entry?.kind === 'duplicate';
}

export function columnOf({ log }: LabState, version = 0): number {
  return log.findLastIndex((entry) => entry.version <= version);
}

function rowsOf(state: LabState, latest: readonly Transaction[]): KeyRow[] {
  const operations = latest.flatMap(({ accesses }) => accesses.map(({ operation }) => operation));
  const named = [...state.versions, ...operations.filter((one) => one.do !== 'scan')];
  const rows: KeyRow[] = [...new Set(named.map(({ key }) => key))].map((key) => ({ key }));
  for (const operation of operations) {
    const span = spanOf(operation);
    if (!rows.some(({ key }) => contains(span, key)))
      rows.push({ key: text(span.start), placeholder: targetText(operation, keysOf(state)) });
  }
  for (const [index, key] of ['', SPLIT_KEY].entries())
    if (!rows.some((row) => serverOf(row.key) === SERVERS[index]))
      rows.push({ key, placeholder: 'no keys' });
  return rows.sort((a, b) => compareKeys(a.key, b.key));
}

function overlayOf(
  state: LabState,
  tx: Transaction,
  rows: readonly KeyRow[],
  bars: readonly Bar[],
): Overlay {
  const rowsIn = (span: KeySpan) => ({
    row: rows.findIndex(({ key }) => contains(span, key)),
    rowEnd: rows.findLastIndex(({ key }) => contains(span, key)) + 1,
  });
  const entry = entryOf(state, tx);
  const column = columnOf(state, tx.readVersion);
  const columnEnd = entry ? columnOf(state, entry.version) : state.log.length;
  // A rollback and a read-only commit validate nothing.
  const spans = entry || isOpen(tx) ? tx.validated : [];
  const areas = spans.map((span) => ({ ...rowsIn(span), column, columnEnd }));
  const bands = [...new Map(areas.map((area) => [`${area.row} ${area.rowEnd}`, area])).values()];
  const conflicts = bars.filter(
    (bar) => hasWrites(tx) && bands.some((band) => beginsInside(bar, band)),
  );

  const marks: Overlay['marks'][number][] = [];
  for (const access of tx.accesses) {
    const { operation, servers, readVersion = tx.readVersion } = access;
    const hasBand = state.isolation === 'snapshot' && !isRead(operation) && operation.do !== 'add';
    if (servers.length === 0 && !hasBand) continue;
    const { row, rowEnd } = rowsIn(spanOf(operation));
    // Ann's marks are above the bars, and Bob's below them.
    const place = {
      row: tx.client === 'Ann' ? row : rowEnd - 1,
      column: columnOf(state, readVersion),
    };
    const known = marks.find((mark) => mark.row === place.row && mark.column === place.column);
    if (known) known.accesses.push(access);
    else marks.push({ ...place, accesses: [access] });
  }
  return { tx, bands, conflicts, marks };
}

function beginsInside({ row, column }: Bar, band: Area): boolean {
  return band.row <= row && row < band.rowEnd && band.column < column && column < band.columnEnd;
}
