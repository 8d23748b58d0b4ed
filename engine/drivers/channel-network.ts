// A network of message channels, with one port per peer.
//
// Ports never lose or reorder messages, but programs must not rely on that (see network.ts).

import { copyOf, isBytes } from '../base/bytes.ts';
import type { NodeId } from '../env/program.ts';
import type { Network } from './network.ts';

/** The subset of MessagePort that is used, so that a worker or a socket can be adapted to it. */
export interface Channel {
  postMessage(message: unknown, transfer: ArrayBuffer[]): void;
  onmessage: ((event: MessageEvent) => void) | null;
  close(): void;
}

/** Creates the network. Incoming messages that are not byte arrays are ignored. */
export function channelNetwork(channels: ReadonlyMap<NodeId, Channel>): Network {
  return {
    send(to, bytes) {
      // Posting a view would clone its whole underlying buffer.
      const copy = copyOf(bytes);
      channels.get(to)?.postMessage(copy, [copy.buffer]);
    },
    listen(onMessage) {
      for (const [from, channel] of channels)
        channel.onmessage = ({ data }) => {
          if (isBytes(data)) onMessage(from, data);
        };
    },
    close() {
      for (const channel of channels.values()) channel.close();
    },
  };
}
