// The scenario of the damage figure, with its state.

import type { Recorded, RepairedFile, VerifiedFile } from '../../../kit/engine.ts';
import { actionParser, matching } from '../../../kit/play/action-schema.ts';
import type { ActionButton, Mark, Scenario } from '../../../kit/play/scenario.ts';
import { caption, narrate } from './damage-story.ts';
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
  mark: ({ event }) => MARKS[event.type],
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
  prompt: () => [
    `A bit has flipped in ${FIRST_DAMAGE}, and nothing has noticed. Press “Verify” to look for the damage.`,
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

const MARKS: Partial<Record<DamageEvent['type'], Mark>> = {
  'client.checkpoint': { kind: 'sync', label: 'a checkpoint completes' },
  'client.damage': { kind: 'crash', label: 'damage' },
  'client.verify': { kind: 'fork', label: 'a verification' },
  'client.read': { kind: 'fork', label: 'a read of all keys' },
  'client.repair': { kind: 'write', label: 'a repair' },
  'client.restore': { kind: 'write', label: 'a restore' },
};

const LABELS = {
  begin: 'Create a database',
  write: 'Write',
  checkpoint: 'Checkpoint',
  read: 'Read all keys',
  verify: 'Verify',
  repair: 'Repair',
  restore: 'Restore the backup',
} as const;

function label(action: DamageAction): string {
  if ('file' in action) return `${action.do === 'rot' ? 'Flip a bit of' : 'Delete'} ${action.file}`;
  return LABELS[action.do];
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
