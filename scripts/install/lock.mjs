// The lock that lets only one command at a time install packages (docs/decisions/0010-toolchain.md).
//
// 1. A process claims the lock by creating a file that is named after its process ID. It holds the
//    lock if it then finds no other live claim. Otherwise it withdraws its claim and retries.
// 2. A claim is live while its process exists and keeps touching the file. The second condition
//    matters because the ID of a killed process can be reused.
// 3. The holder's npm adds its own claim, because npm continues if only the holder is killed.

// @ts-check

import { mkdirSync, readdirSync, rmSync, statSync, utimes, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { ROOT } from '../processes.mjs';

const CLAIMS = join(ROOT, 'node_modules/.setup-lock');
const TOUCH_INTERVAL_MS = 1000;
const POLL_INTERVAL_MS = 100;
/** About 30 seconds. Polls are counted because a clock would also advance while a laptop sleeps. */
const UNTOUCHED_POLLS_MAX = 300;

/** Counts the polls that have seen each claim with each modification time. @type {Map<string, number>} */
const pollCounts = new Map();

/** Creates this process's claim, and returns a function that withdraws it. */
export function claim() {
  const path = join(CLAIMS, `${process.pid}`);
  mkdirSync(CLAIMS, { recursive: true });
  writeFileSync(path, '');
  const touch = () => utimes(path, new Date(), new Date(), () => {});
  const timer = setInterval(touch, TOUCH_INTERVAL_MS).unref();
  const withdraw = () => {
    clearInterval(timer);
    process.off('exit', withdraw);
    rmSync(path, { force: true });
  };
  process.on('exit', withdraw);
  return withdraw;
}

/** @param {string} pid */
function isLive(pid) {
  try {
    const key = `${pid} ${statSync(join(CLAIMS, pid)).mtimeMs}`;
    const count = (pollCounts.get(key) ?? 0) + 1;
    pollCounts.set(key, count);
    // Signal 0 only tests whether the process exists.
    return count <= UNTOUCHED_POLLS_MAX && process.kill(Number(pid), 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === 'EPERM'; // another user's process
  }
}

/** Runs `action` while holding the lock. @param {() => Promise<void>} action */
export async function withInstallLock(action) {
  for (let attempt = 0; ; attempt++) {
    const withdraw = claim();
    const others = readdirSync(CLAIMS).filter((pid) => pid !== `${process.pid}`);
    const [holder] = others.filter(isLive);
    if (holder === undefined) {
      for (const pid of others) rmSync(join(CLAIMS, pid), { force: true });
      return action().finally(withdraw);
    }
    withdraw();
    if (attempt === 0)
      console.error(`Waiting for another command (process ${holder}) to install the packages.`);
    // The delay is random, so that two processes that withdrew together do not collide again.
    await setTimeout(POLL_INTERVAL_MS * (0.5 + Math.random()));
  }
}
