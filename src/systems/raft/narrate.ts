// The default narration of a cluster figure. An action is told in three parts:
//
//     the cause       "Server D loses power, and its in-memory state is lost."
//     key events      elections, commits, snapshots and so on (key-events.ts)
//     the result      a client's outcome, or else the cluster's situation (situation.ts)
//
// Every sentence describes an event that occurred or the state that it left, so the narration
// remains true after any history. Playback shows phrases instead (phrases.ts, ending.ts).

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import { keySteps, type Passage, STEPS_MAX, type StepDraft } from '../../kit/play/steps.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { msText } from '../../kit/text/time.ts';
import { type RaftAction, raftLabel } from './actions.ts';
import { withEnding } from './ending.ts';
import { causeStep, isCause, type KeyEvent, keyEventOf, stepNameOf } from './key-events.ts';
import type { OperationView } from './projection/clients.ts';
import type { RaftState } from './projection/state.ts';
import { partsOf, situationOf } from './situation.ts';

export type RaftPassage = Passage<RaftAction, RaftState, WorldEvent>;

export function narrateRaft(passage: RaftPassage): StepDraft[] {
  const call = callIn(passage.action, passage.after);
  const isDone = call?.outcome === 'ok' && !passage.after.violation;
  const steps = eventSteps(passage, (key) => !isDone || key.topic !== 'client.return');
  if (!isDone) return withEnding(passage, [...steps, situationOf(passage.after)]);
  const because = call.call === 'put' ? ', because a majority has stored it' : '';
  const result = `Client ${outcomeText(call)}${because}.`;
  return withEnding(passage, [
    ...steps,
    { caption: result, focus: partsOf([call.client]), code: outcomeCode(passage, call) },
  ]);
}

/** Names the code that ended an operation: the leader's acknowledgment, or else the client's. */
export function outcomeCode(
  passage: RaftPassage,
  { call, client, outcome }: OperationView,
): StepDraft['code'] {
  const at = passage
    .all('net.send')
    .findLast(({ event }) => event.to === client && event.note.endsWith('ok'));
  if (at && call === 'put' && outcome === 'ok') return { name: 'put acknowledged', at };
  return passage.all('client.return').findLast(({ node }) => node === client) ?? 'summary';
}

/** Returns the steps that precede an action's result: its cause and its key events. */
export function eventSteps(
  passage: RaftPassage,
  isWanted: (key: KeyEvent) => boolean = () => true,
): StepDraft[] {
  const { action, entries } = passage;
  const at = entries.find(({ event }) => isCause(action, event));
  const state = at && passage.stateAfter(at);
  const cause = at && state && { ...causeStep(at, state, passage.describe(at)), at };
  const first =
    action.do === 'network'
      ? { caption: `${raftLabel(action)} from now on.`, code: 'setting' }
      : cause;
  const steps = stepsAfter(first, passage, (entry) => {
    const key = entry.index > (at?.index ?? -1) ? keyEventOf(entry, passage) : undefined;
    return key && isWanted(key) ? key : undefined;
  });
  return steps.map((step) => withRecovery(withName(step), passage));
}

/** Names a step after its event. */
export function withName(step: StepDraft): StepDraft {
  return typeof step.at === 'object'
    ? { name: stepNameOf(step.at as Recorded<WorldEvent>), ...step }
    : step;
}

/** If the step is a restart, names the code that loads Raft's state, which runs somewhat later. */
function withRecovery(step: StepDraft, passage: RaftPassage): StepDraft {
  const start = passage.find('node.start', (entry) => entry === step.at);
  if (!start) return step;
  const code = passage.find(
    'raft.start',
    ({ node, index }) => node === start.node && index > start.index,
  );
  return { ...step, code };
}

/** Returns `first` and the weightiest key events, leaving room for the step with the result. */
export function stepsAfter<S, E extends { readonly type: string }>(
  first: StepDraft | undefined,
  passage: Passage<unknown, S, E>,
  keyEventAt: (entry: Recorded<E>) => KeyEvent | undefined,
): StepDraft[] {
  const byTopic = new Map<string, [index: number, key: KeyEvent]>();
  for (const entry of passage.entries) {
    const key = keyEventAt(entry);
    if (key) byTopic.set(key.topic, [entry.index, key]);
  }
  const byIndex = new Map(byTopic.values());
  const lead = first ? [first] : [];
  return [
    ...lead,
    ...keySteps(passage, ({ index }) => byIndex.get(index), STEPS_MAX - 1 - lead.length),
  ];
}

/** Returns the operation that a put or a get has started, unless its client is still busy. */
export function callIn(action: RaftAction, state: RaftState): OperationView | undefined {
  if (action.do !== 'put' && action.do !== 'get') return undefined;
  const call = state.operations.findLast(({ client }) => client === action.client);
  return call?.call === action.do ? call : undefined;
}

/** Describes an operation's outcome: "k’s get returns 1 after 20 ms". */
export function outcomeText(operation: OperationView): string {
  const { client, call, outcome, result, invokedAtTicks, returnedAtTicks = 0 } = operation;
  const subject = `${letterOf(client)}’s ${call}`;
  if (outcome === 'open') return `${subject} is still pending`;
  if (outcome !== 'ok') return `${subject} ${outcome === 'failed' ? 'failed' : 'timed out'}`;
  const verb = call === 'get' ? `returns ${result ?? 'nothing'}` : 'is acknowledged';
  return `${subject} ${verb} after ${msText(returnedAtTicks - invokedAtTicks)}`;
}
