// The wire format of the messages that watch a key range. codec.ts has most other messages.

import { layout, u64 } from '../base/layout.ts';
import type { Bodies } from '../wire/message-codec.ts';
import { readBytes, readEnd, writeBytes, writeEnd } from './coordinator/snapshot.ts';
import type { DatabaseMessage } from './messages.ts';

const request = u64('request ID, counted per sender', 'sequence');

export const RANGE_WATCH_BODIES: Pick<
  Bodies<DatabaseMessage>,
  'watch range' | 'watching' | 'unwatch'
> = {
  'watch range': {
    kind: 84,
    fixed: layout('watch range', {
      request,
      version: u64('report changes after this version', 'sequence'),
      timeMs: u64('cluster time at that version', 'sequence'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u64(m.timeMs);
      writeBytes(w, m.start);
      writeEnd(w, m.end);
    },
    read(r) {
      const request = r.u64();
      const version = r.u64();
      const timeMs = r.u64();
      return {
        type: 'watch range',
        request,
        version,
        timeMs,
        start: readBytes(r),
        end: readEnd(r),
      };
    },
    describeRest: ({ length }, offset) => [
      { name: 'range', kind: 'key', offset, size: length - offset, doc: 'the watched keys' },
    ],
  },
  watching: {
    kind: 85,
    fixed: layout('watching', { request }),
    write: (w, m) => w.u64(m.request),
    read: (r) => ({ type: 'watching', request: r.u64() }),
  },
  unwatch: {
    kind: 86,
    fixed: layout('unwatch', { request }),
    write: (w, m) => w.u64(m.request),
    read: (r) => ({ type: 'unwatch', request: r.u64() }),
  },
};
