// The code that the steps of the opening figure are about, which is that of the simulated disk.

import { type Breakpoints, labeled } from '../../../kit/play/breakpoint.ts';

const DISK = 'engine/env/simulated/files-faulty.ts';
const CRASH = 'engine/env/simulated/crash.ts';
const COMPLETE = { path: DISK, symbol: 'FaultyFiles.#complete' };
const BODY = { path: CRASH, symbol: 'crashBody' };
const NAME = {
  path: CRASH,
  symbol: 'crash',
  line: 'const body',
  values: ['name', 'body'],
  note: 'If a name is not durable, the policy may choose the state in which it refers to no file.',
};

export default {
  size: { ...BODY, line: 'const end', values: ['size', 'durableBytes', 'end'] },
  name: NAME,
  'power.file': [
    { for: { outcome: 'vanished' }, ...NAME },
    {
      ...BODY,
      values: [labeled('sectors', "sectors.map(({ offset, fate }) => offset + ': ' + fate)")],
      note: 'The file is kept, but not each unsynced sector. An order is torn if only part of it is kept.',
    },
  ],
  'file.append': {
    path: DISK,
    symbol: 'FaultyFiles.appendTo',
    values: ['bytes.length', 'body.durableBytes'],
  },
  'file.sync': 'The program is blocked in its call until the disk confirms the sync.',
  'directory.sync': 'The program is blocked in its call until the disk confirms the sync.',
  'file.durable': {
    ...COMPLETE,
    line: 'if (!this.#lies) file',
    values: [labeled('durable before', 'file.durableBytes'), 'upTo'],
    note: 'This disk does not fake its syncs, so the first upTo bytes become durable.',
  },
  'directory.durable': {
    ...COMPLETE,
    line: 'settle(',
    values: [labeled('names', 'this.namesNow')],
    note: 'This disk does not fake its syncs, so the directory’s names become durable.',
  },
} satisfies Breakpoints;
