// The order of calls on the distributed database, as pasted lines and in programs that overlap them.

import { beforeEach, describe, expect, test } from 'vitest';
import { type Enter, openConsole } from '../../../support/console-session.ts';

let enter: Enter;

beforeEach(async () => {
  enter = await openConsole();
  await enter('d = await ferrisdb.distributed(3)');
  await enter("increment = async (tx) => (tries++, tx.put('n', (await tx.get('n') ?? '') + '+'))");
  await enter('tries = 0, gate = Promise.withResolvers()');
});

/** Runs lines as one paste, and returns the value of its `return` statement. */
async function paste(lines: string): Promise<string | undefined> {
  return (await enter(`(async () => { ${lines} })()`)).at(-1);
}

describe('pasted calls run in order', () => {
  test.each([
    ["d.put('n', '1'); d.put('n', '2'); return d.get('n')", "'2'"],
    ["d.put('n', '1'); d.delete('n'); return d.scan('n')", '[]'],
    ["d.put(1, 2).catch(String); d.put('n', '1'); return d.get('n')", "'1'"],
    ["d.put('n', '1'); d.transact(increment); return d.get('n')", "'1+'"],
    ["d.transact(increment); d.transact(increment); return [await d.get('n'), tries]", "['++', 2]"],
    ["d.transact(increment); return d.transact((tx) => tx.get('n'))", "'+'"],
    ["d.transact(increment).then(String); return d.get('n')", "'+'"],
    ["Promise.all([1, 2, 3, 4].map(() => d.transact(increment))); return d.get('n')", "'++++'"],
    ["d.put('n', '1'); return d.db.has('n')", 'true'],
    ["d.put('n', '1'); return d.db.scan('n').all()", "[['n', '1']]"],
    [
      "d.db.put('n', '1'); d.db.put('o', '2'); return d.scan({ gte: 'n' })",
      "[['n', '1'], ['o', '2']]",
    ],
    ["d.db.transact(increment); return d.get('n')", "'+'"],
    ["d.put('account/0000', '0'); return d.sum()", "'300'"],
    ["d.get('n'); d.crash(d.leader()); return (await d.heal()).endsWith('is down')", 'true'],
    ["d.get('n'); d.partition([d.leader()]); d.run(); return d.sum()", "'400'"],
    ["w = d.db.watch('n'); d.put('n', '1'); await w; return d.sum()", "'400'"],
  ])('%s', async (lines, result) => expect(await paste(lines)).toBe(result));

  test.each(["d.put('n', '1')", "d.db.put('n', '1')", 'd.transact(increment)'])(
    '%s commits before the crashes that follow it',
    async (write) => {
      await paste(`p = ${write}; d.crash('A'); d.crash('B'); await p`);
    },
  );

  test('a call that has waited prints its result', async () => {
    const printed = await enter("d.put('n', '1'), d.transfer(0, 1, 30), d.get('n')");
    expect(printed).toEqual(['durable', 'transferred', "'1'"]);
  });

  test.each(['nowMs', 'hash'])('%s waits too', async (name) => {
    expect(await paste(`d.put('n', '1'); return (await d.${name}) === d.${name}`)).toBe('true');
  });
});

test.each(["d.put('n', '1')", 'd.transact(increment)', "d.db.get('n')", 'd.system()'])(
  'after await %s, a method returns its result directly',
  async (call) => expect(await paste(`await ${call}; return typeof d.sum()`)).toBe("'string'"),
);

describe('a program can overlap calls', () => {
  const GATED = 'async (tx) => { await increment(tx); await gate.promise }';

  test.each([
    ['await Promise.all([d.transact(increment), d.transact(increment)])', 3],
    ['p = d.transact(increment); q = d.transact(increment); await p; await q', 3],
    ['await Promise.all([d.db.transact(increment), d.db.transact(increment)])', 3],
    [`p = d.transact(${GATED}); await d.transact(increment); gate.resolve(); await p`, 3],
    [`p = d.transact(${GATED}); await d.put('n', '+'); gate.resolve(); await p`, 2],
    [`p = d.db.transact(${GATED}); await d.put('n', '+'); gate.resolve(); await p`, 2],
    ["await d.transact(async (tx) => (await increment(tx), tries > 1 || d.put('n', '+')))", 2],
  ])('%s has a conflict', async (lines, tries) => {
    await paste(lines);
    expect(await paste("return [await d.get('n'), tries]")).toBe(`['++', ${tries}]`);
  });

  test('a function injects faults and makes calls before the lines that follow it', async () => {
    const lines = `
      d.transact(async (tx) => {
        seen = [typeof d.crash('S1')];
        await tx.get('n');
        d.put('o', 'inside');
        seen.push(await d.get('o'), d.sum(), typeof d.nowMs);
        tx.put('n', '1');
      });
      d.put('o', 'after');
      return [await d.get('n'), await d.get('o'), ...seen]`;
    expect(await paste(lines)).toBe("['1', 'after', 'string', 'inside', '400', 'number']");
  });

  test.each(['d.transact(increment)', "d.db.add('o', 1)"])(
    'methods return their results directly during a loop of %s',
    async (call) => {
      const lines = `
        let isRunning = true;
        const loop = (async () => { while (isRunning) await ${call} })();
        const types = new Set();
        for (let i = 0; i < 20; i++) {
          await new Promise((resolve) => setTimeout(resolve));
          types.add(typeof d.run(1));
        }
        await d.put('p', '1');
        isRunning = false;
        await loop;
        return [...types]`;
      expect(await paste(lines)).toBe("['string']");
    },
  );

  test('a transaction that fails or never returns does not block later calls', async () => {
    await paste("d.transact(() => { throw new Error('no') }).catch(String); await d.get('n')");
    await paste('await d.transact(() => gate.promise, { ageMsMax: 1 }).catch(String)');
    expect(await paste("d.transact(increment); return d.get('n')")).toBe("'+'");
  });

  test('transactions still cannot nest', async () => {
    await expect(paste('await d.transact(() => d.transact(increment))')).rejects.toThrow('inside');
  });
});
