// The steps in which the statements of a press are narrated.

import type { Recorded } from '../../../kit/engine.ts';
import type { Passage, StepDraft } from '../../../kit/play/steps.ts';
import { listText } from '../../../kit/text/format.ts';
import { AMOUNTS, CREDIT, NAMES, programOf, type RaceId, TOTAL } from './programs.ts';
import { isCorrect, isOver, type RaceEvent, type RaceView, type StatementEvent } from './run.ts';

type RacePassage = Passage<unknown, RaceView, RaceEvent>;
type Entry = Recorded<StatementEvent>;
type Texts = Readonly<Record<RaceId, Readonly<Record<string, string>>>>;

/** The time in which a value travels, and rests at its destination. */
const TRIP_MS = 1700;

/** Describes a statement while it runs, whatever its result. */
const ATTEMPTS: Texts = {
  'lost-update': { SELECT: 'asks for the credit', UPDATE: 'sends an update', COMMIT: 'commits' },
  duplicate: { SELECT: 'looks for the name', INSERT: 'sends a row', COMMIT: 'commits' },
};

const REASONS: Texts = {
  'lost-update': {
    reads: ', and computes the total',
    waits: ', which is held until the commit',
    updates: ', because the row’s version has changed since the SELECT',
  },
  duplicate: { waits: ', which the first INSERT holds on the name crab' },
};

const verbOf = ({ event }: Entry): string => event.phrase.split(' ')[0]!;

/**
 * Consecutive statements of one client share a step, up to a failed UPDATE or the end of the race,
 * and so do equal first statements. The step shows the code of its first write.
 */
export function narrateTurns(race: RaceId, passage: RacePassage): StepDraft[] {
  const entries = passage.all('race.statement');
  const [first, second] = entries;
  if (!first) return [];
  const { client, line, view } = first.event;
  const isShared = first.event.phrase === second?.event.phrase;
  const end = entries.findIndex(
    ({ event }, nth) =>
      nth > 0 &&
      (event.client !== client || verbOf(entries[nth - 1]!) === 'updates' || isOver(event.view)),
  );
  const turn = isShared ? [second] : end < 0 ? entries : entries.slice(0, end);
  const last = turn.at(-1)!;
  const { lines } = programOf(race, view.repair);
  const name = isShared ? 'Each request' : NAMES[client];
  // A transaction that has written nothing ends without moving a value.
  const hasWritten = typeof last.event.view.clients[client]!.write === 'object';
  const legs = turn.filter(({ event }) => lines[event.line] || hasWritten);
  const command = lines[line]?.sql.split(' ')[0] ?? 'COMMIT';
  const next = turn[1] ? `, then ${lines[last.event.line] ? 'writes' : 'commits'}` : '';
  const hasWaited = passage.stateBefore(first).clients[client]!.status === 'waiting';
  const attempt = hasWaited ? 'stops waiting, and continues' : ATTEMPTS[race][command] + next;
  const outcome = `${name} ${listText(turn.map(({ event }) => event.phrase))}${reasonOf(race, last)}.`;
  const subject = turn.find(({ event }) => !event.phrase.includes('reads')) ?? first;
  const draft = {
    caption: isOver(view) ? resultText(race, view) : outcome,
    phrase: legs[0] && `${name} ${attempt}`,
    name: legs[0] ? command : 'End',
    focus: [...turn.map(({ event }) => `line-${event.line}`), ...(isOver(view) ? ['table'] : [])],
    from: first,
    at: last,
    legs,
    motionMs: legs.length * TRIP_MS,
    code: { name: verbOf(subject), at: subject },
  };
  return [draft, ...narrateTurns(race, passage.slice(last.index + 1))];
}

function reasonOf(race: RaceId, entry: Entry): string {
  const { clients, rows } = entry.event.view;
  const [verb, credit] = [verbOf(entry), rows[0]?.['credit']];
  if (verb === 'adds') return ` to the committed ${credit}`;
  if (verb === 'writes' && clients[entry.event.client]!.read?.[0]?.['credit'] !== credit)
    return `, although the credit is now ${credit}`;
  return REASONS[race][verb] ?? '';
}

function resultText(race: RaceId, view: RaceView): string {
  const credit = view.rows[0]?.['credit'];
  if (isCorrect(race, view)) {
    const reason = view.hasCollided && programOf(race, view.repair).reason;
    const result = race === 'duplicate' ? 'One user is named crab.' : `The credit is ${credit}.`;
    return `${result} ${reason || 'The second request started after the first had committed.'}`;
  }
  if (race === 'lost-update') {
    const lost = credit === CREDIT + AMOUNTS[1] ? 0 : 1;
    return `Both transactions committed, but the credit is ${credit} instead of ${TOTAL}. ${NAMES[1 - lost]} added to a stale ${CREDIT}, and overwrote ${NAMES[lost]}’s ${AMOUNTS[lost]}.`;
  }
  const cause =
    view.repair === 'None' ? 'Both checks ran before either commit' : 'There was no row to lock';
  return `${cause}, so ${view.rows.length} users are now named crab.`;
}
