// The entry point of a server in a web worker, with its files on OPFS.

import { opfsFiles } from '../../engine/index.ts';
import { type Invitation, serve } from './server.ts';

// The page is not told of a worker's unhandled rejections, but it is told of `reportError`.
self.onmessage = ({ data }: MessageEvent<Invitation>) => run(data).catch(reportError);

async function run(invitation: Invitation): Promise<void> {
  const { ended } = await serve(invitation, opfsFiles(invitation.place));
  self.postMessage('ready');
  const error = await ended;
  if (error !== undefined) throw error;
}
