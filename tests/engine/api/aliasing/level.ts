// The rows for `ferrisdb/level`.

import { EventEmitter } from 'node:events';
import { memoryFiles, utf8 } from '../../../../engine/index.ts';
import { FerrisLevel } from '../../../../engine/level.ts';
import { KEYS, type Row, rangeRows, type Subject } from './subject.ts';

type Level = FerrisLevel<Uint8Array, Uint8Array>;

const ITERATORS = ['iterator', 'keys', 'values'] as const;

const DEFERRABLE: Record<string, Row<Level>> = {
  put: (level, b) => level.put(b('x'), b('1')),
  del: (level, b) => level.del(b('a')),
  get: (level, b) => level.get(b('a')),
  getMany: (level, b) => level.getMany([b('a'), b('b')]),
  has: (level, b) => level.has(b('a')),
  hasMany: (level, b) => level.hasMany([b('a'), b('b')]),
  batch: (level, b) => level.batch([{ type: 'put', key: b('x'), value: b('1') }]),
  'clear with a limit': (level, b) => level.clear({ gt: b('a'), limit: 2 }),
  ...rangeRows('clear', (level, range) => level.clear(range), false),
};
for (const name of ITERATORS) {
  const iterate = (level: Level, range: object) => level[name as 'keys'](range);
  Object.assign(DEFERRABLE, rangeRows(name, iterate, false));
  DEFERRABLE[`${name} after a seek`] = (level, b) => {
    const iterator = iterate(level, {});
    iterator.seek(b('c'));
    return iterator;
  };
}

const ONCE_OPEN: Record<string, Row<Level>> = {
  getSync: (level, b) => level.getSync(b('a')),
  'batch as a chain': (level, b) => {
    const batch = level.batch().put(b('x'), b('1')).del(b('a'));
    return () => batch.write();
  },
  snapshot: (level, b) => {
    const options = { snapshot: level.snapshot() };
    const key = b('a');
    return [level.get(key, options), level.has(key, options), level.getMany([key], options)];
  },
};

export function levelSubject(
  kind: 'database' | 'sublevel',
  status: 'open' | 'opening',
  encoding: 'view' | 'buffer',
): Subject<Level> {
  const encodings = { keyEncoding: encoding, valueEncoding: encoding };
  return {
    async provide(_db, use) {
      await using root: Level = new FerrisLevel(memoryFiles(), encodings);
      const level = kind === 'database' ? root : (root.sublevel('s', encodings) as never);
      await level.batch(KEYS.map(utf8).map((key) => ({ type: 'put', key, value: key })));
      if (status === 'opening') {
        await level.close();
        void level.open();
      }
      return [await use(level), await level.iterator().all()];
    },
    rows: status === 'open' ? { ...DEFERRABLE, ...ONCE_OPEN } : DEFERRABLE,
    others: `attachResource close defer deferAsync detachResource flush keyEncoding open path
      prefixKey stats sublevel valueEncoding ${status === 'open' ? '' : 'getSync snapshot'}
      ${Object.keys(EventEmitter.prototype).join(' ')}`,
  };
}
