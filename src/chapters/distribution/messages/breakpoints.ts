// The code that the steps of the opening figure are about.

import { type Breakpoints, duration, server } from '../../../kit/play/breakpoint.ts';

const DETECTOR = 'src/chapters/distribution/messages/detector.ts';

export default {
  'peer.suspect': {
    path: DETECTOR,
    symbol: 'Detector.#suspect',
    line: 'silentTicks < this.#timeoutTicks',
    values: [server('peer.id'), duration('silentTicks'), duration('this.#timeoutTicks')],
  },
  'peer.trust': {
    path: DETECTOR,
    symbol: 'Detector.#receive',
    line: 'peer.suspectedTicks = undefined',
    values: [server('sender'), duration('suspectedTicks')],
  },
} satisfies Breakpoints;
