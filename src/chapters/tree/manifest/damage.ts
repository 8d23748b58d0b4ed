// The scenario of the damage figure, with its state and captions.

import type { Recorded, RepairedFile, VerifiedFile } from '../../../kit/engine.ts';
import { actionParser, matching } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { listText, plural } from '../../../kit/ui/format.ts';
import {
  type DamageAction,
  type DamageEvent,
  DamageWorld,
  type Reading,
  type StoredFile,
} from './damage-world.ts';

export interface DamageState {
  readonly here: readonly StoredFile[];
  readonly copy: readonly StoredFile[];
  /** The verification result for each file. Cleared when any file changes. */
  readonly verified: ReadonlyMap<string, VerifiedFile['state']>;
  readonly problems: readonly { readonly file: string; readonly message: string }[];
  /** The repair result for each file. */
  readonly repaired: readonly RepairedFile[];
  readonly reading: Reading | undefined;
  readonly damaged: readonly string[];
}

const NOTHING: DamageState = {
  here: [],
  copy: [],
  verified: new Map(),
  problems: [],
  repaired: [],
  reading: undefined,
  damaged: [],
};

const FIRST_DAMAGE = '000006.sst';
const isFile = matching(/^(\d{6}\.(wal|sst|man)|superblock-[01])$/);

export const damage: Scenario<DamageWorld, DamageAction, DamageState, DamageEvent> = {
  id: 'damage',
  version: 1,
  seed: 4,
  script: [
    { do: 'begin' },
    { do: 'checkpoint' },
    { do: 'write' },
    { do: 'rot', file: FIRST_DAMAGE },
    { do: 'read' },
    { do: 'verify' },
    { do: 'repair' },
    { do: 'read' },
  ],

  create: (context) => new DamageWorld(context),
  apply: (world, action) => world.apply(action),

  initial: NOTHING,
  project,
  opening: ['There are two empty directories, one for a database and one for its backup.'],
  narrate,
  caption,
  mark,
  label,
  buttons,
  parse: actionParser<DamageAction>({
    begin: {},
    write: {},
    checkpoint: {},
    read: {},
    verify: {},
    repair: {},
    restore: {},
    rot: { file: isFile },
    delete: { file: isFile },
  }),
  posed: () => [
    `A bit has flipped in ${FIRST_DAMAGE}, and nothing has noticed. Press Verify to look for the damage.`,
  ],
  poster: (entries) => entries.findIndex(({ event }) => event.type === 'client.damage') + 1,
};

function project(before: DamageState, { event }: Recorded<DamageEvent>): DamageState {
  const state = 'here' in event ? { ...before, here: event.here, copy: event.copy } : before;
  switch (event.type) {
    case 'client.damage':
      return { ...forgotten(state), damaged: [...state.damaged, event.file] };
    case 'client.write':
    case 'client.checkpoint':
      return forgotten(state);
    case 'client.restore':
      return { ...forgotten(state), damaged: [], repaired: [] };
    case 'client.read':
      return { ...state, reading: event.reading };
    case 'client.verify': {
      const { files, problems } = event.report;
      const verified = new Map(files.map(({ name, state: found }) => [name, found]));
      return { ...state, verified, problems };
    }
    case 'client.repair':
      return { ...forgotten(state), repaired: event.report.files, damaged: [] };
    case 'client.refused':
      return { ...state, problems: [{ file: '', message: event.message }] };
    default:
      return state;
  }
}

/** Discards verification and read results, which are stale after any change to the files. */
function forgotten(state: DamageState): DamageState {
  return { ...state, verified: new Map(), problems: [], reading: undefined };
}

const FOCUS: Partial<Record<DamageAction['do'], string>> = {
  read: 'reading',
  checkpoint: 'backup',
};

function narrate(passage: Passage<DamageAction, DamageState, DamageEvent>): StepDrafts {
  const { action, entries, after } = passage;
  const last = entries.at(-1);
  if (!last) return [{ caption: 'Nothing changes.' }];
  if (action.do === 'begin')
    return [{ caption: 'The client writes four tables and a log.', focus: 'database' }];
  const files = 'file' in action ? [action.file] : after.problems.map(({ file }) => file);
  const focus = FOCUS[action.do] ?? (files.length > 0 ? files : 'database');
  const blindSpot = action.do === 'verify' ? unnoticed(after) : undefined;
  return [
    ...(action.do === 'checkpoint' ? entries : [last]).map((at) => {
      return { caption: caption(at), at, focus };
    }),
    blindSpot && { caption: blindSpot, focus: after.damaged },
  ];
}

function caption({ event }: Recorded<DamageEvent>): Caption {
  switch (event.type) {
    case 'client.write':
      return [
        event.copying
          ? `The client writes ${event.keys} keys while the checkpoint is running. The checkpoint won’t include them.`
          : `The client writes ${event.keys} keys.`,
      ];
    case 'client.checkpoint': {
      const { copiedTables, copiedBytes, keptTables } = event.report;
      return [
        `The checkpoint is complete. It copied ${copiedTables} tables (${copiedBytes} bytes), reused ${keptTables}, and is already ${event.behind} writes behind.`,
      ];
    }
    case 'client.damage':
      return event.how === 'rot'
        ? [
            'A bit in the middle of ',
            { code: event.file },
            ' is ',
            { concept: 'corrupt', text: 'flipped' },
            '. Nothing has detected the corruption yet.',
          ]
        : [{ code: event.file }, ' is ', { concept: 'lost', text: 'deleted' }, ' by mistake.'];
    case 'client.read':
      return readText(event.reading);
    case 'client.verify':
      return verifyText(event.report.problems, event.report.entries);
    case 'client.repair':
      return repairText(event.report.files, event.report.entries);
    case 'client.restore':
      return [`The ${event.files} files from the backup replace the database’s files.`];
    case 'client.refused':
      return ['The store rejects the request: ', { code: event.code }, '.'];
    default:
      return [event.type];
  }
}

function readText({ right, older, missing, refused, code }: Reading): Caption {
  const all = right + older + missing + refused;
  if (refused === all && all > 0) return ['The store fails to open: ', { code }, '.'];
  if (right === all) return [`All ${all} keys read back correctly.`];
  const parts = [`${right} of ${all} keys are correct`];
  if (older > 0) parts.push(`${older} have an older value`);
  if (missing > 0) parts.push(`${missing} are missing`);
  if (refused > 0) parts.push(`${refused} fail with an error`);
  return [`${parts.join(', ')}.`];
}

function verifyText(problems: DamageState['problems'], entries: number): Caption {
  if (problems.length === 0)
    return [
      `Verification read every byte, including ${entries} table entries, and found no problems.`,
    ];
  return [
    'Verification reads every byte, and finds ',
    { concept: 'corrupt', text: plural(problems.length, 'problem') },
    ` in ${filesText(problems.map(({ file }) => file))}.`,
  ];
}

/** Explains why verification cannot detect damage to the newest log. */
function unnoticed({ damaged, here, problems }: DamageState): Caption | undefined {
  const log = damaged.find((file) => file.endsWith('.wal'));
  if (log === undefined || problems.length > 0) return undefined;
  return here.some(({ name }) => name === log)
    ? ['The end of ', { code: log }, ' is unreadable, but that looks like an ordinary torn write.']
    : [
        'The loss of ',
        { code: log },
        ' goes undetected, because no file references the newest log.',
      ];
}

function repairText(files: readonly RepairedFile[], entries: number): Caption {
  const bad = files.filter(({ state }) => state !== 'sound').map(({ name }) => name);
  return [
    bad.length === 0
      ? `Repair recovered everything and wrote ${entries} entries to one table.`
      : `Repair rebuilt the database as one table of ${entries} entries, without the unreadable data of ${filesText(bad)}.`,
  ];
}

function filesText(files: readonly string[]): string {
  const names = [...new Set(files)];
  return names.length > 2 ? `${names.length} files` : listText(names) || 'the directory';
}

function mark({ event }: Recorded<DamageEvent>): Mark | undefined {
  switch (event.type) {
    case 'client.checkpoint':
      return { kind: 'sync', label: 'a checkpoint completes' };
    case 'client.damage':
      return { kind: 'crash', label: 'damage' };
    case 'client.verify':
    case 'client.read':
      return { kind: 'fork', label: 'a check' };
    case 'client.repair':
    case 'client.restore':
      return { kind: 'write', label: 'a repair' };
    default:
      return undefined;
  }
}

function label(action: DamageAction): string {
  switch (action.do) {
    case 'begin':
      return 'Create a database';
    case 'write':
      return 'Write';
    case 'checkpoint':
      return 'Checkpoint';
    case 'rot':
      return `Flip a bit of ${action.file}`;
    case 'delete':
      return `Delete ${action.file}`;
    case 'read':
      return 'Read all keys';
    case 'verify':
      return 'Verify';
    case 'repair':
      return 'Repair';
    case 'restore':
      return 'Restore the backup';
  }
}

function buttons(state: DamageState): ActionButton<DamageAction>[] {
  const begun = state.here.length > 0 ? {} : { unavailable: 'There is no database yet.' };
  const copied = state.copy.length > 0 ? begun : { unavailable: 'There is no backup yet.' };
  return [
    { action: { do: 'write' }, ...begun },
    { action: { do: 'checkpoint' }, ...begun },
    { action: { do: 'read' }, ...begun },
    { action: { do: 'verify' }, isSuggested: true, ...begun },
    { action: { do: 'repair' }, ...begun },
    { action: { do: 'restore' }, ...copied },
  ];
}
