// Write-behind transactions when one fails after the next has started.

import { expect, test } from 'vitest';
import { connect } from '../../../engine/env/idb/connection.ts';
import { load, Writer } from '../../../engine/env/idb/records.ts';
import type { Job, QueuedFile } from '../../../engine/env/idb/write-behind.ts';

const BYTES = new Uint8Array(16);

/** A job that appends the bytes from `from` to `to`. */
function appending(from: number, to: number): Job {
  const plan = () => ({ remove: undefined, put: [{ from, to }] });
  const written = [
    { id: 1, name: 'a', plan, copy: () => BYTES.slice(from, to) } as unknown as QueuedFile,
  ];
  return { created: from === 0 ? written : [], deleted: [], written, strict: true };
}

test('a job fails if any earlier one fails, even if it had already started', async () => {
  const name = `records ${Date.now()}`;
  const database = await connect(name, true, () => {});
  for (const from of [0, 2]) {
    const writer = await Writer.begin(database);
    await writer.write(appending(from, from + 2));
    // What is added twice ends a transaction, as a full disk does.
    const add = IDBObjectStore.prototype.add;
    IDBObjectStore.prototype.add = function (value, key) {
      IDBObjectStore.prototype.add = add;
      add.call(this, value, key);
      return add.call(this, value, key);
    };
    const outcomes = await Promise.allSettled(
      Array.from({ length: writer.jobsMax }, (_, i) =>
        writer.write(appending(from + 2 + i, from + 3 + i)),
      ),
    );
    expect(outcomes.map(({ status }) => status)).toEqual(Array(8).fill('rejected'));
    const [file] = await load(database);
    expect(file?.bytes.size).toBe(from + 2);
  }
  database.close();
});
