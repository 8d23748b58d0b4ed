// The commands with which code outside a simulation, such as the console or a test, uses a
// simulated client. They are plain JSON, so a share link can replay them.

import type { ClientCommand } from '../../distributed/client/client-program.ts';
import { fromJsonRequest, type JsonRequest } from '../../distributed/client/json-requests.ts';
import type { WorldTrace } from '../../trace/events.ts';

/** The response to a request is the `database.answer` event with the same `id`. */
export type ExternalCall =
  | (JsonRequest & { readonly id: number })
  /** Cancels the watch with this ID. There is no response. */
  | { readonly ask: 'forget'; readonly id: number };

/** Translates a call for the `ClientProgram`. Returns undefined for an unknown type of call. */
export function toClientCommand(
  call: ExternalCall,
  trace: WorldTrace | undefined,
): ClientCommand | undefined {
  const { id } = call;
  if (call.ask === 'forget') return { cancel: id };
  const request = fromJsonRequest(call);
  const respond = (answer: unknown) => trace?.({ type: 'database.answer', id, answer });
  return request && { id, request, respond };
}
