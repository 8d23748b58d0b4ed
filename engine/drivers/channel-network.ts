// A network of message channels: a port to each peer.
//
// A port loses nothing and keeps its order, so this is the kindest network there is. A
// program that is right only here is wrong.

import { copyOf, isBytes } from '../base/bytes.ts';
import type { NodeId } from '../env/program.ts';
import type { Network } from './network.ts';

/** What of a MessagePort is used, so that a worker or a socket can be dressed as one. */
export interface Channel {
  postMessage(message: unknown, transfer: ArrayBuffer[]): void;
  onmessage: ((event: MessageEvent) => void) | null;
  close(): void;
}

/** Whatever comes through a channel and isn't bytes is ignored. */
export function channelNetwork(channels: ReadonlyMap<NodeId, Channel>): Network {
  return {
    send(to, bytes) {
      // A copy, because a view would take along all that lies around it.
      const copy = copyOf(bytes);
      channels.get(to)?.postMessage(copy, [copy.buffer]);
    },
    listen(hear) {
      for (const [from, channel] of channels)
        channel.onmessage = ({ data }) => {
          if (isBytes(data)) hear(from, data);
        };
    },
    close() {
      for (const channel of channels.values()) channel.close();
    },
  };
}
