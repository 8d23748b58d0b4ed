// The links of the symptoms page: each opens its figure on a caption that states the cause.

import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { Player } from '../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../src/kit/text/caption.ts';
import { figureOf, momentOf } from '../../../src/site/moment-of.ts';
import { moments } from '../../../src/site/symptoms.ts';
import { sourceOf } from '../../../src/site/title-of.ts';

const NAMES = Object.keys(moments).sort();

// A moment in two entries would lead back to the wrong one.
test('the page links to every moment once', () => {
  const source = readFileSync('content/docs/symptoms.mdx', 'utf8');
  expect(source.match(/(?<=\.\.\.moments\.)\w+/g)?.sort()).toEqual(NAMES);
});

test('every moment names the page of its figure, which gets the banner', () => {
  for (const { figure, page } of Object.values(moments)) expect(page).toBe(figureOf(figure).page);
});

test('every section to which a banner leads exists', () => {
  const idOf = (heading: string) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-');
  for (const { page, section } of Object.values(moments)) {
    const source = sourceOf(page);
    const ids = [...source.matchAll(/(?<=^## ).*/gm)].map(([heading]) => idOf(heading));
    if (section && !source.includes(` id="${section}"`)) expect(ids, page).toContain(section);
  }
});

// The snapshot names each page, so that `npm run record` updates it for that page's chapter.
test('every link opens on the cause', { tags: 'extended' }, async () => {
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => {});
  const causes: string[] = [];
  for (const [name, moment] of Object.entries(moments)) {
    const player = new Player(figureOf(moment.figure).scenario);
    await player.open(momentOf(moment).fragment);
    expect(player.run.error, name).toBeUndefined();
    expect(player.run.history.actions, name).toEqual(moment.actions);
    causes.push(`${name} in ${moment.page}: ${captionText(player.caption)}`);
  }
  expect(causes).toMatchInlineSnapshot(`
    [
      "fullScan in sql/indexes: The table is not sorted by customer, so the query read all 120 rows to find 4. Add an index, and compare.",
      "ignoredIndex in sql/indexes: The index is ignored, so the query reads all 18 rows to find 4. The index does not start with lower(status).",
      "staleStatistics in sql/planner: The query read 2,002 keys, because the planner expected 1 entry where there are 1,001. Run ANALYZE.",
      "queryLoop in sql/joins: With a query for each name, the loop took 101 round trips, and the page waited for 202 ms. Now load the same page with a join.",
      "deepOffset in sql/pagination: For page 1,000, OFFSET read 3,000 keys, including every earlier page. The cursor read only 3.",
      "repeatedRow in sql/pagination: OFFSET returned order 13 twice, because the insert shifted the positions. The cursor continues from a key, which does not move.",
      "syncPerWrite in durability/group-commit: Committed separately, 24 rows wait for 24 syncs and take 48.0 ms. Together, they need 1 sync and 2.0 ms.",
      "unshrunkFile in sql/vacuum: VACUUM removes 900 dead versions, but the file still has 125 pages, because its last page is in use.",
      "oldVersions in sql/vacuum: VACUUM removes 0 dead versions and has to keep 1,000, because they were replaced after the open transaction 668 started.",
      "growingLog in transactions/mvcc: The open reader makes FerrisDB keep 32 versions instead of 16. PostgreSQL’s rule keeps 80, and more after every round.",
      "doubleCharge in challenges/double-payment: Leader A treats the retry as a new commit, which conflicts with the first. The laptop runs the whole transfer again.",
      "lostUpdate in transactions/races: Both transactions committed, but the credit is 130 instead of 150. Bob added to a stale 100, and overwrote Ann’s 20.",
      "duplicate in transactions/races: Both checks ran before either commit, so 2 users are now named crab.",
      "oldSnapshot in transactions/mvcc: A new reader sees crab at $11. The reader at 4 ignores write 5, which came after it started, so its result does not change.",
      "staleReplica in distribution/replica-lag: Ann sees Oslo, although she just saved Rome. Record 2 is still on its way to C.",
      "staleCache in operation/change-streams: The application restarts with no record of the missing write. Customers see $12 and pay $14, and waiting will not fix it.",
      "failover in distribution/replica-lag: Ann reloads from B, and sees Oslo again. B never received record 2, so an acknowledged write is lost.",
      "powerCut in durability/acknowledged-writes: Order 2 was acknowledged and then lost: with sync normal, the store acknowledges a write without waiting for the disk.",
      "badDelete in operation/backups: Replication copied the mistake, and last night’s backup restores only 3 of the 8 orders. Restore to a later time.",
      "deadlock in sql/locks: Deadlock: T2 waits for T1, which waits for T2. Aborting one victim, here T2, breaks the cycle.",
      "gapLock in sql/locks: Both locked the gap of the missing rows, so each insert waits: a deadlock, although they share no row.",
      "sharedLock in sql/locks: Both transactions wait to upgrade their shared locks: a deadlock on a single row.",
      "lockWait in sql/locks: T2 waits, because Ann’s row is locked by T1. There is no cycle, so this is not a deadlock.",
      "sqliteBusy in sql/locks: This wait would be a deadlock, so SQLite fails T2’s UPDATE at once: “database is locked”.",
      "conflict in transactions/serializable: Ann aborts, because Bob wrote orders 2, 5 and 9 inside the range of the table that she read.",
      "staleSequence in sql/rows: The sequence returns 3, but an imported row has that ID, so the insert fails with “duplicate key value”.",
      "skippedId in sql/rows: The insert is rolled back, but the sequence is not, so it skips ID 3.",
      "lockQueue in sql/migrations: Every new statement on the table is now blocked, although the migration has not even started.",
      "leak in operation/load: The requests that threw never released their connections, so the next request times out waiting for a connection.",
      "overload in operation/load: The servers complete only about 370 per second, so 230 requests are queued, and the wait has raised the p99 latency to 482 ms.",
      "closedConnection in operation/load: The server closed the idle connections, so the next request gets a closed connection and fails with “server has gone away”.",
      "corruption in durability/log-bytes: Recovery computes the checksum of record 2, and it doesn’t match the stored one.",
    ]
  `);
});
