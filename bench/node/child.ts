// The child process that runs one peer: `fork(child.ts, [peer, directory])`.

import { handlerFor, type PeerRequest } from '../handler.ts';
import { NODE_PEERS } from '../peers/node.ts';

const [name = '', directory = ''] = process.argv.slice(2);
const make = NODE_PEERS[name];
if (!make) throw new Error(`unknown Node peer ${name}`);
const handle = handlerFor(await make(directory), () => {
  globalThis.gc?.();
  const { rss, heapUsed, arrayBuffers } = process.memoryUsage();
  return { rssBytes: rss, heapBytes: heapUsed, buffersBytes: arrayBuffers };
});

process.on('message', async (request: PeerRequest) => process.send?.(await handle(request)));
process.on('disconnect', () => process.exit(0));
