// Tests how the figure presents a failing run of the reader's store.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { missingPhrases } from '../../../../src/kit/play/check-scenario.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import type { RecordedRun } from '../../../../src/tools/runner/recorded-run.ts';
import { scenarioOf } from '../../../../src/tools/runner/run/scenario.ts';
import { harnessOf } from '../../../../src/workshop/checks/harness.ts';
import { reportOf } from '../../chapters/answers/table.ts';

async function playerOf(step: number, file: string) {
  const code = readFileSync(`src/workshop/${file}.ts`, 'utf8');
  const harness = harnessOf(step);
  const { cases } = await reportOf({ ...harness, cases: harness.cases.slice(0, 1) }, code);
  const player = new Player(scenarioOf(cases.find(({ passed }) => !passed)?.run as RecordedRun));
  expect(missingPhrases(player.scenario, player.run)).toEqual([]);
  return player;
}

test('a store that never syncs: the figure opens at the power cut and ends with the lost data', async () => {
  const player = await playerOf(4, 'solutions/03-checksums');
  expect(player.entry?.event.type).toBe('power.cut');
  const told = player.entries.map(({ index }) => captionText(player.captionAt(index + 1)));
  expect(told).toMatchInlineSnapshot(`
    [
      "Your program starts. The disk is empty.",
      "open(files) is called.",
      "The program creates log. Its name is volatile until the directory is synced.",
      "put("bo", "2000") is called.",
      "The program appends 22 bytes to log at offset 0. They are volatile until they are synced.",
      "The power fails, and everything in memory is lost.",
      "log is lost, because its name was not durable.",
      "Power is restored. Only the files on disk remain.",
      "Your program restarts with only the data on disk.",
      "open(files) is called.",
      "The program creates log. Its name is volatile until the directory is synced.",
      "get("bo") is called.",
      "The program reads 0 bytes of log at offset 0.",
      "After the power cut, get("bo") returns undefined. The put was acknowledged, so the value should be "2000". The name of the file "log" had not been synced with syncDirectory.",
    ]
  `);
});

test('the run is summarized as the write, the fault, the damage and the verdict', async () => {
  const player = await playerOf(4, 'solutions/03-checksums');
  player.seek(0);
  expect(player.stepsAhead().map(({ caption }) => captionText(caption))).toMatchInlineSnapshot(`
    [
      "put("bo", "2000") appends 22 bytes to log. The data is volatile.",
      "The power fails. The directory was not synced, so log may be lost.",
      "log is lost, because its name was not durable.",
      "After the power cut, get("bo") returns undefined. The put was acknowledged, so the value should be "2000". The name of the file "log" had not been synced with syncDirectory.",
    ]
  `);
});

test('a store that reads incorrectly: the figure opens at the line of the last read', async () => {
  const player = await playerOf(1, 'start');
  expect(player.cursor).toBe(player.length - 1);
  const line = readFileSync('src/workshop/start.ts', 'utf8').split('\n')[
    (player.state.line as number) - 1
  ];
  expect(line).toContain('this.log.read(0, bytes)');
});

test('deleted files that reappear are named', { tags: 'extended' }, async () => {
  const player = await playerOf(10, 'solutions/09-compaction');
  expect(captionText(player.caption)).toMatchInlineSnapshot(
    `"The power fails. The directory was not synced, so 000002.table, 000003.log may reappear after being deleted."`,
  );
});
