// Two scenarios that follow one put: its full lifecycle, and the exercise in which the reader
// chooses when to acknowledge it.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, matching, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { msText } from '../../../kit/worlds/time.ts';
import { type Copy, projectCopies } from './copies.ts';
import { PIECES, type PieceId, pieceOf } from './pieces.ts';
import { narrate } from './story.ts';
import { type PutEvent, PutWorld } from './world.ts';

export type PutAction =
  | { readonly do: 'put'; readonly key: string }
  /** Acknowledges the write at this phase, and then injects a worst-case failure. */
  | { readonly do: 'answer'; readonly key: string; readonly piece: PieceId };

export interface PutState {
  readonly key: string;
  /** The virtual time at which the put was issued. All other times are relative to it. */
  readonly beganTicks: number;
  readonly nowTicks: number;
  /** The start time of each phase that has begun. */
  readonly began: Readonly<Partial<Record<PieceId, number>>>;
  readonly current: PieceId | undefined;
  /** The phase at which the reader placed the flag. */
  readonly flag: PieceId | undefined;
  /** The value read after the failure. */
  readonly found: string | undefined;
  /** The number of files that contain the put now, and the number that ever did. */
  readonly files: number;
  readonly written: number;
  readonly copies: readonly Copy[];
}

export type PutScenario = Scenario<PutWorld, PutAction, PutState, PutEvent>;

const NOTHING: PutState = {
  key: '',
  beganTicks: 0,
  nowTicks: 0,
  began: {},
  current: undefined,
  flag: undefined,
  found: undefined,
  files: 0,
  written: 0,
  copies: [],
};

/** Keys that every linked figure also accepts. */
export const KEY = /^[a-z0-9]{1,8}$/;
export const FIRST_KEY = 'crab';

function project(before: PutState, entry: Recorded<PutEvent>): PutState {
  const { event, timeTicks } = entry;
  if (event.type === 'put.begin')
    return {
      ...NOTHING,
      key: event.key,
      beganTicks: timeTicks,
      began: { bytes: 0 },
      current: 'bytes',
    };
  const nowTicks = timeTicks - before.beganTicks;
  const piece = pieceOf(event);
  const began =
    piece && before.began[piece] === undefined
      ? { ...before.began, [piece]: nowTicks }
      : before.began;
  const copies = projectCopies(before.copies, entry);
  const state = { ...before, nowTicks, began, copies, current: piece ?? before.current };
  if (event.type === 'put.write')
    return { ...state, files: state.files + 1, written: state.written + 1 };
  if (event.type === 'put.delete') return { ...state, files: state.files - 1 };
  if (event.type === 'flag.answer') return { ...state, flag: event.piece };
  return event.type === 'flag.read' ? { ...state, found: event.value } : state;
}

const USES = {
  'raft log': 'its Raft log',
  'store log': 'its write-ahead log',
  table: 'a table',
  other: 'another file',
} as const;

function caption({ event, node }: Recorded<PutEvent>, state: PutState): Caption {
  const who = letterOf(node);
  const at = `${msText(state.nowTicks)}: `;
  switch (event.type) {
    case 'put.begin':
      return ['Client k starts a put of the key ', { code: event.key }, '.'];
    case 'put.send':
      return [
        `${at}${who} sends the put to ${letterOf(event.to)} in a message of ${event.sizeBytes} bytes.`,
      ];
    case 'put.write': {
      const into = event.isMerge ? 'a compacted table' : USES[event.use];
      return sentence`${at}${who} writes the put to ${into}, ${code(event.file)} (${event.sizeBytes} bytes). This copy is ${{ concept: 'volatile' }}.`;
    }
    case 'put.durable':
      return sentence`${at}${who} completes a sync, so the copy in ${code(event.file)} is ${{ concept: 'durable' }}.`;
    case 'put.delete':
      return sentence`${at}${who} deletes ${code(event.file)}, because a newer file contains the put.`;
    case 'put.commit':
      return sentence`${at}${who} learns that a majority has the put, so it is ${{ concept: 'committed' }} as version ${event.version}.`;
    case 'put.apply':
      return [`${at}${who} applies the put to its memtable, where reads can find it.`];
    case 'put.answer':
      return [
        `${at}client k receives the acknowledgment. All later work happens in the background.`,
      ];
    case 'put.count':
      return [
        `${at}a search of all disks finds your put in ${event.files} files. It was written ${state.written} times in total.`,
      ];
    case 'flag.answer':
      return [`${at}you acknowledge client k’s write.`];
    case 'flag.disaster':
      return sentence`Server ${letterOf(event.leader)} is destroyed. The others lose power and restart with only the data that was ${{ concept: 'durable' }}.`;
    case 'flag.read':
      return event.value === 'nothing'
        ? sentence`Another client reads ${code(state.key)} and finds ${{ concept: 'lost', text: 'nothing' }}.`
        : ['Another client reads ', { code: state.key }, ' and finds the value.'];
  }
}

function mark({ event }: Recorded<PutEvent>): Mark | undefined {
  if (event.type === 'put.answer' || event.type === 'flag.answer')
    return { kind: 'fork', label: 'the acknowledgment' };
  if (event.type === 'put.commit') return { kind: 'sync', label: 'the commit' };
  if (event.type === 'flag.disaster') return { kind: 'crash', label: 'the leader is destroyed' };
  return event.type === 'put.write' && event.use === 'table'
    ? { kind: 'write', label: 'written to a table' }
    : undefined;
}

const common = {
  version: 1,
  seed: 7,
  create: (context) => new PutWorld(context),
  apply(world, action) {
    if (action.do === 'put') world.follow(action.key);
    else world.answerAt(action.key, action.piece);
  },
  initial: NOTHING,
  project,
  narrate,
  caption,
  mark,
  label: (action) =>
    action.do === 'put'
      ? `Put ${action.key}`
      : `Acknowledge at “${PIECES.find(({ id }) => id === action.piece)?.label}”`,
  buttons: () => [],
  parse: actionParser<PutAction>({
    put: { key: matching(KEY) },
    answer: { key: matching(KEY), piece: oneOf(PIECES.map(({ id }) => id)) },
  }),
} satisfies Partial<PutScenario>;

export const onePut: PutScenario = {
  ...common,
  id: 'one-put',
  script: [{ do: 'put', key: FIRST_KEY }],
  opening: ['Three coordinators and three storage servers are waiting for your put.'],
  poster: () => 0,
  prompt: () => [
    'Press “Put” to follow one write through six servers. How much of their work does the client wait for?',
  ],
};

export const whenToAnswer: PutScenario = {
  ...common,
  id: 'when-to-answer',
  script: [],
  opening: ['Client k is about to send a put. Choose when to acknowledge it.'],
};
