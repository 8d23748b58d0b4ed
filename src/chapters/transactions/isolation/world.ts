// Runs an example's programs on a store in the reader's schedule, and passes their reads and writes
// to the serializability checker.
//
// A transaction takes its snapshot at its first step. Aborted transactions are not retried, so the
// history contains only the steps in the figure.

import {
  Batch,
  Committer,
  checkSerializable,
  type EngineEvent,
  type Isolation,
  MemoryFiles,
  type SerializableVerdict,
  Store,
  type TransactionRecord,
  text,
  utf8,
} from '../../../kit/engine.ts';
import type { Context } from '../../../kit/play/scenario.ts';
import {
  type Client,
  type Example,
  type ExampleName,
  exampleOf,
  type Finding,
  type ProgramStep,
} from './examples.ts';
import { type PlacedStep, placed } from './schedule.ts';
import { Session } from './session.ts';

export interface IsolationAction {
  readonly do: 'run';
  readonly story: ExampleName;
  readonly isolation: Isolation;
  readonly order: string;
}

/** The figure's own events. */
export type ScheduleEvent =
  | { readonly type: 'schedule.begin'; readonly plan: IsolationAction }
  | { readonly type: 'client.step'; readonly at: PlacedStep; readonly result: string }
  | { readonly type: 'client.end'; readonly at: PlacedStep; readonly end: End }
  | ({ readonly type: 'rule.check' } & Finding)
  | { readonly type: 'check.verdict'; readonly verdict: SerializableVerdict };

export type IsolationEvent =
  ScheduleEvent | Extract<EngineEvent, { type: 'transaction.commit' | 'transaction.conflict' }>;

export type End = 'committed' | 'refused' | 'rolled back';

interface Running {
  readonly client: Client;
  readonly steps: readonly ProgramStep[];
  session?: Session;
  record?: TransactionRecord;
}

/** Runs a schedule on a fresh store, so that each value is written only once. */
export function runSchedule(
  { trace, stamp }: Context<IsolationEvent>,
  plan: IsolationAction,
): void {
  const example = exampleOf(plan.story);
  stamp(0, 0);
  trace({ type: 'schedule.begin', plan });
  const store = Store.open({ files: new MemoryFiles() });
  const committer = new Committer(store, (event) => {
    if (event.type === 'transaction.commit' || event.type === 'transaction.conflict') trace(event);
  });
  const before = prepare(store, example);
  const running = example.clients.map((client): Running => ({ client, steps: client.program() }));
  for (const [place, at] of placed(plan.order).entries()) {
    stamp(at.client + 1, place + 1);
    const one = running[at.client] as Running;
    const began = { id: at.client + 1, client: one.client.name, beganOrder: 2 * place + 2 };
    one.session ??= new Session(store, committer, plan.isolation, began);
    trace(runStep(one, one.session, at, 2 * place + 3));
  }
  stamp(0, plan.order.length + 1);
  const records = [before, ...running.flatMap(({ record }) => record ?? [])];
  trace({ type: 'rule.check', ...judge(example, store, records) });
  trace({ type: 'check.verdict', verdict: checkSerializable(records) });
  store.close();
}

function runStep(
  one: Running,
  session: Session,
  at: PlacedStep,
  endedOrder: number,
): IsolationEvent {
  const step = one.steps[at.step];
  if (step) return { type: 'client.step', at, result: step.run(session) };
  const isCommit = one.client.end === 'commit';
  one.record = isCommit ? session.commit(endedOrder) : session.rollBack(endedOrder);
  const end = one.record.outcome === 'ok' ? 'committed' : isCommit ? 'refused' : 'rolled back';
  return { type: 'client.end', at, end };
}

function judge(example: Example, store: Store, records: readonly TransactionRecord[]): Finding {
  const of = (client: string) => records.find((record) => record.client === client);
  return example.judge({
    value: (key) => text(store.get(utf8(key)) ?? utf8('nothing')),
    committed: (client) => of(client)?.outcome === 'ok',
    read: (client, key) => lastRead(of(client), key),
  });
}

/** Writes the initial values in a separate transaction. */
function prepare(store: Store, { initial }: Example): TransactionRecord {
  const batch = new Batch();
  const pairs = Object.entries(initial);
  for (const [key, value] of pairs) batch.put(utf8(key), utf8(value));
  store.write(batch);
  return {
    id: 0,
    client: 'before',
    outcome: 'ok',
    steps: pairs.map(([key, value]) => ({ do: 'write', key, value })),
    beganOrder: 0,
    endedOrder: 1,
    version: store.lastSequence,
    readVersion: 0,
  };
}

function lastRead(record: TransactionRecord | undefined, key: string): string | undefined {
  const reads = record?.steps.filter((one) => one.do === 'read' && one.key === key) ?? [];
  const last = reads.at(-1);
  return last?.do === 'read' && last.value !== null ? last.value : undefined;
}
