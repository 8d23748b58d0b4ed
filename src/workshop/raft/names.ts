// Editor completions for the `node` that the reader's program receives (solutions/api.ts).

import type { KnownName } from '../../tools/runner/known-names.ts';

/** Each member's signature and description. */
type Members = Readonly<Record<string, string>>;

const TIMERS: Members = {
  'timer(name: string, ms: number): void':
    'Calls onTimer(name) once after the delay. Replaces a timer with the same name.',
  'cancel(name: string): void': 'Cancels the timer with this name, if it is set.',
  'random(low: number, high: number): number':
    'Returns a random integer from low to high, inclusive.',
};

const SERVER: Members = {
  'id: number': 'The ID of this node. Servers are numbered from 1.',
  'peers: number[]': 'The IDs of the other servers.',
  'send(to: number, message: Message): void':
    'Sends a JSON value to another server. The message may be lost, delayed or duplicated.',
  'reply(request: Request, result?: Result): void': 'Sends the result of a request to its client.',
  'refuse(request: Request): void': 'Tells the client to try another server.',
  'save(state: Saved): void':
    'Atomically replaces the saved JSON value. It is durable when the call returns.',
  'saved: Saved | undefined': 'The last value that was saved before this start, or undefined.',
  'leads(term: number): void': 'Tells the judge that this server has won the election for a term.',
  'applied(index: number, request?: Request): void':
    'Tells the judge that this server has applied a log entry. Omit the request for a no-op entry.',
};

const CLIENT: Members = {
  'request(seq: number, call: Call): void': 'Clients only. Sends a request to the server.',
  'finish(result?: Result): void':
    'Clients only. Ends the current call and returns its result to the application.',
};

// Servers and clients both name their argument `node`, and completion can't tell the two apart, so
// it offers the members of both.
export const NODE_NAMES: readonly KnownName[] = Object.entries({
  ...SERVER,
  ...TIMERS,
  ...CLIENT,
}).map(([signature, message]) => ({
  of: 'Node',
  name: signature.replace(/\W.*/, ''),
  signature,
  message,
}));
