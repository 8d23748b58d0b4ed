// The worker side of `WorkerClient`, and the messages between the two.
//
//     const report = progressPoster<string>();
//     const calls = { run: (query: string) => simulate(query, report) };
//     export type Calls = typeof calls;
//     serveCalls(calls);

/** The functions that a worker offers to its page. Each takes at most one argument. */
export type WorkerCalls<Calls> = { readonly [Name in keyof Calls]: (request: never) => unknown };

export interface CallRequest {
  readonly id: number;
  readonly name: PropertyKey;
  readonly request: unknown;
}

export type WorkerMessage<Progress> =
  | { readonly kind: 'ready' }
  | { readonly kind: 'progress'; readonly progress: Progress }
  | { readonly kind: 'response'; readonly id: number; readonly response: unknown }
  | { readonly kind: 'thrown'; readonly id: number; readonly message: string };

const post = (message: WorkerMessage<unknown>): void => postMessage(message);

/** Returns a function that sends a message to the client's `onProgress`, during or between calls. */
export function progressPoster<Progress>(): (progress: Progress) => void {
  return (progress) => post({ kind: 'progress', progress });
}

/** @param messageOf formats an exception, which rejects the call on the page */
export function serveCalls<Calls extends WorkerCalls<Calls>>(
  calls: Calls,
  messageOf = (thrown: unknown) => (thrown instanceof Error ? thrown.message : String(thrown)),
): void {
  self.onmessage = async ({ data: { id, name, request } }: MessageEvent<CallRequest>) => {
    try {
      post({ kind: 'response', id, response: await calls[name as keyof Calls](request as never) });
    } catch (thrown) {
      post({ kind: 'thrown', id, message: messageOf(thrown) });
    }
  };
  post({ kind: 'ready' });
}
