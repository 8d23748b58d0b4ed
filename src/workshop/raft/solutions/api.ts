// The interface between your program and the simulated cluster.

export type Call =
  | { kind: 'get'; key: string }
  | { kind: 'put'; key: string; value: string }
  | { kind: 'compareAndSet'; key: string; expected: string | null; value: string };

/** A get returns the value or null, a compareAndSet returns whether it wrote, and a put nothing. */
export type Result = string | null | boolean | undefined;

/** A client numbers its calls 1, 2, 3 and so on, and a retry repeats the number. */
export interface Request {
  client: number;
  seq: number;
  call: Call;
}

export interface Timers {
  /** Calls `onTimer(name)` once after `ms` milliseconds. Replaces a timer with the same name. */
  timer(name: string, ms: number): void;
  cancel(name: string): void;
  /** Returns a random integer from `low` to `high`, inclusive. */
  random(low: number, high: number): number;
}

/** The argument of `start`. `Message` and `Saved` are any JSON values that you choose. */
export interface Node<Message = unknown, Saved = unknown> extends Timers {
  /** Servers are numbered from 1. */
  readonly id: number;
  /** The IDs of the other servers. */
  readonly peers: readonly number[];
  /** The last value that was saved before this start, or undefined. */
  readonly saved: Saved | undefined;
  send(to: number, message: Message): void;
  /** Atomically replaces the saved value. It is durable when the call returns. */
  save(state: Saved): void;
  reply(request: Request, result?: Result): void;
  /** Tells the client to try another server. */
  refuse(request: Request): void;
  /** Tells the judge that this server has won the election for `term`. */
  leads(term: number): void;
  /** Tells the judge that this server has applied a log entry. Omit `request` for an empty one. */
  applied(index: number, request?: Request): void;
}

/** The handlers returned by `start`, which runs again with fresh variables after every crash. */
export interface Server<Message = unknown> {
  onRequest?(request: Request): void;
  onMessage?(from: number, message: Message): void;
  onTimer?(name: string): void;
}

/** The argument of `client`. */
export interface ClientNode extends Timers {
  readonly id: number;
  /** Sends a request to the server. */
  request(seq: number, call: Call): void;
  /** Ends the current call and returns its result to the application. */
  finish(result?: Result): void;
}

/** The handlers returned by `client`. The application makes one call at a time. */
export interface Client {
  onCall(call: Call): void;
  onResponse(seq: number, result: Result): void;
  onTimer?(name: string): void;
}
