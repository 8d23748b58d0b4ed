// A small database for figures that tell a few things of it and leave the rest out: one coordinator,
// three storage servers, one copy of each range. Ranges are cut and moved by hand alone.
//
//     const small = new SmallWorld({ seed: 1, hear: (event, node) => ... });
//     small.layOut(['', 'm']);                                    a range on S1, one on S2
//     small.ask(FIRST_CLIENT, { run: 'get', key: 'crab' });       until it is answered
//     small.move('crab', 12);                                     until that server serves it

import {
  type AdminCall,
  type CoordinatorView,
  type DatabaseSetup,
  databaseWorld,
  FIRST_CLIENT,
  FIRST_STORAGE,
  type ProgramCall,
  TICKS_PER_MS,
  text,
  type World,
  type WorldEvent,
} from '../../../../engine/index.ts';
import { type KeyRange, rangeAt } from './key-line.ts';

export const STORAGE: readonly number[] = [0, 1, 2].map((index) => FIRST_STORAGE + index);
const COORDINATOR = 1;
/** Nothing takes so long here. */
const PATIENCE_TICKS = 5_000 * TICKS_PER_MS;
/** Old versions stay for as long as anybody looks at the figure. */
const WINDOW_TICKS = 3_600_000 * TICKS_PER_MS;
const SILENT_TICKS = 400 * TICKS_PER_MS;

export interface SmallSetup extends Pick<DatabaseSetup, 'server' | 'clients'> {
  readonly seed: number;
  readonly hear: (event: WorldEvent, node: number) => void;
}

/** What clients ask for by themselves, whatever else goes on. */
export interface Load {
  readonly everyTicks: number;
  readonly next: () => { readonly client: number; readonly call: ProgramCall };
}

export class SmallWorld {
  readonly world: World;
  /** A client of its own, so that the others learn nothing of what it looks up. */
  readonly #operator: number;
  /** Who is to be answered; 0: nobody. */
  #asking = 0;
  #load: Load | undefined;
  #loadAtTicks = 0;

  constructor({ seed, clients = 1, server, hear }: SmallSetup) {
    this.#operator = FIRST_CLIENT + clients;
    let speaker = 0;
    this.world = databaseWorld({
      seed,
      clients: clients + 1,
      coordinators: 1,
      storage: STORAGE.length,
      coordinator: {
        copies: 1,
        balances: false,
        windowTicks: WINDOW_TICKS,
        // They then speak several times a second, also when there is nothing to follow.
        silentTicks: SILENT_TICKS,
      },
      server: { windowTicks: WINDOW_TICKS, ...server },
      trace: (event) => {
        const isAnswer = event.type === 'transaction.end' || event.type === 'database.change';
        if (isAnswer && speaker === this.#asking) this.#asking = 0;
        hear(event, speaker);
      },
      stamp: (node) => {
        speaker = node;
      },
    });
    this.#until(() => this.ranges.length > 0 && this.#state?.servers.size === STORAGE.length);
  }

  /** The map, as the coordinator has it. */
  get ranges(): readonly KeyRange[] {
    const { map, servers } = this.#state ?? {};
    return (map?.ranges ?? []).map(({ start, end, copies }) => ({
      start: text(start),
      end: end && text(end),
      copies: copies.map(({ server, serves }) => ({
        node: servers?.get(server)?.node ?? 0,
        serves,
      })),
    }));
  }

  /** Who serves a key. */
  holderOf(key: string): number {
    return rangeAt(this.ranges, key)?.copies.find(({ serves }) => serves)?.node ?? 0;
  }

  /** Cuts the line of keys at these, and gives each storage server one range, in turn. */
  layOut(starts: readonly string[]): void {
    for (const at of starts) if (at !== '') this.split(at);
    starts.forEach((start, index) => {
      this.move(start, STORAGE[index % STORAGE.length] as number);
    });
  }

  /** Has a client do something, and lets time go by until it is done. */
  ask(client: number, command: ProgramCall | AdminCall): void {
    this.#asking = client;
    this.world.act({ do: 'command', node: client, command });
    this.#until(() => this.#asking === 0);
  }

  /** Splits a range in two, before `key`. */
  split(key: string): void {
    this.ask(this.#operator, { admin: 'split', at: key });
  }

  /** The range that holds `key` goes to another server. */
  move(key: string, to: number): void {
    const from = this.holderOf(key);
    if (from === to) return;
    this.ask(this.#operator, { admin: 'move', key, from, to });
    this.#until(() => this.holderOf(key) === to);
  }

  get #state() {
    return (this.world.node(COORDINATOR).program as CoordinatorView).machine?.state;
  }

  /** From now on. */
  set load(load: Load | undefined) {
    this.#load = load;
    this.#loadAtTicks = this.world.nowTicks;
  }

  run(ticks: number): void {
    this.#until(() => false, ticks);
  }

  #until(isDone: () => boolean, ticks = PATIENCE_TICKS): void {
    const { world } = this;
    const endTicks = world.nowTicks + ticks;
    while (!isDone() && world.nowTicks < endTicks) {
      const untilTicks = this.#load ? Math.min(endTicks, this.#loadAtTicks) : endTicks;
      if (world.nextTicks <= untilTicks) world.step();
      else world.run(untilTicks - world.nowTicks);
      if (this.#load && world.nowTicks >= this.#loadAtTicks) this.#askNext(this.#load);
    }
  }

  #askNext({ everyTicks, next }: Load): void {
    const { client, call } = next();
    this.world.act({ do: 'command', node: client, command: call });
    this.#loadAtTicks += everyTicks;
  }
}
