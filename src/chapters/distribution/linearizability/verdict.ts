// Checks a cluster's client history.

import {
  ClientHistory,
  checkLinearizable,
  type Recorded,
  type WorldEvent,
} from '../../../kit/engine.ts';
import { letterOf, msText } from '../../../kit/text/nodes.ts';

/** Runs the checker on the client history in a cluster's events. */
export function judge(entries: readonly Recorded<WorldEvent>[]) {
  const history = new ClientHistory();
  for (const entry of entries) history.see(entry);
  const operations = history.operations().map((one) => ({ ...one, client: lettered(one.client) }));
  return { operations, verdict: checkLinearizable(operations) };
}

/** Formats a client name. `100/2`, client 100 after a call without a response, becomes `k2`. */
function lettered(client: string): string {
  const [id = '', life = ''] = client.split('/');
  return `${letterOf(Number(id))}${life}`;
}

/** Converts the ticks in the checker's message to milliseconds. */
export function inMs(reason: string): string {
  return reason
    .replace(
      /ticks (\d+) to (\d+)/g,
      (_, from, to) => `${msText(Number(from))} to ${msText(Number(to))}`,
    )
    .replace(/from tick (\d+)/g, (_, from) => `from ${msText(Number(from))}`);
}
