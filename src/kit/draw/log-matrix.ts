// Pure layout functions for LogMatrix.svelte, with a row per server and a column per log index.
//
//              1    2    3    4    5
//     A     ‖  1 ‖  1 ‖  2 |  3   [3]      ‖ committed   | replicated    nothing: appended
//     B     ‖  1 ‖  1 ‖  2 |  3            [ ] in memory alone: dashed
//     C     ‖  1 ‖  1   ~2~                ~ ~ lost: struck through
//
// "Committed" means that this server knows the entry is committed. "Replicated" means that another
// server's log also has the entry, whether or not any server knows that.

import type { ClusterState } from '../worlds/projections/cluster.ts';
import type { OperationView } from '../worlds/projections/cluster-clients.ts';
import {
  entryAt,
  type LogEntry,
  type LogView,
  lastIndex,
} from '../worlds/projections/cluster-log.ts';
import type { NodeView, PeerView } from '../worlds/projections/cluster-node.ts';
import { leaderOf } from '../worlds/projections/cluster-terms.ts';
import { letterOf } from './nodes.ts';

export interface LogCell {
  readonly index: number;
  readonly term: number;
  /** The leader of the entry's term, which determines its color, or 0 if no longer known. */
  readonly author: number;
  /** `none`: the log has nothing here. */
  readonly what: 'entry' | 'ghost' | 'snapshot' | 'none';
  /** The entry's replication status. */
  readonly reach: 'committed' | 'replicated' | 'appended';
  readonly persisted: boolean;
  /** The entry's content: `x=1`, `no-op` or `config`. Empty if no event has revealed it yet. */
  readonly label: string;
  /** The term of the entry that this one replaced, or 0. */
  readonly replacedTerm: number;
  readonly isApplied: boolean;
  /** Set at the leader's next index (`isNext`) and match index (`isMatch`) for this follower. */
  readonly isNext: boolean;
  readonly isMatch: boolean;
}

export interface LogRow {
  readonly node: NodeView;
  /** One for each column. */
  readonly cells: readonly LogCell[];
  /** The leader's mode for this follower: `probe`, `replicate`, `snapshot`, `cut off`, or empty. */
  readonly progress: string;
}

export interface LogMatrixLayout {
  readonly columns: readonly number[];
  /** Set if a log ends before the newest columns, so a phone needs more columns to show it. */
  readonly isWide: boolean;
  readonly rows: readonly LogRow[];
}

/** The number of columns that a phone shows. */
const COLUMNS_MIN = 6;

/** Lays out the newest `columnsMax` indexes of any log, plus one empty column. */
export function layoutMatrix(state: ClusterState, columnsMax: number): LogMatrixLayout {
  const { nodes } = state;
  const last = Math.max(
    1,
    ...nodes.map(({ log }) => Math.max(lastIndex(log), log.ghosts.at(-1)?.index ?? 0)),
  );
  const end = Math.max(last + 1, Math.min(columnsMax, COLUMNS_MIN));
  const first = Math.max(1, end - columnsMax + 1);
  const columns = Array.from({ length: end - first + 1 }, (_, i) => first + i);
  const leader = nodes
    .filter(({ role, machine }) => role === 'leader' && machine !== 'down')
    .sort((a, b) => b.term - a.term)[0];
  const names = labelsOf(state);
  const hears = (from: number, to: number) =>
    !state.network.severed.some(([one, other]) => one === from && other === to);
  const progressOf = ({ peer, state: how }: PeerView) =>
    leader && !hears(leader.id, peer) && !hears(peer, leader.id) ? 'cut off' : how;
  const rows = nodes.map((node) => {
    const peer = leader?.peers.find((one) => one.peer === node.id);
    const cells = columns.map((index) => cellOf(state, node, index, names, peer));
    return { node, cells, progress: leader && peer && node !== leader ? progressOf(peer) : '' };
  });
  const shortest = Math.min(...nodes.map(({ log }) => lastIndex(log)));
  return { columns, isWide: shortest <= end - COLUMNS_MIN, rows };
}

function cellOf(
  state: ClusterState,
  node: NodeView,
  index: number,
  names: ReadonlyMap<string, string>,
  peer: { readonly nextIndex: number; readonly matchIndex: number } | undefined,
): LogCell {
  const { log } = node;
  const entry = entryAt(log, index);
  const ghost = entry ? undefined : log.ghosts.find((one) => one.index === index);
  const shown = entry ?? ghost;
  const places = { isNext: peer?.nextIndex === index, isMatch: peer?.matchIndex === index };
  if (!shown) return emptyCell(index, log, places);
  return {
    index,
    term: shown.term,
    author: leaderOf(state.terms, shown.term),
    what: entry ? 'entry' : 'ghost',
    reach: entry ? reachOf(state, node, entry) : 'appended',
    persisted: shown.persisted,
    label: labelOf(shown, names),
    replacedTerm: shown.replacedTerm,
    isApplied: index === log.appliedIndex,
    ...places,
  };
}

/** Returns the cell for an index that is covered by a snapshot or is past the end of the log. */
function emptyCell(
  index: number,
  { base, appliedIndex }: LogView,
  places: Pick<LogCell, 'isNext' | 'isMatch'>,
): LogCell {
  return {
    index,
    term: 0,
    author: 0,
    what: index <= base ? 'snapshot' : 'none',
    reach: 'committed',
    persisted: true,
    label: '',
    replacedTerm: 0,
    isApplied: index === appliedIndex,
    ...places,
  };
}

function reachOf({ nodes }: ClusterState, { id, log }: NodeView, entry: LogEntry) {
  if (entry.index <= log.commitIndex) return 'committed';
  const elsewhere = nodes.some(
    (other) => other.id !== id && entryAt(other.log, entry.index)?.term === entry.term,
  );
  return elsewhere ? 'replicated' : 'appended';
}

function labelOf({ index, term, kind }: LogEntry, names: ReadonlyMap<string, string>): string {
  if (kind === 'noop') return 'no-op';
  if (kind === 'configuration') return 'config';
  return names.get(`${index}:${term}`) ?? '';
}

/** Returns command labels by index and term, from the client request or the command itself. */
function labelsOf({ commands, operations }: ClusterState): Map<string, string> {
  const asked = new Map(operations.map((one) => [`${one.client}:${one.request}`, one]));
  return new Map(
    commands.map(({ index, term, call, client, request }) => {
      const operation = asked.get(`${client}:${request}`);
      return [`${index}:${term}`, operation ? operationText(operation) : shortCall(call)];
    }),
  );
}

const toLetter = (id: string) => letterOf(Number(id));

/** Abbreviates a call such as `put "x" = "1"`. */
function shortCall(call: string): string {
  const [, key, value] = /^\w+ (\S+) = (.*)$/.exec(call.replaceAll('"', '')) ?? [];
  return key === undefined ? call : `${key}=${value}`;
}

/** `x=1` for a put, `x?` for a get, `x=1→2` for a compare and set, `voters A B` for members. */
export function operationText({ call, key, value, expected }: OperationView): string {
  if (call === 'configure') return `voters ${(value ?? '').split(',').map(toLetter).join(' ')}`;
  if (expected !== null) return `${key}=${expected}→${value}`;
  if (value !== null) return `${key}=${value}`;
  return /get|read/.test(call) ? `${key}?` : `${call} ${key}`;
}
