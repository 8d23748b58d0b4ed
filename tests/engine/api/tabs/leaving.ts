// Makes a tab write while it unloads, with a result that does not depend on the machine's load.
//
// A page that leaves with a write pending blocks for a fixed time, and the browser then ends its
// worker. On a busy machine the worker can need longer. The page's clock is therefore stopped until
// the worker has logged the write. A page that does not block still loses the write, because the
// worker is also made slower than the browser's teardown, and the page cannot use `localStorage`.
//
// Chromium also kills the process of a closing tab after 500 ms, unless another page uses it. A tab
// with a worker therefore opens a blank page first.

import type { Page } from 'playwright';
import { onTestFinished } from 'vitest';

/** Makes the tab write the keys `ROLE pagehide` and `ROLE visibilitychange` in those events. */
export async function writeWhenLeaving(tab: Page, role: string): Promise<void> {
  const hasWorker = await tab.evaluate(() => bank.db.runsIn === 'a worker');
  if (hasWorker) {
    const [blank] = await Promise.all([tab.waitForEvent('popup'), tab.evaluate(() => void open())]);
    onTestFinished(() => blank.close());
    const worker = tab.workers()[0] ?? (await tab.waitForEvent('worker'));
    await worker.evaluate(countLoggedWrites, role);
    await tab.evaluate(stopClockWhileWriting);
    await tab.evaluate(() => void Object.defineProperty(window, 'localStorage', { value: null }));
  }
  await tab.bringToFront();
  await tab.evaluate((role) => {
    for (const type of ['pagehide', 'visibilitychange'])
      addEventListener(type, () => void bank.db.put(`${role} ${type}`, ''));
  }, role);
}

/** Runs in the page. The count of pending writes is in shared memory, which a blocked page can read. */
function stopClockWhileWriting(): void {
  const pending = new Int32Array(new SharedArrayBuffer(4));
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (requests: { call: string }[], transfer) {
    Atomics.add(pending, 0, requests.filter(({ call }) => call === 'write').length);
    Reflect.apply(postMessage, this, [Object.assign(requests, { pending }), transfer]);
  };
  const now = performance.now.bind(performance);
  const giveUpMs = now() + 20_000;
  let clockMs = now();
  performance.now = () => {
    if (Atomics.load(pending, 0) <= 0 || now() > giveUpMs) clockMs = now();
    return clockMs;
  };
}

/** Runs in the worker. */
function countLoggedWrites(role: string): void {
  let pending: Int32Array;
  const receive = globalThis.onmessage!;
  globalThis.onmessage = function (event) {
    ({ pending } = event.data);
    setTimeout(() => receive.call(this, event), 300);
  };
  const logged = new Set<string>();
  const { prototype } = Reflect.get(globalThis, 'FileSystemSyncAccessHandle');
  const { write } = prototype;
  prototype.write = function (bytes: Uint8Array, options: unknown) {
    const count = write.call(this, bytes, options);
    const text = new TextDecoder().decode(bytes.slice());
    for (const key of [`${role} pagehide`, `${role} visibilitychange`]) {
      if (logged.has(key) || !text.includes(key)) continue;
      logged.add(key);
      Atomics.sub(pending, 0, 1);
    }
    return count;
  };
}
