// The procedures of "Operate a cluster", with the commands that the page gives.

import { expect, test } from 'vitest';
import { Operator } from './operator.ts';

const FOUNDERS = { voters: [1, 2, 3], servers: 3, tolerance: 1 };

test('a storage server is added and retired', async () => {
  const operator = await Operator.withCluster();
  await operator.follow('Adding a server');
  await operator.expectSettled({ ...FOUNDERS, servers: 4 });
  // Move the replicas of a founder to the new server, so that its drain has work to do.
  await operator.attempt('drain', '13');
  await operator.waitFor('13', 'drained');
  await operator.attempt('drain', '13', '--undo');
  await operator.follow('Retiring a storage server');
  await operator.expectSettled(FOUNDERS);
  expect(operator.warnings).toEqual([]);
  await operator.expectSurvival('a');
});

test('two founders are retired', async () => {
  const operator = await Operator.withCluster();
  await operator.follow('Retiring voters');
  await operator.expectSettled({ ...FOUNDERS, voters: [3, 24, 25] });
  expect((await operator.status()).nonVoters).toEqual([]);
  expect(operator.warnings).toEqual([]);
  await operator.expectSurvival('c');
});

test('the warning of drain names a command that keeps the fault tolerance', async () => {
  const operator = await Operator.withCluster();
  await operator.run('serve d --listen 4504 --cluster 4501 --coordinator');
  await operator.waitFor('24', 'non-voter');
  await operator.run('--cluster 4501 drain 11');
  const [, command] = /run: ferrisdb (.+)$/.exec(operator.warnings.join())!;
  await operator.run(command!);
  await operator.waitFor('11', 'drained');
  await operator.expectSurvival('a', 'b');
});

test('a lost voter is replaced', async () => {
  const operator = await Operator.withCluster();
  await operator.stop(['a'], 'SIGKILL');
  await operator.waitFor('11', 'unreachable');
  await operator.follow('Replacing a server');
  await operator.expectSettled({ ...FOUNDERS, voters: [2, 3, 24] });
  expect(operator.warnings).toEqual([]);
  await operator.expectSurvival('b');
});

test('a lost voter is replaced at its own address', async () => {
  const operator = await Operator.withCluster();
  await operator.stop(['a'], 'SIGKILL');
  await operator.waitFor('11', 'unreachable');
  await operator.follow('Replacing a server', (code) => code.replace('4504', '4501'));
  await operator.expectSettled({ ...FOUNDERS, voters: [2, 3, 24] });
  expect((await operator.status()).nonVoters).toEqual([]);
  expect(operator.warnings).toEqual([]);
  await operator.expectSurvival('b');
});

test('a voter that was replaced while it was down is healthy when it returns', async () => {
  const operator = await Operator.withCluster();
  await operator.stop(['a'], 'SIGKILL');
  await operator.run('serve d --listen 4504 --cluster 4502 --coordinator');
  await operator.run('--cluster 4502 coordinate 2,3,24');
  await operator.run('serve a --http 9501');
  const url = operator.localized('http://127.0.0.1:9501/health');
  await expect.poll(async () => (await fetch(url)).text()).toBe('{"healthy":true}\n');
  await operator.waitFor('1', 'non-voter');
});

test('five voters survive two failures', async () => {
  const operator = await Operator.withCluster();
  await operator.follow('From three voters to five');
  await operator.expectSettled({ voters: [1, 2, 3, 24, 25], servers: 5, tolerance: 2 });
  expect(operator.warnings).toEqual([]);
  await operator.expectSurvival('a', 'b');
});

test('five voters become three again, with a warning', async () => {
  const operator = await Operator.withCluster();
  await operator.follow('From three voters to five');
  await operator.expectSettled({ voters: [1, 2, 3, 24, 25], servers: 5, tolerance: 2 });
  await operator.follow('From five voters to three');
  await operator.expectSettled({ ...FOUNDERS, servers: 5 });
  expect(operator.warnings).toEqual([expect.stringContaining('fault tolerance from 2 to 1')]);
  await operator.expectSurvival('a', 'd', 'e');
});

test.each(['Moving one server', 'Moving all servers'])('%s', async (procedure) => {
  const operator = await Operator.withCluster();
  await operator.follow(procedure);
  await operator.expectSettled(FOUNDERS);
  expect((await operator.status()).addresses?.[1]).toBe(operator.localized('127.0.0.1:4511'));
  await operator.expectSurvival('b');
});

test('without a quorum, status lists the voters that respond', async () => {
  const operator = await Operator.withCluster();
  await operator.stop(['a', 'b'], 'SIGKILL');
  // A surviving leader responds until it notices that it has lost the quorum.
  await expect
    .poll(() => operator.attempt('status'))
    .toMatchObject({
      status: 2,
      stderr: expect.stringContaining(operator.localized('respond: node 3 at 127.0.0.1:4503; ')),
    });
});

test('a single server grows to three voters, and a warning leaves the JSON output intact', async () => {
  const operator = await Operator.create();
  await operator.follow('From one voter to three', (code) =>
    code.replace(/.* serve .*/g, '$& --election-timeout 300'),
  );
  await operator.expectSettled({ voters: [1, 22, 23], servers: 3, tolerance: 1 });
  expect(operator.warnings).toEqual([]);

  const { stdout, stderr } = await operator.attempt('drain', '11', '--json');
  expect(JSON.parse(stdout)).toEqual({ server: 11, isDraining: true });
  expect(stderr).toContain('warning: the server of storage node 11 also runs voter 1');
  const refused = await operator.attempt('remove', '11', '--json');
  expect(JSON.parse(refused.stderr).error.code).toBe('FERRIS_INVALID_ARGUMENT');
});

test('writes are scaled, and a log server is retired', async () => {
  const operator = await Operator.withCluster();
  await operator.run('--cluster 4501 commit-path direct');
  await operator.follow('Scale writes', undefined, 'run-a-cluster');
  expect(operator.warnings).toEqual([expect.stringContaining('they have the disk space')]);
  const replicas = async () => (await operator.status()).servers.map((server) => server.replicas);
  await expect.poll(replicas).toEqual([0, 0, 0, 1, 1, 1]);
  expect((await operator.attempt('status')).stdout).toContain('(storage 11, 12, 13)');

  const { servers, addresses } = await operator.status();
  const last = addresses![servers.at(-1)!.node]!;
  const name = 'def'[
    [4504, 4505, 4506].findIndex((port) => last.endsWith(operator.localized(`:${port}`)))
  ];
  await operator.follow('Retiring a storage server', (code) =>
    code.replace('server d', `server ${name}`),
  );
  await operator.expectSettled({ voters: [1, 2, 3], servers: 5, tolerance: 1 });
  await operator.expectSurvival('a');
});
