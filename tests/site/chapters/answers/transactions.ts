import {
  KEEP_ONE_SOLUTION,
  KEEP_ONE_START,
} from '../../../../src/chapters/transactions/isolation/exercises/answers.ts';
import { harness as keepOneHarness } from '../../../../src/chapters/transactions/isolation/exercises/harness.ts';
import {
  BOOK_ROOM_SOLUTION,
  BOOK_ROOM_START,
} from '../../../../src/chapters/transactions/serializable/exercises/answers.ts';
import { harness as bookRoomHarness } from '../../../../src/chapters/transactions/serializable/exercises/harness.ts';
import { answers, byCode } from './table.ts';

/** The program as it is found, with more to do when somebody leaves. */
const leaving = (more: string, before = '') => `async function leave(tx, me) {
  const other = me === 'ann' ? 'bob' : 'ann';
  ${before}
  if ((await tx.get(other)) === 'on call') {
    tx.put(me, 'at home');
    ${more}
  }
}`;

export const keepOne = answers({
  id: 'isolation/keep-one',
  judge: byCode(keepOneHarness),
  right: {
    'the solution': KEEP_ONE_SOLUTION,
    'what was read is written again': leaving("tx.put(other, 'on call');"),
    'a key that is deleted by both': leaving("tx.delete('lock');"),
    'an explicit read conflict': leaving('tx.addReadConflict({ gte: other, lte: other });'),
    'the other’s key counts as written': leaving(
      'tx.addWriteConflict({ gte: other, lte: other });',
    ),
    'a counter of departures': `async function leave(tx, me) {
      if (Number((await tx.get('gone')) ?? 0) > 0) return;
      tx.put('gone', '1');
      tx.put(me, 'at home');
    }`,
    'a read conflict before the first read': leaving(
      '',
      'tx.addReadConflict({ gte: other, lte: other });',
    ),
    'a variable that guards against a second call': `let isHome = false;
      ${leaving("tx.put('lock', me); tx.onCommit(() => { isHome = true; });", 'if (isHome) return;')}`,
    'a long pause between the read and the write': leaving(
      "await new Promise((resolve) => setTimeout(resolve, 60_000)); tx.put('lock', me);",
    ),
    'a counter that is read and written, both read at once': `const leave = async (tx, me) => {
      const [ann, bob, shift] = await Promise.all(['ann', 'bob', 'shift'].map((key) => tx.get(key)));
      if (ann !== bob) return;
      tx.put('shift', String(Number(shift ?? 0) + 1));
      tx.put(me, 'at home');
    };`,
    'a scan, and everything written again': `async function leave(tx: any, me: string) {
      const doctors = await tx.scan({ gte: 'ann', lte: 'bob' }).all();
      if (doctors.filter(([, state]) => state === 'on call').length < 2) return;
      for (const [name, state] of doctors) tx.put(name, name === me ? 'at home' : state);
    }`,
  },
  wrong: {
    'as it is found': [
      KEEP_ONE_START,
      'On call at the end: no one. The order was: Ann takes a snapshot and reads bob; Bob takes a snapshot and reads ann; Ann commits; Bob commits.',
    ],
    'a read conflict on the wrong key': [
      leaving('', 'tx.addReadConflict({ gte: me, lte: me });'),
      'Bob takes a snapshot, adds a read conflict and reads ann; Ann commits; Bob commits.',
    ],
    'a variable instead of a key': [
      `let hasLeft = false;
      ${leaving('hasLeft = true;', 'if (hasLeft) return;')}`,
      'On call at the end: no one',
    ],
    'looks twice': [
      leaving("if ((await tx.get(other)) !== 'on call') tx.put(me, 'on call');"),
      'On call at the end: no one',
    ],
    'a counter that is added to, which is no conflict': [
      leaving("tx.add('shift', 1);"),
      'On call at the end: no one',
    ],
    'a key of its own': [leaving("tx.put('left ' + me, '1');"), 'On call at the end: no one'],
    'nobody ever leaves': ['async function leave() {}', 'On call at the end: Ann and Bob'],
    'without await': [
      "async function leave(tx, me) { if (tx.get('ann') === tx.get('bob')) tx.put(me, 'at home'); }",
      'put `await` before it',
    ],
    'it throws': [
      'async function leave(tx) { await tx.read("ann"); }',
      'tx.read is not a function',
    ],
  },
});

/** A program that books if this finds nothing. */
const bookingIf = (
  free: string,
) => `const keyOf = (minutes) => 'room/' + String(minutes).padStart(4, '0');
async function book(tx, start) {
  ${free}
  if (isFree) tx.put(keyOf(start), 'booked');
}`;

export const bookRoom = answers({
  id: 'serializable/book-room',
  judge: byCode(bookRoomHarness),
  right: {
    'the solution': BOOK_ROOM_SOLUTION,
    'the three keys that can overlap, read one by one': bookingIf(`
      let isFree = true;
      for (const other of [start - 30, start, start + 30])
        if (await tx.has(keyOf(other))) isFree = false;`),
    'all three at once': bookingIf(`
      const found = await tx.getMany([-30, 0, 30].map((by) => keyOf(start + by)));
      const isFree = found.every((value) => value === undefined);`),
    'a loop that ends at the first one found': bookingIf(`
      let isFree = true;
      for await (const _ of tx.scan({ gte: keyOf(start - 30), lte: keyOf(start + 30) })) {
        isFree = false;
        break;
      }`),
    'a key for each half hour': bookingIf(`
      const slots = ['slot/' + start, 'slot/' + (start + 30)];
      const isFree = (await tx.getMany(slots)).every((value) => value === undefined);
      if (isFree) for (const slot of slots) tx.put(slot, 'taken');`),
    'a key for each half hour, next to the bookings': bookingIf(`
      const slots = ['room/slot/' + start, 'room/slot/' + (start + 30)];
      const isFree = !(await tx.has(slots[0])) && !(await tx.has(slots[1]));
      if (isFree) for (const slot of slots) tx.put(slot, 'taken');`),
    'a read that doesn’t count, and a range that does': bookingIf(`
      const range = { gte: keyOf(start - 30), lte: keyOf(start + 30) };
      const isFree = (await tx.snapshot.scan(range).all()).length === 0;
      tx.addReadConflict(range);`),
  },
  wrong: {
    'as it is found': [BOOK_ROOM_START, 'Booked: 10:00 and 10:30. The order was:'],
    'the whole room': [
      bookingIf(`
        const all = await tx.scan({ prefix: 'room/' }).all();
        const isFree = all.every(([key]) => Math.abs(Number(key.slice(5)) - start) >= 60);`),
      'One transaction aborted, because its reads cover a key that the other wrote (Ann wrote room/0600, and Bob wrote room/0660).',
    ],
    'five hours on either side': [
      bookingIf(`
        const near = await tx.scan({ gt: keyOf(start - 300), lt: keyOf(start + 300) }).all();
        const isFree = near.every(([key]) => Math.abs(Number(key.slice(5)) - start) >= 60);`),
      /Ann requests 10:00 and Bob 11:00\. One transaction aborted.*Ann commits; Bob aborts; Bob takes a snapshot/,
    ],
    'one key too many, which is then ignored': [
      bookingIf(`
        const near = await tx.scan({ gt: keyOf(start - 60), lte: keyOf(start + 60) }).all();
        const isFree = near.every(([key]) => key === keyOf(start + 60));`),
      'One transaction aborted',
    ],
    'the neighbors, but not the start itself': [
      bookingIf(`
        const isFree = !(await tx.has(keyOf(start - 30))) && !(await tx.has(keyOf(start + 30)));`),
      '10:00 was booked twice',
    ],
    'half hours that are claimed even if the request fails': [
      bookingIf(`
        const slots = ['slot/' + start, 'slot/' + (start + 30)];
        const isFree = (await tx.getMany(slots)).every((value) => value === undefined);
        for (const slot of slots) tx.put(slot, 'taken');`),
      'Requests: 10:00, then 10:30, then 11:00. Booked: 10:00. Expected: 10:00 and 11:00.',
    ],
    'a list in a variable': [
      `const starts = [];
      ${bookingIf(`
        const isFree = starts.every((other) => Math.abs(other - start) >= 60);
        if (isFree) starts.push(start);`)}`,
      'Booked: 10:00 and 10:30.',
    ],
    'the right range, read so that it doesn’t count': [
      bookingIf(`
        const range = { gt: keyOf(start - 60), lt: keyOf(start + 60) };
        const isFree = (await tx.snapshot.scan(range).all()).length === 0;`),
      'Booked: 10:00 and 10:30. The order was:',
    ],
    'only what comes later': [
      bookingIf(`
        const later = await tx.scan({ gte: keyOf(start), lt: keyOf(start + 60) }).all();
        const isFree = later.length === 0;`),
      'Requests: 10:00, then 10:30. Booked: 10:00 and 10:30.',
    ],
    'both ends of the range, too': [
      bookingIf(`
        const near = await tx.scan({ gte: keyOf(start - 60), lte: keyOf(start + 60) }).all();
        const isFree = near.length === 0;`),
      'Requests: 10:00, then 11:00. Booked: 10:00.',
    ],
    'a range without await': [
      bookingIf(`const isFree = tx.scan({ prefix: 'room/' }).all().length === 0;`),
      'put `await` before it',
    ],
    'one key that lists all bookings': [
      bookingIf(`
        const starts = JSON.parse((await tx.get('all')) ?? '[]');
        const isFree = starts.every((other) => Math.abs(other - start) >= 60);
        if (isFree) tx.put('all', JSON.stringify([...starts, start]));`),
      'Ann wrote all and room/0600',
    ],
  },
});
