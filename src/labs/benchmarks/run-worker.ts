// The worker that runs the benchmark loops on one store. The worker's name selects the store.

import { type Answerer, answerer, type Request } from '../../../bench/answer.ts';
import { opfsFootprint } from '../../../bench/footprint.ts';
import type { Peer } from '../../../bench/peer.ts';
import { Ferris } from '../../../bench/peers/ferris.ts';
import { Idb } from '../../../bench/peers/idb.ts';
import { opfsFiles } from '../../../engine/index.ts';

const NAME = 'benchmarks-page';

const STORES: Record<string, () => Peer> = {
  ferrisdb: () => new Ferris(opfsFiles(NAME), () => opfsFootprint(['ferrisdb', NAME])),
  idb: () => new Idb(`ferrisdb-${NAME}`),
};

let answer: Answerer | undefined;

self.onmessage = async ({ data }: MessageEvent<Request>) => {
  const make = STORES[self.name];
  if (!make) throw new Error(`unknown store "${self.name}"`);
  answer ??= answerer(make(), () => ({}));
  self.postMessage(await answer(data));
};
