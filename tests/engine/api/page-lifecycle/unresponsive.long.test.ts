// Browser calls that never return, and long waits that must not be mistaken for them.

import { expect, type TestContext, test } from 'vitest';
import type { AppOptions } from './page.ts';
import { inBrowsers, newSite } from './site.ts';

/**
 * Runs in every thread. While the page's `fault` names a thread and a method, that method never
 * returns there. The watchdog's timer then runs five times as fast.
 */
function installFaults(): void {
  const scope = globalThis as typeof globalThis & { fault?: string };
  const thread = typeof document === 'undefined' ? 'worker' : 'page';
  const { setInterval } = scope;
  Reflect.set(scope, 'setInterval', (tick: () => void, ms: number) => {
    let count = 0;
    return setInterval(() => (++count % 5 === 0 || scope.fault) && tick(), ms / 5);
  });
  const replace = (type: string, methods: string[], hang: () => unknown) => {
    const prototype = Reflect.get(scope, type)?.prototype ?? {};
    for (const method of methods) {
      const real = prototype[method];
      prototype[method] = function (...args: unknown[]) {
        if (method === 'postMessage') Object.assign(args[0]!, { fault: scope.fault });
        if (scope.fault === `${thread} slow ${method}`)
          for (const endMs = Date.now() + 1000; Date.now() < endMs;);
        const fault = `${thread} ${method}`;
        const isFaulty =
          scope.fault === fault ||
          (typeof args[0] === 'string' && scope.fault === `${fault} ${args[0].split(':').at(-1)}`);
        return isFaulty ? hang() : real.apply(this, args);
      };
    }
  };
  if (thread === 'worker') addEventListener('message', ({ data }) => (scope.fault = data.fault));
  const never = () => new Promise(() => {});
  const request = () => Object.setPrototypeOf(new EventTarget(), IDBOpenDBRequest.prototype);
  replace('Worker', ['postMessage'], () => {});
  replace('LockManager', ['request', 'query'], never);
  replace('StorageManager', ['getDirectory'], never);
  replace(
    'FileSystemDirectoryHandle',
    ['getDirectoryHandle', 'getFileHandle', 'removeEntry'],
    never,
  );
  replace('FileSystemDirectoryHandle', ['values'], () =>
    (async function* () {
      yield await never();
    })(),
  );
  replace('FileSystemFileHandle', ['createSyncAccessHandle'], never);
  replace('FileSystemSyncAccessHandle', ['read', 'write', 'flush', 'close'], () => {
    for (;;);
  });
  replace('IDBFactory', ['databases'], never);
  replace('IDBFactory', ['open', 'deleteDatabase'], request);
  replace('IDBObjectStore', ['get', 'getAll', 'getAllKeys', 'openKeyCursor', 'put'], request);
}

const CALLS = {
  open: 'web.open(options)',
  destroy: 'web.files.destroy()',
  repair: 'web.repair()',
  get: `web.db.get('old')`,
  put: `web.db.put('new', '')`,
  flushes: `(async () => { for (;;) await web.db.put('new', '').then(() => web.db.flush()) })()`,
  close: `(web.db.put('new', '', { sync: 'none' }).catch(() => {}), web.db.close())`,
};

const IDB = { kind: 'idb' } as const;
const SHARED = { shared: true };

const TABLE: [call: keyof typeof CALLS, fault: string, options?: AppOptions][] = [
  ['open', 'page query'],
  ['open', 'page request'],
  ['open', 'worker request'],
  ['open', 'worker getDirectory'],
  ['open', 'worker getDirectoryHandle'],
  ['open', 'worker getDirectoryHandle app'],
  ['open', 'worker values'],
  ['open', 'worker createSyncAccessHandle'],
  ['open', 'worker getDirectory', SHARED],
  ['open', 'page databases', IDB],
  ['open', 'page open', IDB],
  ['open', 'page openKeyCursor', IDB],
  ['open', 'page put', IDB],
  ['open', 'page getAll', IDB],
  ['open', 'page getAllKeys', IDB],
  ['open', 'page get', IDB],
  ['get', 'page postMessage'],
  ['get', 'worker read', SHARED],
  ['put', 'worker getFileHandle'],
  ['put', 'worker flush'],
  ['put', 'page put', IDB],
  ['put', 'page put', { ...IDB, ...SHARED }],
  ['put', 'worker write', SHARED],
  ['flushes', 'worker createSyncAccessHandle'],
  ['close', 'worker getFileHandle'],
  ['close', 'page put', IDB],
  ['close', 'worker close'],
  ['destroy', 'page request'],
  ['destroy', 'page getDirectory'],
  ['destroy', 'page removeEntry'],
  ['destroy', 'page deleteDatabase', IDB],
  ['repair', 'worker values'],
];

const TIMEOUT = /FERRIS_IO: .* did not respond for 30 seconds/;

/** Returns a function that opens a tab, which is in turn a function that runs code there. */
async function faultySite(context: TestContext, options: AppOptions = {}) {
  const site = Object.assign(await newSite(context), { prelude: `(${installFaults})()` });
  return async () => {
    const tab = await site.newTab();
    return (code: string) =>
      tab.evaluate(`(async (options) => { ${code} })(${JSON.stringify(options)}).catch(String)`);
  };
}

const FILL = `await web.open(options); await web.db.put('old', 'kept'); await web.db.flush(); await web.db.close()`;
const READ = `await web.open(options); return web.db.get('old')`;

inBrowsers(['Chromium'], () => {
  test.concurrent.for(TABLE)(
    '%s fails if "%s" never returns (%j)',
    async ([call, fault, options], context) => {
      const run = await (await faultySite(context, options))();
      await run(FILL);
      if (CALLS[call].includes('web.db')) await run(`await ${CALLS.open}`);
      expect(await run(`fault = '${fault}'; await ${CALLS[call]}`)).toMatch(TIMEOUT);
      await run('fault = undefined; await web.db.close()');
      // The browser takes a few seconds to end a blocked worker.
      await context.expect.poll(() => run(READ)).toBe('kept');
    },
  );

  test.concurrent('a worker that never loads ends in the fallback', async (context) => {
    const run = await (await faultySite(context))();
    const notice = await run(`fault = 'page postMessage'; await web.open(); return web.db.notice`);
    expect(notice).toMatch(/IndexedDB.*did not load within 30 seconds/);
  });

  test.concurrent('without a response from IndexedDB, only data in OPFS opens', async (context) => {
    const run = await (await faultySite(context))();
    expect(await run(`fault = 'page databases'; ${READ}`)).toMatch(TIMEOUT);
    expect(await run(`fault = undefined; ${FILL}; fault = 'page databases'; ${READ}`)).toBe('kept');
  });

  test.concurrent('a tab fails to join if its link never gets a lock', async (context) => {
    const newTab = await faultySite(context, SHARED);
    const [owner, client] = [await newTab(), await newTab()];
    await owner(READ);
    expect(await client(`fault = 'page request client'; ${READ}`)).toMatch(
      /FERRIS_(IO|LOCKED).*tab.*respond/,
    );
  });

  test('one long task in the worker, and a tab that waits for it, outlast the limit', async (context) => {
    const newTab = await faultySite(context, SHARED);
    const [owner, client] = [await newTab(), await newTab()];
    await owner(`await web.open(options); await web.db.put('a', '');
      for (let i = 0; i < 10; i++) await web.db.put('k' + i, 'x'.repeat(20_000));
      await web.db.flush()`);
    await client(READ);
    await owner(`fault = 'worker slow read'`);
    const keys = JSON.stringify(Array.from({ length: 10 }, (_, i) => `k${i}`));
    expect(await client(`return (await web.db.getMany(${keys})).length`)).toBe(10);
  });
});
