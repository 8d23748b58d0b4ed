// The script of the page that site-data.long.test.ts drives.

import { open } from '../../../../engine/api/open.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../../engine/env/opfs/files-opfs.ts';
import { clear, outcomeOf, reopen, type Scenario } from './scenario.ts';

const startWorker = () => new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });

function runIn(worker: Worker, step: 'clear' | 'reopen', scenario: Scenario): Promise<unknown> {
  worker.postMessage({ step, scenario });
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
  });
}

const page = {
  async run(scenario: Scenario): Promise<unknown[]> {
    if (!scenario.isInWorker) return [await clear(scenario), await reopen(scenario)];
    let worker = startWorker();
    const outcomes = await runIn(worker, 'clear', scenario);
    if (scenario.restartsWorker) {
      worker.terminate();
      worker = startWorker();
    }
    return [outcomes, await runIn(worker, 'reopen', scenario)];
  },
  /** Detects the defect of docs/decisions/0043 with the browser's own calls. */
  async deletesNewFiles(): Promise<boolean> {
    const stale = await navigator.storage.getDirectory();
    await stale.getFileHandle('old', { create: true });
    await fetch('/header');
    const current = await navigator.storage.getDirectory();
    await current.getFileHandle('new', { create: true });
    await stale.getFileHandle('old').catch(() => {});
    return (await current.getFileHandle('new').catch(() => undefined)) === undefined;
  },
  async open(kind: Scenario['kind'] = 'opfs', shared = false): Promise<void> {
    const files = kind === 'opfs' ? opfsFiles('app') : idbFiles('app');
    const db = await open({ files, encoding: 'utf8', fallback: false, shared });
    page.put = (key) => outcomeOf(db.put(key, '1'));
    page.watch = () => outcomeOf(db.watch('key'));
    page.close = () => outcomeOf(db.close());
    page.keys = async () => (await db.scan().all()).map(([key]) => key);
  },
  put: async (_key: string) => 'not open',
  watch: async () => 'not open',
  close: async () => 'not open',
  keys: async (): Promise<string[]> => [],
};

declare global {
  var cleared: typeof page;
}
globalThis.cleared = page;
