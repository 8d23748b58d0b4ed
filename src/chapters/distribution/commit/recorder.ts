// Groups the events of a transfer into the few steps that a reader needs to follow.
//
//     request -> replicate -> stored -> commit -> deliver -> applied -> counted
//
// A step carries all the simulator's events since the previous step, so the state after each step
// is the cluster's real state, although heartbeats and disk writes get no step of their own.

import type { Recorded, WorldEvent } from '../../../kit/engine.ts';
import { isDown } from '../../../systems/database/outage.ts';
import { coordinatorsIn, type DatabaseState } from '../../../systems/database/state.ts';
import type { DatabaseWorldEvent } from '../../../systems/database/world.ts';
import {
  ACCOUNTS,
  AMOUNT,
  ANN,
  bankProjection,
  commitVersion,
  PAYER,
  replicasOf,
  transferAttempts,
} from './bank.ts';

export type StepName =
  | 'ready'
  | 'request'
  | 'replicate'
  | 'stored'
  | 'commit'
  | 'respond'
  | 'deliver'
  | 'applied'
  | 'counted'
  | 'crash'
  | 'restart'
  | 'elected'
  | 'blocked';

/** A message that carries the transfer or its outcome. */
export interface Coin {
  readonly message: number;
  readonly label: string;
}

export interface TransferStep {
  readonly type: `transfer.${StepName}`;
  /** The node that the step is about, or 0. */
  readonly node: number;
  readonly coins: readonly Coin[];
  /** The log index of the transfer's entry, or 0 if no leader has appended it. */
  readonly entry: number;
  readonly events: readonly Recorded<DatabaseWorldEvent>[];
}

type Sent = Extract<WorldEvent, { type: 'net.send' }>;
/** The steps that are drawn as coins in flight. */
type Hop = 'request' | 'replicate' | 'deliver' | 'respond';

export class StepRecorder {
  state: DatabaseState = bankProjection.initial;
  readonly #trace: (step: TransferStep) => void;
  #events: Recorded<DatabaseWorldEvent>[] = [];
  #eventCount = 0;
  #isWatching = false;
  #isClientDown = false;
  #entry = 0;
  /** The message ID of the latest commit request. */
  #request = 0;
  /** The coordinator that has just received the request, or 0. */
  #receiver = 0;
  /** The coins that have been sent but not yet reported, by recipient. */
  readonly #coins = new Map<number, Coin & { readonly hop: Hop; readonly from: number }>();
  /** The step that reports the arrival of the latest coins. */
  #awaited: 'stored' | 'applied' | undefined;

  constructor(trace: (step: TransferStep) => void) {
    this.#trace = trace;
  }

  /** Reports a step, together with the events since the previous one. */
  emit(name: StepName, node = 0, coins: readonly Coin[] = []): void {
    const events = this.#events;
    this.#events = [];
    this.#isWatching = true;
    this.#trace({ type: `transfer.${name}`, node, coins, entry: this.#entry, events });
  }

  record(event: DatabaseWorldEvent, node: number, timeTicks: number): void {
    const entry = { index: this.#eventCount++, node, timeTicks, event };
    const wasCommitted = commitVersion(this.state) !== undefined;
    this.#events.push(entry);
    this.state = bankProjection.project(this.state, entry);
    if (!this.#isWatching) return;
    if (event.type === 'node.crash' && node === PAYER) this.#isClientDown = true;
    const version = commitVersion(this.state);
    if (event.type === 'net.send') this.#onSend(event);
    else if (event.type === 'raft.role' && event.role === 'leader') this.emit('elected', node);
    else if (wasCommitted) return;
    else if (version !== undefined) {
      this.#entry = version;
      this.emit('commit', node);
    } else if (event.type === 'net.deliver')
      this.#receiver = event.message === this.#request ? node : 0;
    else if (event.type === 'raft.append' && node === this.#receiver)
      this.#entry = event.firstIndex;
  }

  /** Reports the next step that is complete, if any. Call this between the simulator's steps. */
  flush(): void {
    const { state } = this;
    const behind = serversBehind(state);
    const hops = [...this.#coins.values()].map(({ hop }) => hop);
    const isSentToAll = behind.every((node) => this.#coins.has(node));
    if (hops.includes('request')) this.#emitCoins('request', ['request']);
    else if (hops.includes('replicate')) this.#emitCoins('replicate', ['replicate']);
    else if (hops.includes('deliver') && isSentToAll)
      this.#emitCoins('deliver', ['deliver', 'respond']);
    else if (hops.includes('respond')) this.#emitCoins('respond', ['respond']);
    else if (this.#awaited === 'stored' && this.#isStored()) this.#emitAwaited('stored');
    else if (this.#awaited === 'applied' && behind.length === 0) this.#emitAwaited('applied');
  }

  /** Reports whether the transfer is over, on the client and on every server that is up. */
  get isSettled(): boolean {
    const isOver = this.#isClientDown
      ? commitVersion(this.state) !== undefined
      : transferAttempts(this.state).at(-1)?.outcome !== 'open';
    const isReported = this.#coins.size === 0 && this.#awaited !== 'applied';
    return isOver && isReported && serversBehind(this.state).length === 0;
  }

  #onSend({ message, from, to, name, note }: Sent): void {
    const version = commitVersion(this.state);
    const add = (hop: Hop, label: string) => this.#coins.set(to, { message, label, hop, from });
    if (name === 'propose' && from === PAYER) {
      this.#request = message;
      add('request', `$${AMOUNT}`);
    } else if (name === 'append' && from === this.#receiver && version === undefined)
      add('replicate', `$${AMOUNT}`);
    else if (name === 'decided' && to === PAYER && note.startsWith('done')) add('respond', 'OK');
    else if (name === 'versions' && serversBehind(this.state).includes(to))
      add('deliver', `${replicasOf(this.state, ANN).includes(to) ? '−' : '+'}$${AMOUNT}`);
  }

  #emitCoins(name: Hop, hops: readonly Hop[]): void {
    const sent = [...this.#coins].filter(([, { hop }]) => hops.includes(hop));
    for (const [to] of sent) this.#coins.delete(to);
    if (name === 'replicate') this.#awaited = 'stored';
    if (name === 'deliver') this.#awaited = 'applied';
    this.#receiver = 0;
    const [to = 0, first] = sent[0] ?? [];
    const coins = sent.map(([, { message, label }]) => ({ message, label }));
    this.emit(name, name === 'request' ? to : first?.from, coins);
  }

  #emitAwaited(name: 'stored' | 'applied'): void {
    this.#awaited = undefined;
    this.emit(name);
  }

  /** Reports whether every coordinator that is up has the entry, which has not committed yet. */
  #isStored(): boolean {
    const { state } = this;
    const up = state.coordinators.filter(({ node }) => !isDown(state, node));
    const isEverywhere =
      up.length > 0 && up.every(({ node }) => hasEntry(state, node, this.#entry));
    return isEverywhere && commitVersion(state) === undefined;
  }
}

/** Reports whether a coordinator's log has a command at this index. */
export function hasEntry(state: DatabaseState, node: number, index: number): boolean {
  const log = coordinatorsIn(state).find(({ id }) => id === node)?.log;
  if (log === undefined || index === 0) return false;
  return (
    index <= log.base || log.entries.some((one) => one.index === index && one.kind === 'command')
  );
}

/** Returns the servers that are up and have yet to apply the committed transfer to an account. */
function serversBehind(state: DatabaseState): number[] {
  const version = commitVersion(state) ?? 0;
  const holders = ACCOUNTS.flatMap(({ key }) => replicasOf(state, key));
  return state.storage
    .filter(
      ({ node, applied }) => applied < version && holders.includes(node) && !isDown(state, node),
    )
    .map(({ node }) => node);
}
