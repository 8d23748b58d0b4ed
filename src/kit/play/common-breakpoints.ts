// The reasons that a step shows no code, for faults and for steps that are not about the engine.

import type { Breakpoints } from './breakpoint.ts';

const POWER = 'No code runs. A power cut stops the engine without warning.';
const FAULT = 'No code runs. The fault happens to the engine, which is not told about it.';
const NETWORK = 'No code runs. This happens in the network, and the servers are not told.';
const MACHINE = 'No code runs. The simulator changes the machine, and the server is not told.';

export default {
  summary: 'This step sums up the run so far, so no single line of code belongs to it.',
  setting: 'No code runs. The setting takes effect in later steps.',
  nothing: 'No code runs, because the engine has nothing to do.',
  fault: FAULT,
  'power.cut': POWER,
  'power.file': POWER,
  'power.restored': 'No code runs yet. The simulator restores the power.',
  'disk.rot': FAULT,
  'node.crash':
    'No code runs. A crash stops the server without warning, and the others are not told.',
  'node.start': 'The simulator starts a new process, which has only the files on its disk.',
  'node.fail': 'The server has thrown an error, so the simulator ends its process.',
  'node.pause': 'No code runs on a paused server, and the others are not told about the pause.',
  'node.resume':
    'The simulator lets the process continue. The server is not told that it was paused.',
  'node.slow': MACHINE,
  'node.clock': MACHINE,
  'node.disk': MACHINE,
  'node.disk.replace': MACHINE,
  'net.drop': NETWORK,
  'net.delay': NETWORK,
  'net.duplicate': NETWORK,
  'net.corrupt': NETWORK,
  'net.links': 'No code runs. The network changes, and the servers are not told.',
  'sim.violation': 'The simulator checks this invariant from outside the servers.',
} satisfies Breakpoints;
