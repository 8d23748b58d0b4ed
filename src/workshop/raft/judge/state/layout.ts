// Decides which variable holds each part of a server's state, and how the log is numbered.
//
// 1. A variable that never changes is probably a copy of the saved state, so it ranks last.
// 2. A variable that contradicts `node.leads` is not the term.
// 3. The first index of the log follows from the positions of the requests in `node.applied`.

import { isSameRequest } from '../explain/text.ts';
import type { ServerState } from '../replay.ts';
import type { Capture, Parts } from './capture.ts';
import type { Recording } from './recorder.ts';

/** The names in the Raft paper, which are trusted even if the variable never changes. */
const STANDARD_NAME = /\.(?:role|currentTerm|votedFor|commitIndex|log|matchIndex)$/;

export type LogEntry = NonNullable<ServerState['log']>[number];
export type State = ServerState & Partial<Pick<Parts, 'matchIndex'>>;

/** Returns a function that interprets the captures of the program that made the recordings. */
export function stateReader(recordings: readonly Recording[]): (capture: Capture) => State {
  const initial = recordings.find(({ capture }) => capture)?.capture;
  const paths = (Object.keys(initial ?? {}) as (keyof Parts)[]).map(
    (part) => [part, pathOf(part, recordings)] as const,
  );
  const partsOf = (capture: Capture | undefined): Partial<Parts> =>
    Object.fromEntries(
      paths
        .map(([part, path]) => [part, capture?.[part].get(path ?? '')])
        .filter(([, value]) => value !== undefined),
    );
  const { log: initialLog, commitIndex: initialCommit } = partsOf(initial);
  const sentinels = initialLog?.length === 1 ? 1 : 0;
  const offset = offsetOf(recordings, partsOf) ?? (sentinels || initialCommit === -1 ? 0 : 1);
  // With indexes from 0, a commit index that starts at 0 is a count.
  const countsEntries = offset + sentinels === 0 && initialCommit === 0;
  const hidesRequests = hasHiddenRequests(recordings, partsOf);
  return (capture) => {
    const { log, commitIndex, matchIndex, ...rest } = partsOf(capture);
    const entries = log?.map((entry, position) => ({ index: position + offset, ...entry }));
    return {
      ...rest,
      ...(commitIndex !== undefined && { commitIndex: commitIndex - (countsEntries ? 1 : 0) }),
      ...(entries && !hidesRequests && { log: entries.slice(sentinels) }),
      ...(matchIndex && !countsEntries && { matchIndex }),
    };
  };
}

function pathOf(part: keyof Parts, recordings: readonly Recording[]): string | undefined {
  const rankOf = (path: string, changes: number): number =>
    (changes > 0 ? 4 : 0) + (path.startsWith('saved.') ? 0 : 2) + Number(STANDARD_NAME.test(path));
  return [...changeCounts(part, recordings)]
    .filter(([path, changes]) => changes > 0 || part === 'role' || STANDARD_NAME.test(path))
    .filter(([path]) => recordings.every((one) => agreesWithElection(one, part, path)))
    .sort((a, b) => rankOf(...b) - rankOf(...a) || b[1] - a[1])[0]?.[0];
}

/** Counts the moves that change each variable, apart from restarts. */
function changeCounts(part: keyof Parts, recordings: readonly Recording[]): Map<string, number> {
  const counts = new Map<string, number>();
  const latest = new Map<string, unknown>();
  for (const { events, capture } of recordings)
    for (const [path, value] of capture?.[part] ?? []) {
      const key = `${events[0]?.node} ${path}`;
      const summary = Array.isArray(value) ? value.length : JSON.stringify(value);
      const isChange = events[0]?.type !== 'start' && latest.get(key) !== summary;
      counts.set(path, (counts.get(path) ?? 0) + Number(isChange));
      latest.set(key, summary);
    }
  return counts;
}

function agreesWithElection({ events, capture }: Recording, part: string, path: string): boolean {
  const leads = events.findLast((event) => event.type === 'leads');
  return !leads || !capture || part !== 'term' || capture.term.get(path) === leads.term;
}

type PartsOf = (capture: Capture | undefined) => Partial<Parts>;

/** Returns the difference between an entry's index and its position in the array. */
function offsetOf(recordings: readonly Recording[], partsOf: PartsOf): number | undefined {
  for (const { events, capture } of recordings)
    for (const event of events) {
      if (event.type !== 'applied') continue;
      const { log = [] } = partsOf(capture);
      const offsets = [0, 1].filter((offset) =>
        isSameRequest(log[event.index - offset]?.request, event.request),
      );
      if (offsets.length === 1) return offsets[0];
    }
  return undefined;
}

/** Detects a log with requests in an unknown format, all of whose entries would look empty. */
function hasHiddenRequests(recordings: readonly Recording[], partsOf: PartsOf): boolean {
  if (recordings.some(({ capture }) => partsOf(capture).log?.some(({ request }) => request)))
    return false;
  return recordings.some(({ events }) => events.some(({ type }) => type === 'return'));
}
