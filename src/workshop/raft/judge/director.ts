// The vocabulary of directed schedules, which reach the states that random faults rarely do:
//
//     director.elect(a, [b]);           // a's timers fire until it has won with the vote of b
//     director.ask(a, write);
//     director.deliver([a], [b]);       // b receives the entry
//     const late = director.hold();     // and its acknowledgment stays in flight
//
// 1. No timer fires and no message between servers arrives unless the director says so.
// 2. The director never reads a message. It goes by who sent it, and by `leads` and `applied`.
// 3. A schedule only proposes moves that a network and its clocks could make. If a program does not
//    do what the schedule expects, the run is less interesting, but never wrong.

import { FIRST_CLIENT, type Message } from '../sim/events.ts';
import type { Move } from '../sim/moves.ts';
import type { Call } from '../solutions/api.ts';
import type { TestRun } from './test-run.ts';
import { MANY, Workload } from './workload.ts';

/** Enough ticks of 10 ms for the longest election timeout. */
const FIRES_MAX = 100;
/** The timers that may delay a response are too short and too few to start an election. */
const FLUSH_MS_MAX = 30;
const FLUSH_FIRES_MAX = 3;
/** Ends a conversation that never goes quiet. */
const DELIVERIES_MAX = 150;
/** Keeps the search for a linearization fast. */
const CLIENTS_MAX = 10;
/** The time that passes for each timer that fires early. */
const HURRIED_MS = 5;

type Servers = readonly number[];

/** A point between two moves at which a variation of the schedule can act. */
export type Moment = { readonly node: number } & (
  | { readonly after: 'delivery'; readonly message: Message }
  | { readonly after: 'timeout' }
  | { readonly after: 'victory'; readonly voters: Servers }
);

export class Director {
  readonly run: TestRun;
  readonly workload: Workload;
  /** Without clients, calls are skipped. */
  hasClients = true;
  /** The clients before this one make no new calls. */
  firstClient = FIRST_CLIENT;
  /** They may take any action, and are not told of the moments that their own actions cause. */
  readonly observers: ((moment: Moment) => void)[] = [];
  /** Leaves delivered messages in flight, so that `release` can deliver them again. */
  retainsMessages = false;
  /** Delivers every message to a server twice. */
  duplicates = false;
  /** Holds a copy of every message that is delivered to a server. */
  keepsCopies = false;
  losesResponses = false;
  /** Fires timers before they are due. */
  hurries = false;
  /** These servers crash and restart whenever they save after sending from the same handler. */
  fragile: Servers = [];
  /** The messages that arrive only if they are released. */
  held: Message[] = [];
  /** The clients to whose current call a server has responded. */
  readonly answered = new Set<number>();
  /** The messages between servers that are neither delivered nor held, oldest first. */
  #fresh: Message[] = [];
  #toClients: Message[] = [];
  /** When each server last heard from the leader. */
  readonly #heardMs = new Map<number, number>();
  /** The servers that have sent nothing since they last received a message. */
  readonly #silent = new Set<number>();
  #isAnnouncing = false;

  constructor(run: TestRun) {
    this.run = run;
    this.workload = new Workload(run);
    const { scheduler } = run;
    scheduler.suspend();
    this.#fresh = [...scheduler.cluster.inFlight.values()];
    run.listeners.push((event) => {
      if (event.type === 'receive') this.#silent.add(event.node);
      if (event.type !== 'send' || event.message.kind === 'request') return;
      const { message } = event;
      this.#silent.delete(event.node);
      (message.kind === 'peer' ? this.#fresh : this.#toClients).push(message);
      if (message.kind === 'response') this.answered.add(message.to);
      if (this.fragile.includes(event.node)) scheduler.crashBeforeNextSave(event.node);
    });
  }

  /** Returns the servers other than these, in random order. */
  except(...servers: Servers): number[] {
    return this.run.shuffled(this.run.ids.filter((id) => !servers.includes(id)));
  }

  /** Returns the first of `others` that form a bare majority with one more server. */
  quorum(others: Servers): number[] {
    return others.slice(0, this.run.majority - 1);
  }

  /** Returns the servers in order of when they last heard from a leader, earliest first. */
  byStaleness(servers: Servers): number[] {
    return servers.toSorted((a, b) => (this.#heardMs.get(a) ?? 0) - (this.#heardMs.get(b) ?? 0));
  }

  // Messages

  /** Holds the chosen fresh messages, by default all of them, and returns them. */
  hold(isChosen = (_: Message): boolean => true): Message[] {
    const messages: Message[] = [];
    for (const message of this.#fresh.splice(0))
      (isChosen(message) ? messages : this.#fresh).push(message);
    this.held.push(...messages);
    return messages;
  }

  /** Delivers held messages. */
  release(messages: readonly Message[]): void {
    for (const message of messages) this.#deliver(message);
  }

  /** Delivers held messages, and holds and returns the messages that they cause. */
  provoke(messages: readonly Message[]): Message[] {
    const waiting = this.#fresh.splice(0);
    this.release(messages);
    const caused = this.hold();
    this.#fresh = waiting;
    return caused;
  }

  /** Delivers the fresh messages from one group to another, but not the responses to them. */
  deliver(from: Servers, to: Servers): void {
    const isChosen = (message: Message) => from.includes(message.from) && to.includes(message.to);
    const chosen = this.#fresh.filter(isChosen);
    this.#fresh = this.#fresh.filter((message) => !isChosen(message));
    this.release(chosen);
  }

  /** Delivers the fresh messages from `hub` to `others`, and then their responses. */
  roundTrip(hub: number, others: Servers): void {
    this.deliver([hub], others);
    this.#awaitResponses(others);
    this.deliver(others, [hub]);
  }

  /**
   * Delivers fresh messages between `hub` and `others` until none is left, or until `isDone`.
   * Responses go first, so that the hub acts on as little information as possible.
   */
  talk(hub: number, others: Servers, isDone = (): boolean => false): boolean {
    for (let count = 0; count < DELIVERIES_MAX && !isDone(); count++) {
      let index = this.#fresh.findIndex(({ from, to }) => to === hub && others.includes(from));
      if (index < 0)
        index = this.#fresh.findIndex(({ from, to }) => from === hub && others.includes(to));
      if (index >= 0) this.release(this.#fresh.splice(index, 1));
      else if (!this.#awaitResponses(others)) break;
    }
    return isDone();
  }

  // Servers

  /** Fires the server's timers in order until it sends a message to another server. */
  prompt(node: number): void {
    this.#fireUntilSend(node, FIRES_MAX, Number.POSITIVE_INFINITY);
    this.#announce({ after: 'timeout', node });
  }

  /** Does nothing if the rules forbid restarts. */
  restart(servers: Servers): void {
    if (!this.run.rules.restarts) return;
    for (const node of servers) this.run.scheduler.apply({ do: 'crash', node });
    for (const node of servers) this.#move(node, { do: 'start', node });
  }

  /**
   * Tries to make `node` win an election among `voters`, and stops as soon as it has won. The
   * `witnesses` receive its messages too, so they learn its term, but their responses are held.
   */
  elect(node: number, voters: Servers, witnesses: Servers = []): boolean {
    const { elections } = this.run;
    const { length } = elections;
    const hasWon = () => elections.length > length || this.run.isOver;
    for (let attempt = 0; attempt < 4 && !hasWon(); attempt++) {
      this.hold();
      if (attempt === 2) this.#timeOut(voters, node);
      this.prompt(node);
      // An election takes one round trip, or two with pre-vote.
      for (let round = 0; round < 2 && !hasWon(); round++) {
        this.deliver([node], [...voters, ...witnesses]);
        this.#awaitResponses(voters);
        for (const voter of voters) if (!hasWon()) this.deliver([voter], [node]);
      }
    }
    if (elections.length === length || this.run.leader !== node) return false;
    this.#announce({ after: 'victory', node, voters });
    return true;
  }

  /** Lets a leader exchange messages and a few heartbeats with `followers`, or until `isDone`. */
  replicate(leader: number, followers: Servers, isDone?: () => boolean): void {
    for (let beats = isDone ? 4 : 1; !this.talk(leader, followers, isDone) && beats > 0; beats--)
      this.prompt(leader);
  }

  /** Replicates until `isDone` holds and the followers have applied everything, at any pace. */
  catchUp(leader: number, followers: Servers, isDone = (): boolean => true): void {
    const lags = (id: number) => [...this.run.applied.values()].at(-1)?.has(id) === false;
    for (let beat = 0; beat < 3 * MANY && (!isDone() || followers.some(lags)); beat++)
      this.replicate(leader, followers);
  }

  // Clients

  /** An idle client sends a call to the server. Returns the client. */
  ask(node: number, call: Call): number | undefined {
    let client = this.firstClient;
    while (this.run.pending.has(client)) client++;
    if (!this.hasClients || client >= this.firstClient + CLIENTS_MAX) return undefined;
    this.run.scheduler.apply({ do: 'call', node: client, call });
    this.retry(client, node);
    return client;
  }

  /** A waiting client sends its call to the server. */
  retry(client: number, node: number): void {
    const { scheduler } = this.run;
    this.answered.delete(client);
    if (!scheduler.apply({ do: 'request', node: client, to: node })) return;
    const { inFlight, messageCount } = scheduler.cluster;
    this.#deliver(inFlight.get(messageCount - 1) as Message);
  }

  /** Replicates a call to `followers`, and stops as soon as the leader has responded. */
  commit(leader: number, followers: Servers, call = this.workload.write()): void {
    const client = this.ask(leader, call);
    if (client !== undefined) this.replicate(leader, followers, () => this.answered.has(client));
  }

  /**
   * Lets the voters time out, so that they no longer support a leader. The candidate hears them,
   * which tells it their terms.
   */
  #timeOut(voters: Servers, candidate: number): void {
    const followers = voters.filter((id) => id !== this.run.leader);
    for (const follower of followers) this.prompt(follower);
    this.deliver(followers, [candidate]);
    this.hold();
  }

  /** Lets servers that have not responded yet do so, in case they save or send on a short timer. */
  #awaitResponses(servers: Servers): boolean {
    const { length } = this.#fresh;
    for (const node of servers)
      if (this.#silent.delete(node)) this.#fireUntilSend(node, FLUSH_FIRES_MAX, FLUSH_MS_MAX);
    return this.#fresh.length > length;
  }

  #fireUntilSend(node: number, countMax: number, delayMsMax: number): void {
    const { cluster } = this.run.scheduler;
    const { timers, delays } = cluster.server(node);
    const { length } = this.#fresh;
    for (let count = 0; count < countMax && this.#fresh.length === length; count++) {
      let first: [name: string, dueMs: number] | undefined;
      for (const timer of timers)
        if ((delays.get(timer[0]) ?? 0) <= delayMsMax && (!first || timer[1] < first[1]))
          first = timer;
      if (first === undefined || this.run.isOver) return;
      const atMs = Math.max(cluster.nowMs + HURRIED_MS, this.hurries ? 0 : first[1]);
      this.#move(node, { do: 'fire', node, name: first[0], atMs });
    }
  }

  #deliver(message: Message): void {
    const { id, from, to } = message;
    const { nowMs } = this.run.scheduler;
    if (from === this.run.leader) this.#heardMs.set(to, nowMs);
    if (this.duplicates) this.#move(to, { do: 'deliver', message: id, keep: true });
    if (this.keepsCopies && !this.held.includes(message)) this.held.push(message);
    const keep = this.keepsCopies || this.retainsMessages;
    this.#move(to, { do: 'deliver', message: id, keep, atMs: nowMs + 1 });
    this.#announce({ after: 'delivery', node: to, message });
  }

  #announce(moment: Moment): void {
    if (this.#isAnnouncing || this.run.isOver) return;
    this.#isAnnouncing = true;
    for (const observe of this.observers) observe(moment);
    this.#isAnnouncing = false;
  }

  /** Makes a move at a server, and then passes the server's responses to the clients. */
  #move(node: number, move: Move): void {
    const { scheduler } = this.run;
    if (!scheduler.apply(move)) return;
    if (this.fragile.includes(node)) scheduler.apply({ do: 'start', node });
    if (this.#toClients.length === 0) return;
    for (const { id } of this.#toClients.splice(0))
      scheduler.apply({ do: this.losesResponses ? 'drop' : 'deliver', message: id });
  }
}
