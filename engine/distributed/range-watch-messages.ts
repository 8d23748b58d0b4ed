// The wire format of the messages that watch a key range. codec.ts has most other messages.

import { layout, type Span, u64 } from '../base/layout.ts';
import type { Bodies } from '../wire/message-codec.ts';
import { readBytes, readEnd, writeBytes, writeEnd } from './coordinator/snapshot.ts';
import type { DatabaseMessage } from './messages.ts';

const request = u64('request ID, counted per sender', 'sequence');

const WATCH_RANGE: Bodies<DatabaseMessage>['watch range'] = {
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
  describeRest: describeRange,
};

export const RANGE_WATCH_BODIES: Pick<
  Bodies<DatabaseMessage>,
  'watch range' | 'watch writes' | 'watching' | 'unwatch'
> = {
  'watch range': WATCH_RANGE,
  'watch writes': {
    kind: 87,
    fixed: WATCH_RANGE.fixed,
    write: (w, m) => WATCH_RANGE.write(w, { ...m, type: 'watch range' }),
    read: (r) => ({ ...WATCH_RANGE.read(r), type: 'watch writes' }),
    describeRest: describeRange,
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

function describeRange({ length }: Uint8Array, offset: number): Span[] {
  return [{ name: 'range', kind: 'key', offset, size: length - offset, doc: 'the watched keys' }];
}
