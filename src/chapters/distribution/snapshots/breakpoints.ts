// The code that the steps of the opening figure are about.

import { type Breakpoints, labeled, server } from '../../../kit/play/breakpoint.ts';

const REPLICATE = 'engine/raft/replicate.ts';
const LOG_START = labeled('log starts after entry', 'core.log.startIndex');

const chunk = {
  path: REPLICATE,
  symbol: 'sendChunk',
  line: 'core.send(',
  isNext: true,
  values: ['offsetBytes', labeled('bytes in this chunk', 'bytes.length'), 'totalBytes'],
};

export default {
  gap: {
    path: REPLICATE,
    symbol: 'replicateTo',
    line: 'startSnapshot(',
    when: 'peer.id === $event.to',
    values: [server('peer.id'), 'peer.nextIndex', LOG_START],
  },
  'raft.snapshot.send': chunk,
  repeat: {
    ...chunk,
    note: 'The follower has not confirmed this chunk, so the leader sends it again.',
  },
  rest: {
    path: REPLICATE,
    symbol: 'sendEntries',
    line: 'const entries',
    when: 'peer.id === 3 && entries.length > 0',
    values: [server('peer.id'), LOG_START, labeled('entries', 'entries.map(({ index }) => index)')],
  },
} satisfies Breakpoints;
