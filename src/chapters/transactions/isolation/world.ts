// Runs a story's programs on a store in the reader's schedule, and passes their reads and writes to
// the serializability checker.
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
import { type PlacedStep, placed } from './schedule.ts';
import { Session } from './session.ts';
import {
  type Client,
  type Finding,
  type ProgramStep,
  type Story,
  type StoryName,
  storyOf,
} from './stories.ts';

export interface IsolationAction {
  readonly do: 'run';
  readonly story: StoryName;
  readonly isolation: Isolation;
  readonly order: string;
}

/** The figure's own events, in addition to the engine's commit events. */
export type IsolationEvent =
  | { readonly type: 'schedule.begin'; readonly plan: IsolationAction }
  | { readonly type: 'client.step'; readonly at: PlacedStep; readonly said: string }
  | { readonly type: 'client.end'; readonly at: PlacedStep; readonly end: End }
  | ({ readonly type: 'rule.check' } & Finding)
  | { readonly type: 'check.verdict'; readonly verdict: SerializableVerdict }
  | Extract<EngineEvent, { type: 'transaction.commit' | 'transaction.conflict' }>;

export type End = 'committed' | 'refused' | 'rolled back';

interface Running {
  readonly client: Client;
  readonly steps: readonly ProgramStep[];
  session?: Session;
  record?: TransactionRecord;
}

export class IsolationWorld {
  readonly #trace: (event: IsolationEvent) => void;
  readonly #stamp: Context<IsolationEvent>['stamp'];

  constructor({ trace, stamp }: Context<IsolationEvent>) {
    this.#trace = trace;
    this.#stamp = stamp;
  }

  /** Runs a schedule on a fresh store, so that each value is written only once. */
  run(plan: IsolationAction): void {
    const story = storyOf(plan.story);
    this.#stamp(0, 0);
    this.#trace({ type: 'schedule.begin', plan });
    const store = Store.open({ files: new MemoryFiles() });
    const committer = new Committer(store, (event) => this.#onEvent(event));
    const before = prepare(store, story);
    const running = story.clients.map((client): Running => ({ client, steps: client.program() }));
    for (const [place, at] of placed(plan.order).entries()) {
      this.#stamp(at.client + 1, place + 1);
      const one = running[at.client] as Running;
      one.session ??= new Session(store, committer, plan.isolation, {
        id: at.client + 1,
        client: one.client.name,
        beganOrder: 2 * place + 2,
      });
      this.#do(one, one.session, at, 2 * place + 3);
    }
    this.#stamp(0, plan.order.length + 1);
    this.#judge(story, store, [before, ...running.flatMap(({ record }) => record ?? [])]);
    store.close();
  }

  #do(one: Running, session: Session, at: PlacedStep, endedOrder: number): void {
    const step = one.steps[at.step];
    if (step !== undefined) {
      this.#trace({ type: 'client.step', at, said: step.run(session) });
      return;
    }
    const isCommit = one.client.end === 'commit';
    one.record = isCommit ? session.commit(endedOrder) : session.rollBack(endedOrder);
    const end = one.record.outcome === 'ok' ? 'committed' : isCommit ? 'refused' : 'rolled back';
    this.#trace({ type: 'client.end', at, end });
  }

  #judge(story: Story, store: Store, records: readonly TransactionRecord[]): void {
    const of = (client: string) => records.find((record) => record.client === client);
    const finding = story.judge({
      value: (key) => text(store.get(utf8(key)) ?? utf8('nothing')),
      committed: (client) => of(client)?.outcome === 'ok',
      read: (client, key) => lastRead(of(client), key),
    });
    this.#trace({ type: 'rule.check', ...finding });
    this.#trace({ type: 'check.verdict', verdict: checkSerializable(records) });
  }

  #onEvent(event: EngineEvent): void {
    if (event.type === 'transaction.commit' || event.type === 'transaction.conflict')
      this.#trace(event);
  }
}

/** Writes the initial values in a separate transaction. */
function prepare(store: Store, { initial }: Story): TransactionRecord {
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
