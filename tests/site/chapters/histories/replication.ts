// Writes while followers crash and restart.

import { replication } from '../../../../src/chapters/distribution/replication/scenario.ts';
import { crash, put, slowDisk } from '../../../../src/chapters/distribution/replication/story.ts';

const restart = { do: 'restart', node: 2, forTicks: 600_000 };

export default () => [
  [...replication.script, crash(5), crash(4), put('2'), crash(2), put('3'), restart],
  [...replication.script, crash(1), put('2'), slowDisk(2), put('3')],
  [...replication.script, { ...crash(3), forTicks: 600_000 }, put('2', 3_000_000)],
  [...replication.script, { ...put('2'), events: 12 }, crash(5), crash(4)],
];
