// Performs the reader's operations on the cluster, and reports what its nodes do as the lab's events.
// The bands come from the client's commit request, each decision from a coordinator, and each version
// from a storage server's own store.

import {
  type Isolation,
  type KeySpan,
  SteppedTransaction,
  type Steps,
  someRead,
  successor,
  text,
  userKey,
  utf8,
} from '../../kit/engine.ts';
import type { Context } from '../../kit/play/scenario.ts';
import { Cluster, serverOf } from './cluster.ts';
import {
  type Client,
  type Commit,
  isRead,
  type Operation,
  type Read,
  spanOf,
  type Write,
} from './operations.ts';
import { presetOf } from './presets.ts';
import type { LabEvent, Row } from './state.ts';
import { decode, encode } from './values.ts';

/** Replaces all data with a preset's, with the reader's own key, or with the default. */
export interface Start {
  readonly do: 'start';
  readonly isolation: Isolation;
  readonly preset?: string;
  readonly key?: string;
  readonly value?: string;
}

export type LabAction = Start | Operation;

export const START: Start = { do: 'start', isolation: 'serializable' };
const DEFAULT_DATA = { likes: '100', stock: '5' };

interface OpenTransaction {
  readonly tx: SteppedTransaction;
  readonly writtenKeys: Set<string>;
}

export class LabWorld {
  readonly cluster: Cluster;
  readonly #trace: (event: LabEvent) => void;
  readonly #open = new Map<Client, OpenTransaction>();
  #isolation: Isolation | undefined;
  #crashed: number | undefined;

  constructor({ seed, trace }: Context<LabEvent>) {
    this.cluster = new Cluster(seed);
    this.#trace = trace;
  }

  *apply(action: LabAction): Generator<void> {
    this.cluster.onEvent = undefined;
    if (action.do === 'start') return yield* this.#start(action);
    if (!this.#isolation) yield* this.#start(START);
    if ('key' in action) return yield* this.#access(action);
    const { client } = action;
    const open = this.#open.get(client);
    if (!open) return;
    this.#open.delete(client);
    const status = action.do === 'commit' ? yield* this.#commit(action, open) : 'rolled back';
    this.#trace({ type: 'lab.end', client, status });
  }

  *#start({ isolation, preset, key, value = '' }: Start): Generator<void> {
    const rows = Object.entries(presetOf(preset)?.data ?? (key ? { [key]: value } : DEFAULT_DATA));
    const decision = yield* this.cluster.call('Ann', function* (client) {
      const tx = new SteppedTransaction(client);
      for (const [key] of yield* tx.scan({ start: utf8(''), end: undefined }))
        tx.writes.delete(key);
      for (const [key, value] of rows) tx.writes.put(utf8(key), encode(value));
      return yield* tx.commit();
    });
    const version = decision?.version ?? 0;
    yield* this.#untilStored(
      rows.map(([key]) => key),
      version,
    );
    this.#open.clear();
    this.#isolation = isolation;
    this.#trace({
      type: 'lab.start',
      settings: {
        isolation,
        preset,
        log: [{ version, kind: 'initial' }],
        versions: rows.map(([key]) => this.#stored(key, version)),
        leader: this.cluster.leader,
        crashed: this.#crashed,
      },
    });
  }

  *#access(operation: Read | Write): Generator<void> {
    const servers = new Set<number>();
    this.cluster.onEvent = ({ type }, node) => type === 'storage.read' && servers.add(node);
    let open = this.#open.get(operation.client) as OpenTransaction;
    const found = yield* this.cluster.call(operation.client, (client) => {
      open ??= { tx: new SteppedTransaction(client, this.#isolation), writtenKeys: new Set() };
      return perform(open.tx, operation);
    });
    this.#open.set(operation.client, open);
    if (!isRead(operation)) open.writtenKeys.add(operation.key);
    const access = { operation, found, servers: [...servers], readVersion: open.tx.version };
    this.#trace({ type: 'lab.access', access, validated: validatedBy(open.tx) });
  }

  *#commit(
    { client, crashesLeader }: Commit,
    { tx, writtenKeys }: OpenTransaction,
  ): Generator<void, 'committed' | 'aborted'> {
    const keys = [...writtenKeys];
    if (crashesLeader && keys.length > 0) yield* this.#restart();
    this.cluster.onEvent = this.#commitObserver(client, keys, crashesLeader);
    const decision = yield* this.cluster.call(client, () => tx.commit());
    if (decision?.outcome === 'conflict') return 'aborted';
    if (decision?.outcome !== 'done') throw new Error('The commit’s outcome is unknown.');
    yield* this.#untilStored(keys, decision.version);
    return 'committed';
  }

  /** Follows the client's entries through the log, and ignores the leader's housekeeping. */
  #commitObserver(
    client: Client,
    keys: readonly string[],
    crashesLeader = false,
  ): Cluster['onEvent'] {
    const undecided = new Set<number>();
    let written = 0;
    return (event, node, isRequested) => {
      if (event.type === 'raft.append') {
        const version = event.firstIndex + event.kinds.length - 1;
        if (isRequested) {
          undecided.add(version);
          this.#trace({ type: 'lab.append', version, client });
        } else if (node === this.cluster.leader && event.kinds[0] === 'noop')
          this.#trace({ type: 'lab.elect', version, leader: node });
        else if (crashesLeader && node !== this.cluster.leader && version >= Math.min(...undecided))
          this.#crashOnce();
      } else if (event.type === 'coordinator.apply' && undecided.delete(event.version)) {
        if (event.writes) written = event.version;
        this.#reportDecision(node, event.version);
      } else if (event.type === 'storage.apply' && written > 0) {
        const versions = keys
          .filter((key) => serverOf(key) === node)
          .map((key) => this.#stored(key, written));
        this.#trace({ type: 'lab.store', server: node, versions });
      }
    };
  }

  /** No event names the conflicting key, but the client's session has the decision. */
  #reportDecision(node: number, version: number): void {
    const sessions = [...(this.cluster.stateOf(node)?.sessions.values() ?? [])];
    const decision = sessions.find((session) => session.decision?.version === version)?.decision;
    if (decision?.outcome === 'conflict')
      this.#trace({ type: 'lab.decide', version, kind: 'abort', conflictKey: text(decision.key) });
    else this.#trace({ type: 'lab.decide', version, kind: decision ? 'commit' : 'duplicate' });
  }

  /** Called when a follower has appended the entry, and before the leader knows that. */
  #crashOnce(): void {
    if (this.#crashed) return;
    this.#crashed = this.cluster.leader as number;
    this.cluster.simulator.act({ do: 'crash', node: this.#crashed });
    this.#trace({ type: 'lab.crash' });
  }

  /** Restarts the previous victim, so that a majority survives the next crash. */
  *#restart(): Generator<void> {
    const node = this.#crashed;
    if (!node) return;
    this.cluster.simulator.act({ do: 'restart', node });
    yield* this.cluster.until(
      () => this.cluster.stateOf(node)?.version === this.cluster.stateOf()?.version,
    );
    this.#crashed = undefined;
    this.#trace({ type: 'lab.restart' });
  }

  #untilStored(keys: readonly string[], version: number): Generator<void> {
    const { cluster } = this;
    return cluster.until(() =>
      keys.every((key) => cluster.storage(serverOf(key)).applied >= version),
    );
  }

  #stored(key: string, version: number) {
    const bytes = this.cluster.storage(serverOf(key)).store?.get(userKey(utf8(key)));
    return { key, value: bytes && decode(bytes), version };
  }
}

function* perform(tx: SteppedTransaction, operation: Read | Write): Steps<Row[]> {
  const key = utf8(operation.key);
  if (operation.do === 'get') {
    const value = yield* tx.get(key);
    return value ? [[operation.key, decode(value)]] : [];
  }
  if (operation.do === 'scan')
    return (yield* tx.scan(spanOf(operation))).map(([key, value]) => [text(key), decode(value)]);
  if (operation.do === 'put') tx.writes.put(key, encode(operation.value));
  else if (operation.do === 'add') tx.writes.merge(key, 'add', encode(operation.value));
  else tx.writes.delete(key);
  return [];
}

/** A transaction without a read version has nothing to validate against. */
function validatedBy(tx: SteppedTransaction): KeySpan[] {
  const spans: KeySpan[] = [];
  if (tx.version === undefined) return spans;
  someRead(tx.state.commit.reads.slice(), (start, span) => {
    spans.push(span ?? { start, end: successor(start) });
    return false;
  });
  return spans;
}
