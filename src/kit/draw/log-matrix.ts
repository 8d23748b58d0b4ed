// The table that LogMatrix.svelte draws, with a row per server and a column per log index, and the
// functions that lay out the logs of the engine's Raft in it.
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
import { entryAt, type LogEntry, lastIndex } from '../worlds/projections/cluster-log.ts';
import type { NodeView, PeerView } from '../worlds/projections/cluster-node.ts';
import { leaderOf } from '../worlds/projections/cluster-terms.ts';
import { letterOf } from './nodes.ts';

export interface LogCell {
  /** A `ghost` is an entry that has been deleted. `none`: the log has nothing here. */
  readonly kind: 'entry' | 'ghost' | 'snapshot' | 'none';
  readonly term?: number | undefined;
  /** The leader of the entry's term, which determines its color, if it is known. */
  readonly author?: number;
  /** The entry's replication status. */
  readonly reach?: 'committed' | 'replicated' | 'appended';
  readonly isVolatile?: boolean;
  /** The entry's content: `x=1`, `no-op` or `config`. Empty if no event has revealed it yet. */
  readonly label?: string;
  /** The term of the entry that this one replaced. */
  readonly replacedTerm?: number | undefined;
  /** Replaces the default text for screen readers and the tooltip. */
  readonly description?: string;
  readonly isApplied?: boolean;
  /** Set at the leader's next index (`isNext`) and match index (`isMatch`) for this follower. */
  readonly isNext?: boolean;
  readonly isMatch?: boolean;
}

export interface LogRow {
  readonly id: number;
  readonly name: string;
  readonly isDown: boolean;
  readonly isLeader: boolean;
  /** The lines of text beside the name. */
  readonly status: readonly string[];
  /** One for each column. */
  readonly cells: readonly LogCell[];
}

export interface LogTable {
  readonly columns: readonly number[];
  readonly rows: readonly LogRow[];
  /** The index that stays in view if the columns have to scroll. */
  readonly notableIndex: number | undefined;
  /** Set if a narrow table should show only the terms, so that more columns are in view. */
  readonly isDense: boolean;
}

/** The number of columns that a phone shows. */
const COLUMNS_MIN = 6;

/** Lays out the newest `columnsMax` indexes of any log, plus one empty column. */
export function layoutMatrix(state: ClusterState, columnsMax = 14): LogTable {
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
  /** Returns the leader's mode for a follower, such as `probe` or `replicate`. */
  const progressOf = ({ peer, state: how }: PeerView) =>
    leader && !hears(leader.id, peer) && !hears(peer, leader.id) ? 'cut off' : how;
  const rows = nodes.map((node): LogRow => {
    const { id, machine, role } = node;
    const peer = leader?.peers.find((one) => one.peer === id);
    const cells = columns.map((index) => cellOf(state, node, index, names, peer));
    const isDown = machine === 'down';
    const isLeader = role === 'leader' && !isDown;
    const status = isDown ? 'down' : isLeader ? 'leader' : peer ? progressOf(peer) : '';
    return { id, name: letterOf(id), isDown, isLeader, status: [status], cells };
  });
  const shortest = Math.min(...nodes.map(({ log }) => lastIndex(log)));
  return { columns, rows, notableIndex: last, isDense: shortest <= end - COLUMNS_MIN };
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
  const markers = {
    isApplied: index === log.appliedIndex,
    isNext: peer?.nextIndex === index,
    isMatch: peer?.matchIndex === index,
  };
  if (!shown)
    return { kind: index <= log.base ? 'snapshot' : 'none', reach: 'committed', ...markers };
  return {
    kind: entry ? 'entry' : 'ghost',
    term: shown.term,
    author: leaderOf(state.terms, shown.term),
    reach: entry ? reachOf(state, node, entry) : 'appended',
    isVolatile: !shown.persisted,
    label: labelOf(shown, names),
    replacedTerm: shown.replacedTerm,
    ...markers,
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
  const byRequest = new Map(operations.map((one) => [`${one.client}:${one.request}`, one]));
  return new Map(
    commands.map(({ index, term, call, client, request }) => {
      const operation = byRequest.get(`${client}:${request}`);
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
