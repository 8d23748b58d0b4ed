// The scenario of the damage figure: its state, its actions and their sentences.

import { parseFileName, type Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import { matching } from '../../../kit/play/action-schema.ts';
import { type ActionButton, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { CaptionSource } from '../../../kit/text/caption.ts';
import { listText, plural } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { paced } from '../../../systems/store/paced.ts';
import { type DamageAction, type DamageEvent, DamageWorld, type Reading } from './damage-world.ts';

interface DamageState {
  readonly files: readonly string[];
  readonly backup: readonly string[];
  /** The files that the reader has corrupted or deleted. */
  readonly damaged: readonly string[];
  /** The files that a repair has replaced, which are garbage and are omitted from `files`. */
  readonly replaced: readonly string[];
  /** The number of the client's writes that the backup lacks. */
  readonly behind: number;
  /** The number of keys that the client has just written. */
  readonly written?: number | undefined;
  /** The operation that last replaced the database. */
  readonly recovery?: 'repair' | 'restore' | undefined;
  /** The files that verification reported. Like `reading`, it is absent after any change. */
  readonly reported?: readonly string[];
  readonly reading?: Reading;
}

export const READ: DamageAction = { do: 'read' };
export const VERIFY: DamageAction = { do: 'verify' };
export const REPAIR: DamageAction = { do: 'repair' };

const isFile = matching(/^(\d{6}\.(wal|sst|man)|superblock-[01])$/);

const events: Descriptions<DamageEvent, DamageState> = {
  'client.write': ({ keys, copying }) =>
    copying
      ? `The client writes ${keys} keys while the checkpoint is running. The checkpoint won’t include them.`
      : `The client writes ${keys} keys.`,
  'client.checkpoint': ({ report: { copiedTables, keptTables }, behind }) =>
    `The checkpoint has copied ${plural(copiedTables, 'table')}${keptTables > 0 ? ` and reused ${keptTables}` : ''}. It is already ${behind} writes behind the database.`,
  'client.damage': ({ how, file }) =>
    how === 'rot'
      ? `A bit flips in the middle of ${fileLabel(file)}, and the store is not told.`
      : `An operator deletes ${fileLabel(file)} by mistake.`,
  'client.read': ({ reading }, { state }) => readText(reading, causeIn(state)),
  'client.verify': (_, { state }) => verifyText(state),
  'client.repair': ({ report }) =>
    `The repair merges everything that it can read, and writes a new database of ${plural(report.entries, 'key')}.`,
  'client.restore': ({ files }) =>
    `The ${files} files from the backup replace the database’s files.`,
  'client.refused': (error) => sentence`The store rejects the request: ${code(error.code)}.`,
};

export const damage = defineScenario<DamageWorld, DamageAction, DamageState, DamageEvent>({
  id: 'damage',
  setupCount: 1,
  seed: 4,
  script: [{ do: 'begin' }, { do: 'checkpoint' }, { do: 'write' }],
  actions: {
    begin: 'Create a database',
    write: 'Write',
    checkpoint: 'Checkpoint',
    read: 'Read all keys',
    verify: 'Verify',
    repair: 'Repair',
    restore: 'Restore',
    rot: { label: ({ file }) => `Flip a bit of ${fileLabel(file)}`, fields: { file: isFile } },
    delete: { label: ({ file }) => `Delete ${fileLabel(file)}`, fields: { file: isFile } },
  },
  create: (context) => new DamageWorld(context),
  initial: { files: [], backup: [], damaged: [], replaced: [], behind: 0 },
  project,
  opening: 'There are two empty directories, one for a database and one for its backup.',
  prompt:
    'The database is intact, and has a backup. Press a file to select it, flip one of its bits, and then read the keys.',
  narrate: (passage) => paced(narrate(passage)),
  events,
  buttons,
});

/** Returns `table 6` for `000006.sst`. */
export function fileLabel(name: string): string {
  const file = parseFileName(name);
  return file ? `${file.kind === 'wal' ? 'log' : file.kind} ${file.number}` : name;
}

function project(before: DamageState, { event }: Recorded<DamageEvent>): DamageState {
  const { damaged, behind, recovery } = before;
  const names = event.here.map(({ name }) => name);
  const replaced =
    event.type === 'client.restore' ? [] : before.replaced.filter((name) => names.includes(name));
  if (event.type === 'client.repair')
    replaced.push(...before.files.filter((file) => !file.startsWith('superblock')));
  const files = names.filter((name) => !replaced.includes(name));
  const backup = event.copy.map(({ name }) => name);
  const state = { files, backup, damaged, replaced, behind, recovery };
  switch (event.type) {
    case 'client.write':
      return { ...state, behind: behind + event.keys, written: event.keys };
    case 'client.checkpoint':
      return { ...state, behind: event.behind, written: event.behind };
    case 'client.damage': {
      const others = damaged.filter((file) => file !== event.file);
      const isFlippedBack = event.how === 'rot' && damaged.includes(event.file);
      return { ...state, damaged: isFlippedBack ? others : [...others, event.file] };
    }
    case 'client.read':
      return { ...before, files, reading: event.reading };
    case 'client.verify':
      return {
        ...before,
        written: undefined,
        reported: event.report.problems.map(({ file }) => file),
      };
    case 'client.repair':
    case 'client.restore':
      return {
        ...state,
        damaged: [],
        recovery: event.type === 'client.repair' ? 'repair' : 'restore',
      };
    default:
      return state;
  }
}

/** After damage, suggests a read, verification, a repair and another read. */
function buttons(state: DamageState): ActionButton<DamageAction>[] {
  const { files, backup, damaged, replaced, reading, reported } = state;
  const unavailable = files.length > 0 ? undefined : 'There is no database.';
  return [
    { action: READ, unavailable, isSuggested: !reading && damaged.length + replaced.length > 0 },
    { action: VERIFY, unavailable, isSuggested: !reported && damaged.length > 0 },
    { action: REPAIR, unavailable, isSuggested: !!reported?.length },
    {
      action: { do: 'restore' },
      unavailable: backup.length > 0 ? undefined : 'There is no backup.',
    },
  ];
}

function narrate(passage: Passage<DamageAction, DamageState, DamageEvent>): StepDrafts {
  const { action, entries, after } = passage;
  if (entries.length === 0) return [{ caption: 'Nothing changes.' }];
  if (action.do === 'begin')
    return [{ caption: 'The client writes four tables and a log.', focus: 'database' }];
  if (action.do === 'checkpoint')
    return entries.map((at) =>
      passage.stepAt(at, at.event.type === 'client.write' ? 'client' : 'backup'),
    );
  const files = after.damaged.length > 0 ? after.damaged : 'database';
  return [passage.stepAt(entries.at(-1), action.do === 'read' ? 'reading' : files)];
}

/** Returns the opening words of a sentence about a read, which say what happened before it. */
function causeIn({ damaged, files, recovery }: DamageState): string {
  const [file, another] = damaged;
  if (another) return `With ${damaged.length} files damaged`;
  if (!file) return recovery ? `After the ${recovery}` : 'With no damage';
  return `With ${fileLabel(file)} ${files.includes(file) ? 'corrupted' : 'deleted'}`;
}

function readText(reading: Reading, cause: string): CaptionSource {
  const { right, older, missing, refused, code: error } = reading;
  const all = right + older + missing + refused;
  if (refused === all && all > 0)
    return sentence`${cause}, the store fails to open: ${code(error)}.`;
  if (right === all) return `${cause}, all ${all} keys read back correctly.`;
  const parts = [`${right} of ${all} keys are correct`];
  if (older > 0) parts.push(`${plural(older, 'has', 'have')} an older value`);
  if (missing > 0) parts.push(`${plural(missing, 'is', 'are')} missing`);
  if (refused > 0) parts.push(`${plural(refused, 'fails', 'fail')} with an error`);
  return `${cause}, ${listText(parts)}.`;
}

function verifyText({ reported = [], damaged, files }: DamageState): string {
  const names = [...new Set(reported)].map(fileLabel);
  const place = names.length > 2 ? `${names.length} files` : listText(names);
  if (reported.length > 0)
    return `Verification tests every checksum, and finds ${plural(reported.length, 'problem')} in ${place}.`;
  const log = damaged.findLast((file) => file.endsWith('.wal'));
  if (log === undefined) return 'Verification tests every checksum, and finds no problems.';
  return files.includes(log)
    ? `Verification finds no problems, because the damage in ${fileLabel(log)} looks like a torn tail.`
    : `Verification finds no problems, because no remaining file references ${fileLabel(log)}.`;
}
