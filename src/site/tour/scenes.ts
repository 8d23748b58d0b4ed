// The scene of each stop (stops.ts). Those that need more than a store load on demand.

import type { Write } from '../../kit/page/carried-write.ts';
import type { Scene } from './scene.ts';
import { flushWrite, loseWrite, recoverWrite, sortWrite, syncWrite } from './store-scenes.ts';

type SceneOf = (write: Write) => Scene;

export const SCENES: readonly (() => SceneOf | Promise<SceneOf>)[] = [
  () => loseWrite,
  () => syncWrite,
  () => recoverWrite,
  async () => (await import('./edit-scene.ts')).removeSync,
  () => sortWrite,
  () => flushWrite,
  async () => (await import('./cluster-scenes.ts')).replicateWrite,
  async () => (await import('./cluster-scenes.ts')).outliveLeader,
  async () => (await import('./transaction-scene.ts')).competeForWrite,
];

/** Starts to load a stop. If that fails, opening the stop reports it. */
export function preload(index: number): void {
  Promise.resolve(SCENES[index]?.()).catch(() => {});
}
