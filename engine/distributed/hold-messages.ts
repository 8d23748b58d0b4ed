// Messages about versions that are held, as bytes: see codec.ts, which has all others.

import { layout, u8, u32, u64 } from '../base/layout.ts';
import { readMany } from '../wire/byte-cursor.ts';
import type { Bodies } from '../wire/message-codec.ts';
import { readBytes, readEnd, writeBytes, writeEnd } from './coordinator/snapshot.ts';
import type { DatabaseMessage } from './messages.ts';

const request = u64('counts the requests of this sender', 'sequence');

export const HOLD_BODIES: Pick<Bodies<DatabaseMessage>, 'hold' | 'held'> = {
  hold: {
    kind: 82,
    fixed: layout('hold', {
      request,
      version: u64('the version to hold', 'sequence'),
      timeMs: u64('the log’s time there', 'sequence'),
      hold: u32('the sender’s number for it'),
      isWanted: u8('0: it may be forgotten', 'type'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u64(m.version);
      w.u64(m.timeMs);
      w.u32(m.hold);
      w.u8(m.isWanted ? 1 : 0);
    },
    read(r) {
      const request = r.u64();
      const version = r.u64();
      const timeMs = r.u64();
      return { type: 'hold', request, version, timeMs, hold: r.u32(), isWanted: r.u8() === 1 };
    },
  },
  held: {
    kind: 83,
    fixed: layout('held', {
      request,
      lapseMs: u32('without another question it is forgotten after so long'),
      count: u32('how many ranges follow', 'length'),
    }),
    write(w, m) {
      w.u64(m.request);
      w.u32(m.lapseMs);
      w.u32(m.parts.length);
      for (const { start, end } of m.parts) {
        writeBytes(w, start);
        writeEnd(w, end);
      }
    },
    read(r) {
      const request = r.u64();
      const lapseMs = r.u32();
      const count = r.u32();
      const parts = readMany(r, count, () => ({ start: readBytes(r), end: readEnd(r) }));
      return { type: 'held', request, lapseMs, parts };
    },
    describeRest: ({ length }, offset) => [
      { name: 'ranges', kind: 'key', offset, size: length - offset, doc: 'what this server has' },
    ],
  },
};
