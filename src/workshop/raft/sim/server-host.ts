// One server: the reader's `start` function, the `node` that it receives, and its saved state.

import { ProgramError } from '../../../tools/runner/harness.ts';
import type { Node, Request, Server } from '../solutions/api.ts';
import { isClient, type Message } from './events.ts';
import { Host } from './host.ts';

export class ServerHost extends Host {
  /** The saved state as JSON, which survives crashes. */
  saved: string | undefined;
  /** Counts down to the save before which the server crashes. Zero means never. */
  savesUntilCrash = 0;
  /** The argument and the result of the latest call of `start`. */
  node: Node | undefined;
  handlers: Server | undefined;

  start(): void {
    this.isUp = true;
    this.emit({ type: 'start', json: this.saved });
    this.node = this.#node();
    this.handlers = undefined;
    this.run(() => {
      this.handlers = this.cluster.program.restart()(this.node) as Server | undefined;
      if (this.handlers instanceof Promise) return this.handlers;
      if (this.handlers instanceof Object) return undefined;
      throw new ProgramError('start must return an object with handlers, such as onRequest.');
    });
  }

  crash(unsaved?: string): void {
    this.emit({ type: 'crash', ...(unsaved !== undefined && { unsaved }) });
    this.isUp = false;
    this.timers.clear();
  }

  receive({ kind, from, json }: Message): void {
    const message = JSON.parse(json);
    if (kind === 'request') this.run(() => this.#serverWith('onRequest').onRequest(message));
    else this.run(() => this.#serverWith('onMessage').onMessage(from, message));
  }

  protected onTimer(name: string): void {
    this.run(() => this.#serverWith('onTimer').onTimer(name));
  }

  #serverWith(handler: keyof Server): Required<Server> {
    if (typeof this.handlers?.[handler] === 'function') return this.handlers as Required<Server>;
    throw new ProgramError(`The object that start returns needs a function ${handler}.`);
  }

  #node(): Node {
    const ids = Array.from({ length: this.cluster.options.servers }, (_, index) => index + 1);
    return {
      ...this.timerMethods(),
      id: this.id,
      peers: ids.filter((id) => id !== this.id),
      saved: this.saved === undefined ? undefined : JSON.parse(this.saved),
      send: (to, message) => {
        if (!ids.includes(to))
          this.reject(`node.send needs a server ID, not ${JSON.stringify(to)}.`);
        this.#send(to, 'peer', this.#jsonOf(message, 'node.send'));
      },
      save: (state) => this.#save(this.#jsonOf(state, 'node.save')),
      reply: (request, result) => this.#respond(request, 'response', result),
      refuse: (request) => this.#respond(request, 'refusal'),
      leads: (term) => {
        if (!Number.isInteger(term)) this.reject('node.leads takes the term, which is an integer.');
        this.emit({ type: 'leads', term });
      },
      applied: (index, request) => {
        if (!Number.isInteger(index)) this.reject('node.applied takes the log index first.');
        this.emit({ type: 'applied', index, request: request ? { ...request } : undefined });
      },
    };
  }

  #save(json: string): void {
    if (!this.isUp) return;
    if (--this.savesUntilCrash === 0) {
      this.crash(json);
      return;
    }
    this.saved = json;
    this.emit({ type: 'save', json });
  }

  #respond(request: Request, kind: Message['kind'], result?: unknown): void {
    if (!isClient(request?.client) || !Number.isInteger(request.seq))
      this.reject('To respond, pass the request that onRequest received, or a copy of it.');
    if (typeof (result as Promise<unknown> | undefined)?.then === 'function')
      this.reject('node.reply received a promise. Handlers are synchronous, so remove async.');
    this.#send(request.client, kind, JSON.stringify({ seq: request.seq, result }));
  }

  #send(to: number, kind: Message['kind'], json: string): void {
    if (this.isUp) this.cluster.send(this.id, to, kind, json);
  }

  #jsonOf(value: unknown, method: string): string {
    return (
      JSON.stringify(value) ?? this.reject(`${method} needs a JSON value, not ${typeof value}.`)
    );
  }
}
