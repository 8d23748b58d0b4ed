// The menu of a storage server or of the coordinators, whose operation the selected client performs.

import { machineName } from '../../kit/text/names.ts';
import { SERVERS, SPLIT_KEY } from './cluster.ts';
import { type Client, type Operation, operationsOf, operationText } from './operations.ts';
import { endingsOf } from './scenario.ts';
import type { LabState } from './state.ts';

export function menuOf(node: number, lab: LabState, client: Client, act: (one: Operation) => void) {
  const range = [`..${SPLIT_KEY}`, `${SPLIT_KEY}..`][SERVERS.indexOf(node)];
  const { action, unavailable } = range
    ? { action: operationsOf(client).scan(range), unavailable: undefined }
    : endingsOf(lab, client).at(-1)!;
  if (unavailable)
    return { title: `To crash the leader during a commit, write a key as ${client}.`, items: [] };
  const label = `${client}: ${range ? 'scan its keys' : operationText(action)}`;
  const title = range ? `Storage server ${machineName(node)}` : 'Coordinators';
  return { title, items: [{ label, isFault: !range, choice: () => act(action) }] };
}
