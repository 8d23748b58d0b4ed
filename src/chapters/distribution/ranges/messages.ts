// The messages of the ranges figures: those in flight, and the last one at each storage server.

import { letterOf } from '../../../kit/text/nodes.ts';
import { rangeOf } from './keys.ts';
import type { RangesState } from './projection.ts';
import type { RangesEvent } from './world.ts';

interface Message {
  readonly number?: number | undefined;
  readonly text: string;
  readonly concept?: 'committed' | 'corrupt' | 'durable';
}

/** A message that travels between two ports, which are in the lane between the machines. */
type Flight = Message & { readonly from: string; readonly to: string };

/** The port of the coordinator. A storage server's port has that server's ID. */
export const MAP = 1;

/**
 * Returns what a node has received or responded in the latest read or write. If a read needs
 * several requests, their responses are numbered.
 */
export function messageAt(node: number, state: RangesState): Message | undefined {
  const { key, requests, read, write, cached } = state;
  if (write?.nodes.includes(node)) return { text: `${key} = ${write.value}`, concept: 'durable' };
  const nth = requests.findLastIndex((one) => (one.node ?? MAP) === node);
  const request = requests[nth];
  if (!request?.response)
    return request && { text: node === MAP ? `where is ${key}?` : `get ${key}` };
  const number = requests[0]?.response === 'moved' ? nth + 1 : undefined;
  if (node === MAP) return { number, text: `${key} is on ${letterOf(cached[rangeOf(key)]!)}` };
  if (request.response === 'moved') return { number, text: 'moved', concept: 'corrupt' };
  const text = read?.value === null ? 'no such key' : `${key} = ${read?.value}`;
  return read?.isOld
    ? { number, text: `${text}, old`, concept: 'corrupt' }
    : { number, text, concept: 'committed' };
}

/** A response stays at its sender, where it can be read, so only a dot travels to the client. */
export function flightsOf(event: RangesEvent, after: RangesState): Flight[] {
  const asked = after.requests.at(-1)?.node ?? MAP;
  const at = (node: number) => messageAt(node, after)!;
  switch (event.type) {
    case 'map.switch':
      return [{ text: 'copy done', from: `port-${event.node}`, to: `port-${MAP}` }];
    case 'client.ask':
    case 'client.locate':
      return [{ ...at(asked), from: 'port-reader', to: `port-${asked}` }];
    case 'client.moved':
    case 'client.learn':
    case 'client.read':
      return [
        { ...at(asked), number: undefined, text: '', from: `port-${asked}`, to: 'port-reader' },
      ];
    case 'client.write':
      return [
        { text: `put ${after.key}`, concept: 'durable', from: 'port-writer', to: `port-${MAP}` },
      ];
    case 'range.write':
      return event.nodes.map((node) => ({ ...at(node), from: `port-${MAP}`, to: `port-${node}` }));
    default:
      return [];
  }
}
