// The world of the two-phase commit figures: two participants with accounts, two coordinators, and
// one client per coordinator, which is not drawn.
//
// Latencies are fixed, so that the messages to both participants travel together.

import {
  coordinatorsOf,
  FIRST_CLIENT,
  participantsOf,
  type TwoPhaseSetup,
  twoPhaseWorld,
  type World,
  type WorldAction,
  type WorldEvent,
} from '../../../../kit/engine.ts';
import type { Context } from '../../../../kit/play/scenario.ts';
import { ms } from '../../../../kit/text/time.ts';
import type { Timed } from '../../../../systems/raft/actions.ts';

/** The simulator actions that the figure accepts. */
export const VERBS = ['run', 'crash', 'restart', 'drop', 'delay'] as const;

export type TwoPhaseAction = (
  | Extract<WorldAction, { do: Exclude<(typeof VERBS)[number], 'run'> }>
  | { readonly do: 'run'; readonly ticks: number }
  | Payment
) &
  Timed;

/** A `flight` event marks a moment between two others, at which a step or a fault can occur. */
export type FigureEvent = WorldEvent | { readonly type: 'flight' };

/** A transfer from Ann to Bob. */
export interface Payment {
  readonly do: 'pay';
  readonly coordinator: number;
  /** Crashes the coordinator while the votes are in flight. */
  readonly crashes?: boolean;
  readonly amount: number;
}

export const SETUP: TwoPhaseSetup = { participants: 2, coordinators: 2, clients: 2, accounts: 1 };
export const [ANN, BOB] = [101, 201];
export const PARTICIPANTS = participantsOf(SETUP);
export const COORDINATORS = coordinatorsOf(SETUP);

const MESSAGE_TICKS = ms(30);
const SYNC_TICKS = ms(15);
const FLIGHT_EVENT_TICKS = ms(5);
/** The time of the request, a prepare, a sync, and half of a vote's flight. */
const MIDWAY_TICKS = 2.5 * MESSAGE_TICKS + SYNC_TICKS;

export const isBetweenServers = ({ from, to }: { from: number; to: number }): boolean =>
  from < FIRST_CLIENT && to < FIRST_CLIENT;

/** Returns the client that sends its requests to this coordinator. */
function clientOf(coordinator: number): number {
  return FIRST_CLIENT + COORDINATORS.indexOf(coordinator);
}

export class TwoPhaseWorld {
  readonly #simulator: World;
  readonly #context: Context<FigureEvent>;
  /** The number of events after which a shortened action stops. */
  #eventsLeft = 0;

  constructor(context: Context<FigureEvent>) {
    this.#context = context;
    this.#simulator = twoPhaseWorld({
      ...SETUP,
      network: { latency: [[1, MESSAGE_TICKS, MESSAGE_TICKS]] },
      disk: { latency: [[1, SYNC_TICKS, SYNC_TICKS]] },
      seed: context.seed,
      stamp: context.stamp,
      trace: (event) => this.#trace(event),
    });
  }

  apply({ forTicks = 0, events, ...action }: TwoPhaseAction): void {
    this.#eventsLeft = events ?? Number.MAX_SAFE_INTEGER;
    if (action.do === 'run') this.#run(action.ticks);
    else if (action.do === 'pay') this.#pay(action);
    else this.#act(action as WorldAction);
    this.#run(forTicks);
  }

  #pay({ coordinator, crashes, amount }: Payment): void {
    const command = { from: ANN, to: BOB, amount };
    this.#act({ do: 'command', node: clientOf(coordinator), command });
    if (!crashes) return;
    this.#run(MIDWAY_TICKS);
    this.#act({ do: 'crash', node: coordinator });
  }

  #act(action: WorldAction): void {
    if (this.#eventsLeft <= 0) return;
    if (action.do !== 'crash') return void this.#simulator.act(action);
    // A crash tears the record that is being synced. Earlier records that need no sync survive, so
    // that a restarted coordinator does not repeat the decision of a finished transfer.
    const { syncsPending } = this.#simulator.node(action.node).disk;
    this.#simulator.act({ ...action, survive: syncsPending > 0 ? 'torn' : 'everything' });
  }

  #run(ticks: number): void {
    const simulator = this.#simulator;
    const endTicks = simulator.nowTicks + ticks;
    while (simulator.nowTicks < endTicks && this.#eventsLeft > 0) {
      const eventsLeft = this.#eventsLeft;
      simulator.run(Math.min(FLIGHT_EVENT_TICKS, endTicks - simulator.nowTicks), eventsLeft);
      if (this.#eventsLeft < eventsLeft || !simulator.inFlight().some(isBetweenServers)) continue;
      this.#context.stamp(0, simulator.nowTicks);
      this.#trace({ type: 'flight' });
    }
  }

  #trace(event: FigureEvent): void {
    this.#eventsLeft--;
    this.#context.trace(event);
  }
}
