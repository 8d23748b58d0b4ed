// The wire format of the messages that hold a version. codec.ts has most other messages.

import { layout, u8, u32, u64 } from '../base/layout.ts';
import { readMany } from '../wire/byte-cursor.ts';
import type { Bodies } from '../wire/message-codec.ts';
import { readBytes, readEnd, writeBytes, writeEnd } from './coordinator/snapshot.ts';
import type { DatabaseMessage } from './messages.ts';

const request = u64('request ID, counted per sender', 'sequence');

export const HOLD_BODIES: Pick<Bodies<DatabaseMessage>, 'hold' | 'held'> = {
  hold: {
    kind: 82,
    fixed: layout('hold', {
      request,
      version: u64('the version to hold', 'sequence'),
      timeMs: u64('cluster time at that version', 'sequence'),
      hold: u32('hold ID, chosen by the sender'),
      isWanted: u8('0: release the hold', 'type'),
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
      lapseMs: u32('the hold expires after this long unless renewed'),
      count: u32('number of ranges', 'length'),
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
      { name: 'ranges', kind: 'key', offset, size: length - offset, doc: 'held by this server' },
    ],
  },
};
