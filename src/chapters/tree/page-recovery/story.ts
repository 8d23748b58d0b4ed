// The narration of a transfer, a checkpoint and a recovery. Every call to the disk has a sentence.
// Playback shows the decisive ones, and the Step button also visits the others.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, listText, plural } from '../../../kit/text/format.ts';
import type { Page } from '../../../systems/sql/sqlite/page.ts';
import { paced } from '../../../systems/store/paced.ts';
import {
  type Action,
  AMOUNT,
  BALANCES,
  type BankEvent,
  type BankState,
  copiesBetween,
  type Survivors,
  slotOf,
  TOTAL,
} from './state.ts';

type CallEvent = Extract<BankEvent, { type: 'bank.call' }>;

export const dollars = (amount: number): string => `$${grouped(amount)}`;

const SURVIVED: Record<Survivors, string> = {
  all: 'The unsynced changes happened to reach the disk.',
  none: 'The unsynced changes were lost.',
  database: 'Only the database file kept its unsynced changes.',
  torn: 'Only half of the last write reached the disk.',
};

export const events: Descriptions<BankEvent, BankState> = {
  'bank.open': () => `The four accounts hold ${dollars(TOTAL)} in total.`,
  'bank.set': ({ synchronous }) => `SQLite now runs with synchronous = ${synchronous}.`,
  'bank.begin': ({ request }) =>
    request === 'transfer'
      ? `The client transfers ${dollars(AMOUNT)} from Ann to Bob.`
      : 'A checkpoint begins.',
  'bank.update': ({ page }, { state: { dirty, mode } }) => {
    if (dirty.length < 2) return `SQLite changes ${nameOf(page)} in memory, which makes it dirty.`;
    return mode === 'DELETE'
      ? 'SQLite copies the old pages of Ann and Bob to the journal, and changes both balances in memory.'
      : 'SQLite changes both balances in memory. Their two pages are now dirty: they differ from the disk.';
  },
  'bank.call': (call, { state }) =>
    call.file === 'database' ? databaseCallText(call, state) : logCallText(call, state),
  'bank.end': ({ request }, { state }) =>
    request === 'transfer' ? commitText(state) : checkpointText(state),
  'bank.cut': ({ hasUnsynced }) =>
    `The power fails, and memory is erased. ${hasUnsynced ? 'The unsynced changes may or may not have reached the disk.' : 'Every write was synced.'} Now restart.`,
  'bank.restart': ({ survivors }, { state }) =>
    `${survivalText(survivors, state)} ${findingText(state)}`,
  'bank.audit': (_, { state }) => auditText(state),
};

function nameOf(page: Page | undefined): string {
  const owner = page?.rows[0]?.[0];
  return owner ? `${owner}’s page` : page?.kind === 'header' ? 'the header page' : 'a page';
}

function databaseCallText(call: CallEvent, { phase, dirty }: BankState): string {
  if (call.op === 'truncate')
    return 'SQLite sets the size of the database file, which is unchanged.';
  if (call.op === 'sync')
    return `SQLite syncs the database file, so both ${phase === 'recovery' ? 'old' : 'new'} balances are durable there.`;
  const page = slotOf(call)?.page;
  if (phase === 'recovery')
    return `Recovery copies the old version of ${nameOf(page)} from the journal to the database file.`;
  if (phase === 'checkpoint')
    return `The checkpoint copies the newest version of ${nameOf(page)} from the log to the database file.`;
  if (page?.kind === 'header')
    return 'SQLite overwrites the header page, which counts the changes to the file.';
  const result =
    dirty.length > 0 ? 'The file now holds half of the transfer.' : 'Neither page is synced yet.';
  return `SQLite overwrites ${nameOf(page)} in the database file. ${result}`;
}

function logCallText(call: CallEvent, { mode, phase }: BankState): string {
  const {
    op,
    files: { log },
  } = call;
  const name = mode === 'WAL' ? 'log' : 'journal';
  if (op === 'write') return logWriteText(call, name);
  if (op === 'sync-directory')
    return `SQLite syncs the directory, so the ${name}’s ${log.status === 'absent' ? 'deletion' : 'name'} is durable.`;
  if (op !== 'sync' || log.validCount === 0 || phase === 'recovery')
    return `SQLite ${op}s the ${name}.`;
  if (phase === 'checkpoint')
    return 'The checkpoint first syncs the log, which must be able to repair the pages that it overwrites.';
  return mode === 'WAL'
    ? 'SQLite syncs the log, so both frames are durable.'
    : 'SQLite syncs the journal before it touches the database file, so that any overwrite can be undone.';
}

function logWriteText(call: CallEvent, name: 'log' | 'journal'): string {
  const slot = slotOf(call);
  const { validCount, slots } = call.files.log;
  if (!slot) {
    if (name === 'log' && slots.length > 0)
      return 'SQLite restarts the log with a new header, which makes the old frames stale.';
    return `SQLite writes the ${name}’s header${validCount > 0 ? `, which now declares ${plural(validCount, 'page')} valid` : ''}.`;
  }
  if (!slot.page) return `SQLite writes part of a record to the ${name}.`;
  if (name === 'journal')
    return `SQLite copies the old version of ${nameOf(slot.page)} to the journal.`;
  const frame = slot.isCommit
    ? 'in a frame that is marked as the commit'
    : 'and leaves the database file unchanged';
  return `SQLite appends the new version of ${nameOf(slot.page)} to the log, ${frame}.`;
}

function commitText({ mode, files: { log } }: BankState): string {
  if (mode === 'OFF')
    return 'SQLite acknowledges the transfer, because both new balances are on the disk.';
  if (mode === 'DELETE')
    return log.status === 'absent'
      ? 'The transfer is now committed, because the journal that could undo it is durably deleted. SQLite acknowledges it.'
      : 'SQLite deletes the journal and acknowledges the transfer, although the deletion is not synced.';
  const next =
    log.slots.length === log.validCount && log.validCount > 2
      ? `The log has grown to ${log.validCount} frames.`
      : 'The database file still has the old balances.';
  return log.status === 'synced'
    ? `SQLite acknowledges the transfer, because the log on disk has its commit. ${next}`
    : `SQLite acknowledges the transfer without syncing its frames. ${next}`;
}

function checkpointText({ synchronous }: BankState): string {
  const end = synchronous === 'OFF' ? 'ends without syncing either file' : 'is complete';
  return `The checkpoint ${end}. The next transfer can reuse the log from its beginning.`;
}

function survivalText(survivors: Survivors | null, { files }: BankState): string {
  if (!survivors) return 'The machine restarts.';
  const slots = [...files.database, ...files.log.slots];
  const isHarmless =
    survivors === 'torn' && slots.every(({ page }) => page && page.kind !== 'corrupt');
  return isHarmless
    ? 'The torn write happened to leave every page well formed.'
    : SURVIVED[survivors];
}

function findingText({ mode, files: { log } }: BankState): string {
  if (mode === 'OFF') return 'SQLite has no journal, so it uses the file as it is.';
  if (mode === 'DELETE') {
    if (log.validCount > 0) return 'SQLite finds a valid journal, so it must undo a transaction.';
    return `SQLite finds ${log.status === 'absent' ? 'no journal' : 'an unfinished journal'}, so it undoes nothing.`;
  }
  const ignored = log.slots.filter(({ status }) => status !== 'stale').length - log.validCount;
  const rest = ignored > 0 ? `, and ignores ${ignored} without a commit` : '';
  return `Recovery finds ${log.validCount || 'no'} committed frames in the log${rest}.`;
}

function auditText({ audit, response }: BankState): string {
  const { outcome, total, fromLog, transfers } = audit!;
  const source = fromLog.length > 0 ? `SQLite reads pages ${listText(fromLog)} from the log. ` : '';
  const sum = `The total is ${dollars(total ?? 0)}`;
  const difference = (total ?? 0) - TOTAL;
  return {
    corrupt:
      'The torn page is neither its old version nor its new one. SQLite reports that the database is corrupt.',
    'wrong total': `${sum}, so ${dollars(Math.abs(difference))} has ${difference < 0 ? 'disappeared' : 'been created'}. Every page is well formed, and SQLite’s integrity check says “ok”.`,
    lost: `${source}${sum}, but a transfer that SQLite had acknowledged is lost.`,
    'rolled back': `${sum}. The unacknowledged transfer has had no effect: Ann has ${dollars(BALANCES.Ann - transfers * AMOUNT)}, as she did before it began.`,
    committed: `${source}${sum}, and the transfer has survived${response === 'pending' ? ', although it was never acknowledged' : ''}.`,
    unchanged: `${source}${sum}, and no balance has changed.`,
  }[outcome];
}

/** Describes the pages that travel in a step, from the last event that copies any. */
function phraseOf(event: BankEvent, { mode, phase }: BankState): string {
  if (event.type !== 'bank.call') return 'SQLite reopens the database, and reads it';
  const page = nameOf(slotOf(event)?.page);
  if (event.file === 'log' && mode === 'DELETE')
    return event.op === 'write'
      ? 'Old pages are copied to the journal'
      : 'The journal is completed and synced first';
  if (event.op !== 'write' && mode === 'DELETE') return 'The database file is completed and synced';
  if (event.op !== 'write')
    return `A sync stores the ${event.file === 'log' ? 'log’s frames' : 'database file’s pages'}`;
  if (event.file === 'log') return `The log receives ${page}`;
  if (phase === 'recovery') return `The journal restores ${page}`;
  return phase === 'checkpoint' ? `The checkpoint copies ${page}` : `SQLite overwrites ${page}`;
}

export function narrate(press: Passage<Action, BankState, BankEvent>): StepDrafts {
  const copies = press.entries.filter(
    (at) =>
      at.event.type !== 'bank.restart' &&
      copiesBetween(press.stateBefore(at), press.stateAfter(at)).length > 0,
  );
  let [reached, playedTo] = [press.first, press.first];
  const steps = press.entries.map((at) => {
    const { event } = at;
    const isLast = at === press.entries.at(-1);
    const isFragment =
      event.type === 'bank.call' && event.slot !== undefined && !slotOf(event)?.page;
    if (isFragment && !isLast) return undefined;
    const state = press.stateAfter(at);
    const isDetail = !isLast && !isDecisive(event, state);
    const start = isDetail ? reached : playedTo;
    const own = copies.filter(({ index }) => start <= index && index <= at.index);
    reached = at.index + 1;
    if (!isDetail) playedTo = reached;
    const copy = own.at(-1);
    return {
      caption: press.describe(at),
      phrase: copy && phraseOf(copy.event, press.stateAfter(copy)),
      at,
      // The sentence of a write describes the files after it, so its pages travel together.
      legs: event.type === 'bank.call' && event.op === 'write' && own.includes(at) ? [at] : own,
      focus: focusOf(event, state),
      isDetail,
    };
  });
  return paced(steps);
}

function isDecisive(event: BankEvent, { mode, phase, dirty }: BankState): boolean {
  if (event.type === 'bank.update') return dirty.length === 2;
  if (event.type !== 'bank.call') return event.type !== 'bank.begin';
  const isLeaf = slotOf(event)?.page?.kind === 'leaf';
  const syncsWithLog = event.op === 'sync' && event.files.log.validCount > 0;
  if (phase === 'recovery') return isLeaf;
  if (mode === 'DELETE')
    return syncsWithLog || (isLeaf && event.file === 'database' && dirty.length > 0);
  return isLeaf || syncsWithLog || (mode === 'OFF' && event.op === 'sync');
}

function focusOf(event: BankEvent, { dirty, mode }: BankState): string | string[] {
  if (event.type === 'bank.update') return dirty.map((page) => `cache-${page - 1}`);
  if (event.type === 'bank.call')
    return event.slot === undefined ? event.file : `${event.file}-${event.slot}`;
  if (event.type === 'bank.restart') return mode === 'OFF' ? 'database' : 'log';
  if (event.type === 'bank.end' && event.request === 'checkpoint') return 'database';
  return event.type === 'bank.cut' ? 'memory' : event.type === 'bank.set' ? 'disk' : 'client';
}
