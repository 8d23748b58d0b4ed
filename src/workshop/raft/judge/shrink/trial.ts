// Runs a list of steps, which are moves that keep their meaning when other moves are removed.
//
// 1. Message IDs shift when a move is removed, so a step names its message by origin: the step that
//    sent it, the link, and its position among that step's messages on the link.
// 2. A program that counts ticks needs a different number of them when a move is removed, so a
//    timer that had an effect fires repeatedly until it has one again.
// 3. A step that has become impossible is skipped. No step drops a message: a message is lost if no
//    step delivers it.

import type { Program } from '../../../../tools/runner/harness.ts';
import { Cluster } from '../../sim/cluster.ts';
import type { ClusterEvent, Message } from '../../sim/events.ts';
import type { ClusterOptions, Move, Run } from '../../sim/moves.ts';
import type { Violation } from '../replay.ts';
import { Safety } from '../safety.ts';

/** Enough ticks of 10 ms for any election timeout. */
const TICKS_MAX = 150;
/** The amount of JSON that takes about as long to process as one move. */
const CHARACTERS_PER_MOVE = 300;
/** The cost of checking one call for linearizability, and of one exception, in moves. */
const CALL_COST = 10;
const ERROR_COST = 200;
/** An infinite loop runs for at least half a million iterations before it is interrupted. */
const LOOP_COST = 20_000;

interface Origin {
  readonly step: number;
  readonly ordinal: number;
  readonly message: Message;
}

export interface Step {
  readonly id: number;
  readonly move: Move;
  /** The message that the step delivers. If absent, the ID in the move is used. */
  readonly origin?: Origin | undefined;
  /** The number of times that a timer fires. The default is 1. */
  readonly ticks?: number | 'until effect' | undefined;
}

/** A step that has run, with its events. */
export interface DoneStep extends Step {
  readonly node: number;
  readonly events: readonly ClusterEvent[];
}

/** Reports whether an event is more than a timer being set or firing. */
const isEffect = ({ type }: ClusterEvent): boolean =>
  type !== 'timer' && type !== 'fire' && type !== 'log';

export class Trial {
  readonly options: ClusterOptions;
  /** The steps that were possible, up to the violation. */
  readonly steps: DoneStep[] = [];
  readonly violation: Violation | undefined;
  leaders = 0;
  /** An estimate of the CPU time used, in moves. */
  cost = 0;
  readonly #cluster: Cluster;
  readonly #safety: Safety;
  readonly #substitutes: boolean;
  /** Each move that was possible, with the number of messages that had been sent by its end. */
  readonly #moves: { readonly move: Move; readonly sent: number }[] = [];
  readonly #origins: Origin[] = [];
  readonly #links = new Map<number, Origin[]>();
  readonly #delivered = new Set<number>();
  #step = 0;
  #events: ClusterEvent[] = [];

  /** With `substitutes`, a step whose message was not sent delivers the latest similar one. */
  constructor(
    program: Program,
    options: ClusterOptions,
    steps: readonly Step[],
    substitutes = false,
  ) {
    this.options = options;
    this.#safety = new Safety(options);
    this.#substitutes = substitutes;
    this.#cluster = new Cluster(program, options, (event) => this.#observe(event));
    for (const step of steps) if (!this.#safety.violation) this.#take(step);
    this.violation = this.#safety.verdict();
  }

  /** Whether a majority of the servers is up at the end. */
  get hasMajority(): boolean {
    return 2 * this.#cluster.servers.filter(({ isUp }) => isUp).length > this.options.servers;
  }

  /** Returns the same run in plain moves. A message that no step delivers is dropped at once. */
  toRun(): Run {
    const lastDeliveries = new Map<number, Move>();
    for (const { move } of this.#moves)
      if (move.do === 'deliver') lastDeliveries.set(move.message, move);
    const moves: Move[] = [];
    let message = 0;
    for (const { move, sent } of this.#moves) {
      if (move.do !== 'deliver') moves.push(move);
      else moves.push({ ...move, keep: lastDeliveries.get(move.message) !== move });
      for (; message < sent; message++)
        if (!this.#delivered.has(message)) moves.push({ do: 'drop', message });
    }
    return { options: this.options, moves };
  }

  #take(step: Step): void {
    this.#step = step.id;
    this.#events = [];
    const move = this.#moveOf(step);
    if (!move || !this.#apply(move)) return;
    const events = this.#events;
    const [first] = events;
    if (!first || first.type === 'lose') return;
    const origin = first.type === 'receive' ? this.#origins[first.message.id] : undefined;
    if (origin) this.#delivered.add(origin.message.id);
    const ticks = move.do === 'fire' ? this.#tick(move, step.ticks ?? 1) : undefined;
    this.steps.push({ id: step.id, move, origin, ticks, node: first.node, events });
  }

  /** Continues to fire a timer that has fired once. */
  #tick(move: Move & { do: 'fire' }, ticks: NonNullable<Step['ticks']>): Step['ticks'] {
    const { timers } = this.#cluster.host(move.node);
    const countMax = ticks === 'until effect' ? TICKS_MAX : ticks;
    for (let count = 1, seen = 0; ; count++) {
      if (this.#events.slice(seen).some(isEffect)) return 'until effect';
      seen = this.#events.length;
      const atMs = timers.get(move.name);
      if (count === countMax || atMs === undefined) return count;
      this.#apply({ ...move, atMs });
    }
  }

  #apply(move: Move): boolean {
    this.cost++;
    const isPossible = this.#cluster.apply(move);
    if (isPossible && move.do !== 'drop') this.#moves.push({ move, sent: this.#origins.length });
    return isPossible;
  }

  #moveOf({ move, origin }: Step): Move | undefined {
    if (move.do !== 'deliver' || !origin) return move;
    const sent = this.#links.get(linkOf(origin.message)) ?? [];
    const found =
      sent.findLast(({ step, ordinal }) => step === origin.step && ordinal === origin.ordinal) ??
      this.#substitute(sent, origin.message);
    return found && { ...move, message: found.message.id, keep: true };
  }

  #substitute(sent: readonly Origin[], wanted: Message): Origin | undefined {
    if (!this.#substitutes) return undefined;
    const shape = shapeOf(wanted);
    const latest = sent.slice(-4).findLast(({ message }) => shapeOf(message) === shape);
    return latest && !this.#delivered.has(latest.message.id) ? latest : undefined;
  }

  #observe(event: ClusterEvent): void {
    this.#safety.observe(event);
    if (event.type !== 'timer' && event.type !== 'log') this.#events.push(event);
    if (event.type === 'leads') this.leaders++;
    if (event.type === 'send') this.#sent(event.message);
    this.cost += costOf(event);
  }

  #sent(message: Message): void {
    const sent = this.#links.get(linkOf(message)) ?? [];
    const last = sent.at(-1);
    const ordinal = last?.step === this.#step ? last.ordinal + 1 : 0;
    const origin = { step: this.#step, ordinal, message };
    sent.push(origin);
    this.#links.set(linkOf(message), sent);
    this.#origins[message.id] = origin;
  }
}

const linkOf = ({ from, to }: Message): number => from * 1000 + to;

/** The start of a message without its numbers, which usually identifies its type. */
const shapeOf = ({ json }: Message): string => json.slice(0, 48).replace(/\d+/g, '').slice(0, 24);

function costOf(event: ClusterEvent): number {
  if (event.type === 'send') return event.message.json.length / CHARACTERS_PER_MOVE;
  if (event.type === 'save') return event.json.length / CHARACTERS_PER_MOVE;
  if (event.type === 'call') return CALL_COST;
  if (event.type === 'error') return event.text.startsWith('The loop') ? LOOP_COST : ERROR_COST;
  return event.type === 'log' ? 1 : 0;
}
