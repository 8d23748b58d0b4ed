// A key-value store on a primary and its backups. The primary puts requests in order in a log, and
// responds to each one only when a majority of the servers has it.

import type { Call, Node, Request, Result, Server } from './api.ts';

const PRIMARY = 1;
const HEARTBEAT_MS = 50;

interface AppendEntries {
  type: 'AppendEntries';
  /** The index of the entry just before `entries`. */
  prevLogIndex: number;
  entries: Request[];
}

interface AppendEntriesResponse {
  type: 'AppendEntriesResponse';
  /** The sender has every entry up to this index. */
  index: number;
}

type Message = AppendEntries | AppendEntriesResponse;

export function start(node: Node<Message>): Server<Message> {
  return new KeyValueServer(node);
}

class KeyValueServer implements Server<Message> {
  node: Node<Message>;
  store = new Store();
  /** Indexes start at 1, so the entry with index i is log[i - 1]. */
  log: Request[] = [];
  /** The entries up to this index have been applied to the store. */
  commitIndex = 0;
  /** For each backup, the last index that it has acknowledged. */
  matchIndex = new Map<number, number>();

  constructor(node: Node<Message>) {
    this.node = node;
    if (node.id === PRIMARY) this.broadcast();
  }

  onRequest(request: Request): void {
    if (this.node.id !== PRIMARY) {
      // Clients contact a backup only after the primary is gone for good.
      this.node.reply(request, this.store.apply(request));
      return;
    }
    this.log.push(request);
    this.broadcast();
  }

  onMessage(from: number, message: Message): void {
    if (message.type === 'AppendEntries') this.onAppendEntries(from, message);
    else this.onAppendEntriesResponse(from, message);
  }

  onTimer(): void {
    this.broadcast();
  }

  majority(): number {
    return Math.floor((this.node.peers.length + 1) / 2) + 1;
  }

  /** Returns the highest value that a majority has reached, counting this server's own. */
  reachedByMajority(own: number, others: Map<number, number>): number {
    const values = [own, ...this.node.peers.map((peer) => others.get(peer) ?? 0)];
    return values.sort((a, b) => b - a)[this.majority() - 1] ?? 0;
  }

  /** Also runs on a timer, which resends the entries of lost messages. */
  broadcast(): void {
    for (const peer of this.node.peers) this.sendAppendEntries(peer);
    this.node.timer('heartbeat', HEARTBEAT_MS);
  }

  sendAppendEntries(peer: number): void {
    const prevLogIndex = this.matchIndex.get(peer) ?? 0;
    this.node.send(peer, {
      type: 'AppendEntries',
      prevLogIndex,
      entries: this.log.slice(prevLogIndex),
    });
  }

  onAppendEntries(from: number, message: AppendEntries): void {
    const { prevLogIndex, entries } = message;
    // A duplicate or late message repeats entries that the log already has.
    this.log.push(...entries.slice(this.log.length - prevLogIndex));
    const index = prevLogIndex + entries.length;
    this.commitUpTo(index);
    this.node.send(from, { type: 'AppendEntriesResponse', index });
  }

  onAppendEntriesResponse(from: number, message: AppendEntriesResponse): void {
    // Responses can arrive out of order, so matchIndex must never decrease.
    if (message.index <= (this.matchIndex.get(from) ?? 0)) return;
    this.matchIndex.set(from, message.index);
    this.advanceCommitIndex();
  }

  advanceCommitIndex(): void {
    const index = this.reachedByMajority(this.log.length, this.matchIndex);
    this.commitUpTo(index);
  }

  commitUpTo(index: number): void {
    for (const request of this.log.slice(this.commitIndex, index)) {
      this.commitIndex++;
      const result = this.store.apply(request);
      if (this.node.id === PRIMARY) this.node.reply(request, result);
    }
  }
}

/** The state machine: the same calls in the same order always produce the same results. */
class Store {
  values = new Map<string, string>();
  /** Each client's latest call. A client makes one call at a time, so one result is enough. */
  sessions = new Map<number, { seq: number; result: Result }>();

  /** Executes a request unless it is a duplicate. */
  apply({ client, seq, call }: Request): Result {
    const latest = this.sessions.get(client);
    if (latest && seq === latest.seq) return latest.result;
    // The client has finished this call already, so it will ignore the response.
    if (latest && seq < latest.seq) return undefined;
    const result = this.execute(call);
    this.sessions.set(client, { seq, result });
    return result;
  }

  execute(call: Call): Result {
    const current = this.values.get(call.key) ?? null;
    if (call.kind === 'get') return current;
    if (call.kind === 'compareAndSet' && current !== call.expected) return false;
    this.values.set(call.key, call.value);
    return call.kind === 'compareAndSet' ? true : undefined;
  }
}
