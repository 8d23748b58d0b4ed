// An application's own worker, in which the store runs in the calling thread.

import { clear, reopen } from './scenario.ts';

self.onmessage = async ({ data: { step, scenario } }) =>
  postMessage(await (step === 'clear' ? clear : reopen)(scenario).catch(String));
