// Runs a simulated node behind the same gate as a real server.
//
// TCP ties each message to the handshake of its connection. The simulator has only datagrams, so
// every process draws a random session number, and a message is delivered only between the two
// sessions that exchanged hellos.

import { text, utf8 } from '../../base/bytes.ts';
import { crc32 } from '../../base/crc32.ts';
import { layout, u8, u32, viewOf } from '../../base/layout.ts';
import type { Random } from '../../base/random.ts';
import {
  type NodeEffects,
  type NodeEnvironment,
  type NodeId,
  type NodeInput,
  type Outgoing,
  type RunningProgram,
  TICKS_PER_MS,
} from '../../env/program.ts';
import type { CoordinatorView } from '../coordinator/coordinator.ts';
import { clientGate, emptyIdentity, Gate, type GateRefusal, type GateState } from './gate.ts';
import { IdentityFiles } from './identity-files.ts';
import { entriesOf, type Hello, type Identity, ownEntry } from './roster.ts';
import { RosterKeeper } from './roster-keeper.ts';

export interface GatedOptions {
  readonly founders: readonly NodeId[];
  /** A client keeps no identity on its disk. */
  readonly role: 'coordinator' | 'storage' | 'client';
}

export interface GatedProgram<Inner> extends RunningProgram {
  /** The wrapped program. It receives no input until the node is running. */
  readonly inner: Inner;
  readonly state: GateState;
  readonly refusal: GateRefusal | undefined;
  readonly identity: Identity;
}

const Header = layout('gated message', {
  kind: u8('data, hello request, hello response or reset'),
  sender: u32('the session of the sender'),
  check: u32('data: the session of the receiver; hello: CRC32 of the body'),
});
const DATA = 0;
const REQUEST = 1;
const RESPONSE = 2;
/** A hello request that also reports a dropped message. */
const RESET = 3;

/** The duration of a round of hellos, and the minimum interval between requests to one peer. */
const ROUND_TICKS = 100 * TICKS_PER_MS;
/** Messages kept for a peer until its handshake completes; older ones are dropped. */
const BACKLOG_MAX = 8;

/** Wraps a program. Either all nodes of a simulation are wrapped, or none. */
export function gated<Inner extends RunningProgram>(
  program: (environment: NodeEnvironment) => Inner,
  options: GatedOptions,
): (environment: NodeEnvironment) => GatedProgram<Inner> {
  return (environment) => new GatedNode(program(environment), environment, options);
}

/** The wrapped program's message; undefined for a handshake. */
export function payloadOf(bytes: Uint8Array): Uint8Array | undefined {
  return bytes[Header.at.kind] === DATA ? bytes.subarray(Header.size) : undefined;
}

class GatedNode<Inner extends RunningProgram> implements GatedProgram<Inner> {
  readonly inner: Inner;
  readonly #id: NodeId;
  readonly #founders: readonly NodeId[];
  readonly #random: Random;
  readonly #files: IdentityFiles<Identity>;
  readonly #gate: Gate;
  readonly #program: RunningProgram;
  readonly #session: number;
  /** The session of each running peer that the gate has accepted. */
  readonly #sessions = new Map<NodeId, number>();
  readonly #requestedAtTicks = new Map<NodeId, number>();
  readonly #backlog = new Map<NodeId, Uint8Array[]>();
  /** Held until the node is running. */
  readonly #inputs: NodeInput[] = [];
  /** Held until the identity is durable. */
  readonly #outbox: Outgoing[] = [];
  #isStored = true;
  #nowTicks = 0;
  #startTicks: number | undefined;
  #wakeAtTicks: number | undefined;

  constructor(inner: Inner, { id, files, random }: NodeEnvironment, options: GatedOptions) {
    const { founders, role } = options;
    this.inner = inner;
    this.#id = id;
    this.#founders = founders;
    this.#random = random;
    this.#session = random.u32();
    // As over TCP, a node's messages to itself need no handshake.
    this.#sessions.set(id, this.#session);
    this.#files = new IdentityFiles(files);
    if (role === 'client') this.#gate = clientGate();
    else {
      const stored = this.#files.load();
      const identity = stored ?? emptyIdentity(id, random);
      this.#isStored = stored !== undefined;
      this.#gate = new Gate({ identity, founders, save: (next) => this.#files.save(next) });
    }
    const coordinator = inner as RunningProgram as CoordinatorView;
    this.#program = role === 'coordinator' ? new RosterKeeper(this.#gate, coordinator) : inner;
  }

  get identity(): Identity {
    return this.#gate.identity;
  }

  get state(): GateState {
    return this.#gate.state;
  }

  get refusal(): GateRefusal | undefined {
    return this.#gate.refusal;
  }

  step(nowTicks: number, input: NodeInput): NodeEffects {
    if (this.refusal !== undefined) return { send: [], wakeAtTicks: undefined };
    this.#nowTicks = nowTicks;
    const { identity } = this.#gate;
    this.#isStored ||= this.#files.save(identity);
    if (input.type === 'message') this.#receive(input.from, input.bytes);
    else if (this.state === 'running' || input.type !== 'wake') this.#inputs.push(input);
    const isListed = ownEntry(identity) === undefined && ownEntry(this.identity) !== undefined;
    if (this.state === 'waiting' && (isListed || nowTicks >= (this.#wakeAtTicks ?? nowTicks)))
      this.#nextRound();
    while (this.state === 'running' && this.#inputs.length > 0)
      this.#stepInner(this.#inputs.shift() as NodeInput);
    if (this.state === 'running' && identity.node !== undefined && this.identity !== identity)
      this.#broadcast();
    const isDurable = this.#isStored && this.#files.settle();
    return { send: isDurable ? this.#outbox.splice(0) : [], wakeAtTicks: this.#wakeAtTicks };
  }

  #nextRound(): void {
    this.#startTicks ??= this.#nowTicks;
    const waitedMs = (this.#nowTicks - this.#startTicks) / TICKS_PER_MS;
    this.#gate.decide(this.#coordinators, this.#random, waitedMs);
    this.#wakeAtTicks = this.#nowTicks + ROUND_TICKS;
    if (this.state === 'waiting') this.#broadcast();
  }

  /** No simulated cluster replaces a voter, so this includes every server that has been one. */
  get #coordinators(): NodeId[] {
    const voters = entriesOf(this.identity.roster?.members ?? {}).filter(
      ([, { hasVoted }]) => hasVoted,
    );
    return [...new Set([...this.#founders, ...voters.map(([node]) => node)])];
  }

  /** As over TCP, a waiting node greets every member, and a running node every connected peer. */
  #broadcast(): void {
    const members = entriesOf(this.identity.members).map(([node]) => node);
    const peers = this.state === 'waiting' ? members : this.#sessions.keys();
    for (const peer of new Set([...this.#coordinators, ...peers]))
      if (peer !== this.#id) this.#sendHello(peer, REQUEST);
  }

  #stepInner(input: NodeInput): void {
    const { send, wakeAtTicks } = this.#program.step(this.#nowTicks, input);
    this.#wakeAtTicks = wakeAtTicks;
    for (const { to, bytes, isUrgent } of send) this.#sendData(to, bytes, isUrgent);
  }

  #receive(from: NodeId, bytes: Uint8Array): void {
    if (bytes.length < Header.size) return;
    const { kind, sender, check } = Header.read(viewOf(bytes), 0);
    const body = bytes.subarray(Header.size);
    if (kind === DATA) {
      if (check !== this.#session || sender !== this.#sessions.get(from))
        this.#connect(from, this.state === 'running' ? RESET : REQUEST);
      else if (this.state === 'running') this.#inputs.push({ type: 'message', from, bytes: body });
      return;
    }
    if (check !== crc32(body)) return;
    const hello: Hello = JSON.parse(text(body));
    // A response from this node itself was sent by its previous process.
    const mismatch = this.#gate.receive(hello, kind === RESPONSE && from !== this.#id);
    if (kind !== RESPONSE) this.#sendHello(from, RESPONSE);
    if (mismatch !== undefined || !hello.isRunning || from === this.#id) return;
    this.#sessions.set(from, sender);
    if (kind === RESET && this.state === 'running')
      this.#inputs.push({ type: 'unreachable', node: from });
    for (const message of this.#backlog.get(from)?.splice(0) ?? []) this.#sendData(from, message);
  }

  #sendData(to: NodeId, bytes: Uint8Array, isUrgent?: boolean): void {
    const session = this.#sessions.get(to);
    if (session !== undefined) this.#send(to, DATA, session, bytes, isUrgent);
    else {
      this.#backlog.set(to, [...(this.#backlog.get(to) ?? []), bytes].slice(-BACKLOG_MAX));
      this.#connect(to, REQUEST);
    }
  }

  #connect(peer: NodeId, kind: number): void {
    if (this.#nowTicks < (this.#requestedAtTicks.get(peer) ?? -Infinity) + ROUND_TICKS) return;
    this.#requestedAtTicks.set(peer, this.#nowTicks);
    this.#sendHello(peer, kind);
  }

  #sendHello(to: NodeId, kind: number): void {
    const body = utf8(JSON.stringify(this.#gate.hello));
    this.#send(to, kind, crc32(body), body);
  }

  #send(to: NodeId, kind: number, check: number, body: Uint8Array, isUrgent?: boolean): void {
    const bytes = new Uint8Array(Header.size + body.length);
    Header.write(viewOf(bytes), 0, { kind, sender: this.#session, check });
    bytes.set(body, Header.size);
    this.#outbox.push({ to, bytes, isUrgent });
  }
}
