// The entry point of a server in a Node worker thread, with its files in a directory.

import { parentPort } from 'node:worker_threads';
import { nodeFiles } from '../../engine/node.ts';
import { type Invitation, serve } from './server.ts';

parentPort?.once('message', async (invitation: Invitation) => {
  const driven = await serve(invitation, nodeFiles(invitation.place));
  parentPort?.once('message', () => driven.stop());
  parentPort?.postMessage('ready');
  const error = await driven.ended;
  parentPort?.close();
  if (error !== undefined) throw error;
});
