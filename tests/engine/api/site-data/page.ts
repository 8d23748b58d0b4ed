// The script of the page that site-data.long.test.ts drives.

import { open } from '../../../../engine/api/open.ts';
import { idbFiles } from '../../../../engine/env/idb/files-idb.ts';
import { opfsFiles } from '../../../../engine/env/opfs/files-opfs.ts';
import { type Outcomes, outcomeOf, run, type Scenario } from './scenario.ts';

function runInWorker(scenario: Scenario): Promise<Outcomes> {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
  worker.postMessage(scenario);
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
  });
}

const page = {
  run: (scenario: Scenario) => (scenario.isInWorker ? runInWorker(scenario) : run(scenario)),
  async open(kind: Scenario['kind'] = 'opfs'): Promise<void> {
    const files = kind === 'opfs' ? opfsFiles('app') : idbFiles('app');
    const db = await open({ files, encoding: 'utf8', fallback: false });
    page.put = (key) => outcomeOf(db.put(key, '1'));
    page.close = () => outcomeOf(db.close());
    page.keys = async () => (await db.scan().all()).map(([key]) => key);
  },
  put: async (_key: string) => 'not open',
  close: async () => 'not open',
  keys: async (): Promise<string[]> => [],
};

declare global {
  var cleared: typeof page;
}
globalThis.cleared = page;
