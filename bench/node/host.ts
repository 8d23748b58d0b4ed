// Hosts the Node.js suite, with one child process per peer that persists across rounds.

import { type ChildProcess, fork } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Suite } from '../../src/labs/benchmarks/results.ts';
import type { PeerRequest, PeerResponse } from '../handler.ts';
import type { Host } from '../measure.ts';
import { NODE_PEERS } from '../peers/node.ts';

const CHILD = new URL('./child.ts', import.meta.url);

/** @param debugPort an optional port for attaching a profiler to the first peer */
export async function openHost(
  _suite: Suite,
  folder: string,
  wanted?: string[],
  debugPort?: number,
): Promise<Host> {
  mkdirSync(folder, { recursive: true });
  const peers = Object.keys(NODE_PEERS).filter((peer) => wanted?.includes(peer) ?? true);
  const children = new Map<string, ChildProcess>();
  for (const peer of peers) {
    const inspect =
      debugPort !== undefined && children.size === 0 ? [`--inspect=${debugPort}`] : [];
    const execArgv = [...process.execArgv, '--expose-gc', ...inspect];
    children.set(peer, fork(CHILD, [peer, join(folder, peer)], { execArgv }));
  }
  return {
    peers,
    versions: { node: process.version },
    call: (peer, request) => call(children.get(peer) as ChildProcess, request),
    async close() {
      for (const child of children.values()) child.kill();
    },
  };
}

function call(child: ChildProcess, request: PeerRequest): Promise<PeerResponse> {
  return new Promise((resolve) => {
    const onExit = () =>
      resolve({ error: `the process ended with ${child.signalCode ?? child.exitCode}` });
    if (!child.connected) return onExit();
    child.once('exit', onExit);
    child.once('message', (response) => {
      child.off('exit', onExit);
      resolve(response as PeerResponse);
    });
    child.send(request);
  });
}
