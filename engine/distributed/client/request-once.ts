// A request with a single attempt, for a caller that has another way to proceed if it fails.

import type { NodeId } from '../../env/program.ts';
import type { DatabaseMessage } from '../messages.ts';
import type { Call } from './calls.ts';
import type { ClientContext, Done } from './context.ts';

/**
 * `done` receives the response or refusal, or undefined after a timeout or a lost connection. Until
 * then, the returned function ends the request as if it had timed out. Progress on a slow link
 * restarts the timeout, and is reported to `progressed`.
 */
export function requestOnce(
  client: ClientContext,
  node: NodeId,
  timeoutTicks: number,
  message: Call['message'],
  done: Done<DatabaseMessage | undefined>,
  progressed: () => void = () => {},
): () => void {
  const { calls, nowTicks } = client;
  const end = (response?: DatabaseMessage): true => {
    calls.cancel(request);
    done(response);
    return true;
  };
  const call: Call = {
    message,
    to: () => node,
    acknowledged: () => calls.extend(client.nowTicks, request),
    progressed,
    responded: end,
    refused: end,
    unreachable: end,
    giveUp: end,
  };
  const request = calls.start(nowTicks, timeoutTicks, call, { timeoutTicks });
  return end;
}
