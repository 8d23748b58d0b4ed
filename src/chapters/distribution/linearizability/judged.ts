// Runs the linearizability checker on the client history of a partial run.

import { letterOf } from '../../../kit/draw/nodes.ts';
import {
  ClientHistory,
  checkLinearizable,
  drawHistory,
  type HistoryPicture,
  type Operation,
  type Recorded,
  type Verdict,
  type WorldEvent,
} from '../../../kit/engine.ts';

export interface Judged {
  readonly operations: readonly Operation[];
  readonly verdict: Verdict;
  readonly picture: HistoryPicture;
}

/** @param entries the events so far */
export function judge(entries: readonly Recorded<WorldEvent>[]): Judged {
  const history = new ClientHistory();
  for (const entry of entries) history.see(entry);
  const operations = history.operations().map((one) => ({ ...one, client: lettered(one.client) }));
  const verdict = checkLinearizable(operations);
  const picture = drawHistory(operations, verdict, { all: true });
  return { operations, verdict, picture };
}

/** Formats a client name. `100/2`, client 100 after a call without a response, becomes `k2`. */
function lettered(client: string): string {
  const [id = '', life = ''] = client.split('/');
  return `${letterOf(Number(id))}${life}`;
}
