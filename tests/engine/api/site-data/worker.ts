// An application's own worker, in which the store runs in the calling thread.

import { run } from './scenario.ts';

self.onmessage = async ({ data }) => postMessage(await run(data).catch(String));
