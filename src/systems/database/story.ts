// The default narration of a database action: what the reader did, the most important events that
// followed, and the state in which the database is left. It suits a drawing in which nothing travels.

import type { Recorded } from '../../kit/engine.ts';
import { keySteps, type Passage, type StepDraft, type StepDrafts } from '../../kit/play/steps.ts';
import type { Caption } from '../../kit/text/caption.ts';
import { plural } from '../../kit/text/format.ts';
import { isClient, letterOf } from '../../kit/text/nodes.ts';
import { msText } from '../../kit/text/time.ts';
import { VIOLATED } from '../raft/actions.ts';
import { leadersOf } from '../raft/projection/state.ts';
import type { DatabaseAction } from './actions.ts';
import { keysText } from './key-range.ts';
import { crashCaption, hasMajority, isServed } from './outage.ts';
import { type DatabaseState, moneyIn } from './state.ts';
import type { DatabaseWorldEvent, RangeView } from './world.ts';

export type DatabasePassage = Passage<DatabaseAction, DatabaseState, DatabaseWorldEvent>;
type Entry = Recorded<DatabaseWorldEvent>;
type KeyStep = StepDraft & { readonly weight: number };

/** The event that shows each action taking effect. */
const EFFECTS: Partial<Record<DatabaseAction['do'], DatabaseWorldEvent['type']>> = {
  crash: 'node.crash',
  restart: 'node.start',
  pause: 'node.pause',
  resume: 'node.resume',
  disk: 'node.disk',
  heal: 'net.links',
  isolate: 'net.links',
  link: 'net.links',
  drop: 'net.drop',
  delay: 'net.delay',
  duplicate: 'net.duplicate',
  load: 'look.load',
  command: 'transaction.begin',
};

/** The weights of the events whose own captions serve as steps. */
const WEIGHTS: Partial<Record<DatabaseWorldEvent['type'], number>> = {
  'node.crash': 4,
  'coordinator.evict': 4,
  'storage.trimmed': 3,
  'storage.rebuild': 3,
  'look.drained': 3,
};
const WEIGHT_MAX = 9;
const KEY_STEPS_MAX = 3;

export function narrateDatabase(passage: DatabasePassage): StepDrafts {
  const effect = effectOf(passage);
  const stepAt = (entry: Entry) =>
    entry === effect ? effectStep(passage, entry) : keyStep(passage, entry);
  const steps = keySteps(passage, stepAt, KEY_STEPS_MAX);
  const result = { code: 'summary', ...outcomeOf(passage) };
  return [...steps, result].map((step) => ({ ...step, motionMs: 0 }));
}

/** A crash is narrated by its consequence for the database. */
function stepCaption(passage: DatabasePassage, entry: Entry): Caption {
  return entry.event.type === 'node.crash'
    ? crashCaption(entry.node, passage.stateAfter(entry))
    : passage.describe(entry);
}

function effectOf({ action, entries }: DatabasePassage): Entry | undefined {
  if (action.do === 'command' && !('run' in action.command)) return undefined;
  return entries.find(({ event }) => event.type === EFFECTS[action.do]);
}

function effectStep(passage: DatabasePassage, entry: Entry): KeyStep {
  const { action } = passage;
  const nodes = action.do === 'link' ? action.between : ['node' in action ? action.node : 0];
  const [one, other] = nodes.map(letterOf);
  const caption =
    action.do === 'link'
      ? `The link between ${one} and ${other} is ${action.isCut ? 'cut' : 'restored'}.`
      : action.do === 'isolate'
        ? `${one} is cut off from the other servers, although clients can still reach it.`
        : stepCaption(passage, entry);
  return { caption, focus: nodes.map(partOf), weight: WEIGHT_MAX };
}

function keyStep(passage: DatabasePassage, entry: Entry): KeyStep | undefined {
  const { event, node } = entry;
  const focus = partOf(node);
  if (event.type === 'raft.role' && event.role === 'leader')
    return {
      caption: `${letterOf(node)} wins an election and becomes the leader.`,
      focus,
      weight: 5,
    };
  if (event.type === 'look.map') return mapStep(passage.stateBefore(entry).ranges, event.ranges);
  const isRejected =
    passage.action.do === 'command' && event.type === 'database.change' && event.outcome !== 'done';
  const weight = isRejected ? WEIGHT_MAX : WEIGHTS[event.type];
  if (weight === undefined) return undefined;
  return { caption: stepCaption(passage, entry), focus, weight };
}

/** Describes a split, or a replica that starts or finishes copying. */
function mapStep(before: readonly RangeView[], after: readonly RangeView[]): KeyStep | undefined {
  for (const range of after) {
    const old = before.find(({ start }) => start === range.start);
    if (old === undefined) {
      if (range.start === '') return undefined;
      const caption = ['One log entry splits the range before ', { code: range.start }, '.'];
      return { caption, weight: 2 };
    }
    const changed = range.copies.find(
      ({ node, serves }) => old.copies.find((copy) => copy.node === node)?.serves !== serves,
    );
    if (changed === undefined) continue;
    const name = letterOf(changed.node);
    const caption = changed.serves
      ? `${name} has copied the ${keysText(range)}, and starts to serve them.`
      : `${name} starts to copy the ${keysText(range)}.`;
    const code = { name: changed.serves ? 'database.serve' : 'database.join', at: undefined };
    return { caption, focus: partOf(changed.node), weight: 2, code };
  }
  return undefined;
}

function outcomeOf(passage: DatabasePassage): StepDraft {
  const { action, before, after } = passage;
  if (after.cluster.violation) return { caption: VIOLATED };
  const obstacle = obstacleIn(after);
  if (obstacle) return { caption: obstacle };
  const isCall = action.do === 'command' && effectOf(passage) !== undefined;
  const own = isCall && passage.find('transaction.end', ({ node }) => node === action.node);
  if (own) return { caption: passage.describe(own), focus: 'total', code: own };
  const elapsed = msText(after.cluster.nowTicks - before.cluster.nowTicks);
  const committed = after.ended.committed - before.ended.committed;
  const isWaiting = after.transactions.some(({ outcome }) => outcome === 'open');
  const progress =
    committed > 0
      ? `clients completed ${plural(committed, 'transaction')}`
      : `no transaction completed${isWaiting ? ', and clients are still waiting for responses' : ''}`;
  const money = moneyIn(after);
  const still = money === moneyIn(before) ? 'still ' : '';
  const total = money === undefined ? '' : ` The total balance is ${still}${money}.`;
  return { caption: `In ${elapsed}, ${progress}.${total}`, focus: 'total' };
}

/** Explains why some transactions cannot complete, if that is so. */
function obstacleIn(state: DatabaseState): string | undefined {
  if (!hasMajority(state))
    return 'Nothing can commit, because the coordinators have no majority. Restart one of them.';
  if (leadersOf(state.cluster).length === 0)
    return 'Nothing can commit until the coordinators have elected a leader.';
  const unserved = state.ranges.find((range) => !isServed(state, range));
  return (
    unserved && `Reads of the ${keysText(unserved)} wait, because none of their replicas is up.`
  );
}

function partOf(node: number): string {
  return isClient(node) ? 'client' : `node-${node}`;
}
