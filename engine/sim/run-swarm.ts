// Executes one Raft swarm run, and returns its verdict.
//
//     world ──events──> invariants      after every event; the first violation stops the run
//               └─────> client history ──> linearizable?      at the end
//
// 1. Runs are deterministic, so a failure can always be reproduced.
// 2. A program that throws fails the run, unless an injected disk fault explains the error.
// 3. After the faults end, the cluster must make progress before a deadline (progress.ts).

import { checkLinearizable } from '../check/linearizable.ts';
import { RaftInvariants, type SentFact } from '../check/raft-invariants.ts';
import type { Violation } from '../check/violation.ts';
import type { NodeId } from '../env/program.ts';
import { peekMessage } from '../teaching/raft-kv/codec.ts';
import { nameSent } from '../teaching/raft-kv/name-message.ts';
import type { WorldEvent } from '../trace/events.ts';
import type { Recorded } from '../trace/recorder.ts';
import { ClientHistory } from './client-history.ts';
import { checkLiveness } from './progress.ts';
import type { SwarmScenario } from './scenarios.ts';
import type { SameFailure, TimedRun } from './shrink.ts';
import { clientsOf, followPlan, type SwarmPlan } from './swarm.ts';
import { swarmWorld } from './swarm-world.ts';
import type { World } from './world.ts';

/** The result of a run. Every kind except `ok` and `unknown` is a failure. */
export type SwarmVerdict =
  | { readonly kind: 'ok' }
  /** No failure was found, but the history was too complex to check or no guarantee applies. */
  | { readonly kind: 'unknown'; readonly message: string }
  | { readonly kind: 'violation'; readonly message: string; readonly violation: Violation }
  | { readonly kind: 'not linearizable'; readonly message: string }
  | { readonly kind: 'no progress'; readonly message: string }
  | { readonly kind: 'threw'; readonly message: string; readonly code: string };

export interface SwarmOutcome {
  readonly verdict: SwarmVerdict;
  /** The end time, in world ticks. */
  readonly ticks: number;
  readonly events: number;
  readonly steps: number;
  readonly operations: number;
  readonly delivered: SameFailure['delivered'];
}

export interface RunSwarmOptions {
  /** Replaces the plan's actions, for example with a candidate from shrinking. */
  readonly run?: TimedRun;
  /** Receives every event, with labeled messages, for printing, recording or hashing. */
  readonly onEntry?: (entry: Recorded<WorldEvent>) => void;
  /** Record which messages were delivered. Default false. */
  readonly messages?: boolean;
}

/** Reports whether a verdict indicates a bug. */
export function isFailure({ kind }: SwarmVerdict): boolean {
  return kind !== 'ok' && kind !== 'unknown';
}

/** Runs a plan. */
export function runSwarm(
  scenario: SwarmScenario,
  plan: SwarmPlan,
  options: RunSwarmOptions = {},
): SwarmOutcome {
  const listener = new Listener(scenario, plan, options);
  const world = swarmWorld(scenario, plan, {
    trace: listener.onEvent,
    stamp: listener.stamp,
    describe: listener.describe,
    onStep: () => listener.stopIfBroken(world),
  });
  listener.stopIfBroken(world); // a violation may occur during boot
  const isComplete = followPlan(world, plan, options.run);
  const verdict = verdictOf(
    world,
    listener,
    isComplete ? () => checkLiveness(world, listener.probe, plan) : undefined,
  );
  return {
    verdict,
    ticks: world.nowTicks,
    events: world.events,
    steps: world.steps,
    operations: listener.history.count,
    delivered: listener.delivered,
  };
}

function verdictOf(
  world: World,
  listener: Listener,
  progress: (() => string | undefined) | undefined,
): SwarmVerdict {
  const stuck = world.violation === undefined ? progress?.() : undefined;
  const { failure } = listener;
  if (failure !== undefined) return failure;
  const check = checkLinearizable(listener.history.operations(), { stepsMax: STEPS_MAX });
  if (check.verdict === 'not linearizable')
    return { kind: 'not linearizable', message: check.contradiction.reason };
  if (stuck !== undefined) return { kind: 'no progress', message: stuck };
  if (check.verdict === 'unknown')
    return { kind: 'unknown', message: `no verdict on the history of ${check.keys.join(', ')}` };
  return { kind: 'ok' };
}

/** The checker's budget. Trying another seed is more productive than checking a hard history. */
const STEPS_MAX = 100_000;

const NO_LABEL = { name: '', note: '' };

/** Checks every trace event, and records the first failure. */
class Listener {
  readonly invariants: RaftInvariants;
  readonly history = new ClientHistory();
  readonly probe: { readonly node: NodeId; acknowledged: number };
  failure: SwarmVerdict | undefined;
  readonly delivered: { message: number; sentAtTicks: number }[] = [];
  readonly #expectedCodes: RegExp;
  /** Servers with corrupted disks, which may stop with FERRIS_CORRUPTION. */
  readonly #corrupted = new Set<NodeId>();
  readonly #options: RunSwarmOptions;
  readonly #sentAtTicks = new Map<number, number>();
  #index = 0;
  #node: NodeId = 0;
  #timeTicks = 0;
  /** The bytes of the message whose `net.send` comes next. */
  #bytes: Uint8Array | undefined;

  constructor(scenario: SwarmScenario, plan: SwarmPlan, options: RunSwarmOptions) {
    this.#options = options;
    this.probe = { node: clientsOf(scenario).at(-1)!, acknowledged: 0 };
    this.invariants = new RaftInvariants({ factOf: () => factOf(this.#bytes) });
    const failing = plan.faults.some(({ kind }) => kind === 'failing disk');
    this.#expectedCodes = failing ? /^FERRIS_IO$/ : /^$/;
  }

  readonly stamp = (node: NodeId, timeTicks: number): void => {
    this.#node = node;
    this.#timeTicks = timeTicks;
  };

  readonly describe = (bytes: Uint8Array) => {
    this.#bytes = bytes;
    return this.#options.onEntry === undefined ? NO_LABEL : nameSent(bytes);
  };

  readonly onEvent = (event: WorldEvent): void => {
    const entry = { index: this.#index++, node: this.#node, timeTicks: this.#timeTicks, event };
    this.#options.onEntry?.(entry);
    const violation = this.invariants.see(entry);
    if (violation !== undefined)
      this.failure ??= { kind: 'violation', message: violation.message, violation };
    if (event.type === 'disk.rot') this.#corrupted.add(this.#node);
    if (event.type === 'node.fail') this.#checkNodeFailure(event.code, event.message);
    else if (event.type.startsWith('client.')) this.#onClientEvent(entry);
    else if (this.#options.messages === true) this.#recordDelivery(event);
  };

  /** Halts the simulation after a failure. */
  stopIfBroken(world: World): void {
    const { failure } = this;
    if (failure === undefined || world.violation !== undefined) return;
    if (failure.kind === 'violation') world.violate(failure.violation);
    else if (failure.kind === 'threw')
      world.violate({ invariant: 'no program throws', message: failure.message, entries: [] });
  }

  #checkNodeFailure(code: string, message: string): void {
    if (this.#expectedCodes.test(code)) return;
    if (code === 'FERRIS_CORRUPTION' && this.#corrupted.has(this.#node)) return;
    this.failure ??= { kind: 'threw', code, message: `server ${this.#node}: ${message}` };
  }

  #onClientEvent(entry: Recorded<WorldEvent>): void {
    const { event, node } = entry;
    this.history.see(entry);
    if (node === this.probe.node && event.type === 'client.return' && event.outcome === 'ok')
      this.probe.acknowledged++;
  }

  #recordDelivery(event: WorldEvent): void {
    if (event.type === 'net.send') this.#sentAtTicks.set(event.message, this.#timeTicks);
    if (event.type !== 'net.deliver') return;
    const sentAtTicks = this.#sentAtTicks.get(event.message);
    if (sentAtTicks !== undefined) this.delivered.push({ message: event.message, sentAtTicks });
  }
}

/** Decodes the durable state that a message acknowledges. */
function factOf(bytes: Uint8Array | undefined): SentFact | undefined {
  const message = bytes && peekMessage(bytes);
  if (message?.type === 'vote-reply' && message.granted)
    return { kind: 'vote', term: message.term };
  if (message?.type === 'append-reply' && !message.rejected)
    return { kind: 'append', term: message.term, index: message.index };
  return undefined;
}
