// The messages of the ranges figures: those in flight, and the last one at each storage server.

import { letterOf } from '../../../kit/worlds/nodes.ts';
import type { RangesState } from './projection.ts';
import type { RangesEvent } from './world.ts';

interface Message {
  readonly text: string;
  readonly concept?: 'committed' | 'corrupt' | 'durable';
}

/** A message that travels between two ports, which are in the lane between the machines. */
type Flight = Message & { readonly from: string; readonly to: string };

/** Returns what a server has received or responded in the latest read or write. */
export function messageAt(
  node: number,
  { key, requests, read, write }: RangesState,
): Message | undefined {
  if (write?.nodes.includes(node)) return { text: `${key} = ${write.value}`, concept: 'durable' };
  const request = requests.findLast((one) => one.node === node);
  if (!request?.response) return request && { text: `get ${key}` };
  if (request.response === 'moved') return { text: 'moved', concept: 'corrupt' };
  const text = read?.value === null ? 'no such key' : `${key} = ${read?.value}`;
  return read?.isOld
    ? { text: `${text}, old`, concept: 'corrupt' }
    : { text, concept: 'committed' };
}

export function flightsOf(event: RangesEvent, after: RangesState): Flight[] {
  const asked = after.requests.at(-1)?.node ?? 0;
  const at = (node: number) => messageAt(node, after)!;
  switch (event.type) {
    case 'map.switch':
      return [{ text: 'copy done', from: `port-${event.node}`, to: 'port-map' }];
    case 'client.ask':
      return [{ ...at(event.node), from: 'port-reader', to: `port-${event.node}` }];
    case 'client.moved':
    case 'client.read':
      return [{ ...at(asked), from: `port-${asked}`, to: 'port-reader' }];
    case 'client.locate':
      return [{ text: `where is ${after.key}?`, from: 'port-reader', to: 'port-map' }];
    case 'client.learn':
      return [{ text: `on ${letterOf(event.node)}`, from: 'port-map', to: 'port-reader' }];
    case 'client.write':
      return [
        { text: `put ${after.key}`, concept: 'durable', from: 'port-writer', to: 'port-map' },
      ];
    case 'range.write':
      return event.nodes.map((node) => ({ ...at(node), from: 'port-map', to: `port-${node}` }));
    default:
      return [];
  }
}
