// One client. The built-in client sends a request only when a move tells it to. The reader's client
// decides for itself, and talks to server 1.

import { ProgramError } from '../../../tools/runner/harness.ts';
import type { Call, Client, ClientNode, Result } from '../solutions/api.ts';
import type { Message } from './events.ts';
import { Host, type Surroundings } from './host.ts';

export class ClientHost extends Host {
  /** The call in progress. */
  call: Call | undefined;
  /** The sequence number of the latest call. */
  seq = 0;
  #client: Client | undefined;

  constructor(cluster: Surroundings, id: number) {
    super(cluster, id);
    this.isUp = true;
    if (!cluster.options.usesReaderClient) return;
    this.run(() => {
      this.#client = cluster.program.restart('client')(this.#node()) as Client;
    });
  }

  begin(call: Call): void {
    this.call = call;
    this.seq++;
    this.emit({ type: 'call', call });
    if (this.cluster.options.usesReaderClient)
      this.run(() => this.#clientWith('onCall').onCall({ ...call }));
  }

  request(to: number, seq = this.seq, call = this.call): void {
    this.cluster.send(this.id, to, 'request', JSON.stringify({ client: this.id, seq, call }));
  }

  receive({ kind, json }: Message): void {
    if (kind !== 'response') return;
    const { seq, result } = JSON.parse(json) as { seq: number; result: Result };
    if (this.cluster.options.usesReaderClient)
      this.run(() => this.#clientWith('onResponse').onResponse(seq, result));
    else if (this.call && seq === this.seq) this.#finish(result);
  }

  protected onTimer(name: string): void {
    this.run(() => this.#clientWith('onTimer').onTimer(name));
  }

  #clientWith(handler: keyof Client): Required<Client> {
    if (typeof this.#client?.[handler] === 'function') return this.#client as Required<Client>;
    throw new ProgramError(`The object that client returns needs a function ${handler}.`);
  }

  #finish(result: Result): void {
    const call = this.call ?? this.reject('node.finish was called, but no call is in progress.');
    this.call = undefined;
    if (call.kind === 'put') this.emit({ type: 'return', call, result: undefined });
    else this.emit({ type: 'return', call, result: result ?? null });
  }

  #node(): ClientNode {
    return {
      ...this.timerMethods(),
      id: this.id,
      request: (seq, call) => {
        if (!Number.isInteger(seq) || typeof call?.kind !== 'string')
          this.reject('node.request takes a sequence number and the call.');
        this.request(1, seq, call);
      },
      finish: (result) => this.#finish(result),
    };
  }
}
