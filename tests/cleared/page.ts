// The script of the page that site-data.extended.test.ts drives.

import { open } from '../../engine/api/open.ts';
import { opfsFiles } from '../../engine/env/opfs/files-opfs.ts';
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
  async open(): Promise<void> {
    const db = await open({ files: opfsFiles('app'), encoding: 'utf8', fallback: false });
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
