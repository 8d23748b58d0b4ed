import { expect, test } from 'vitest';
import { joinValues, splitGroup, splitValues } from '../../../engine/api/worker/protocol.ts';
import { GetBatcher } from '../../../engine/api/worker/remote-backend.ts';
import type { WorkerClient } from '../../../engine/api/worker/worker-client.ts';
import { text, utf8 } from '../../../engine/base/bytes.ts';

/** Answers each key with itself, but for "none", and fails at "damaged". */
function echo(calls: string[], ended = false): WorkerClient {
  const answerTo = (key: Uint8Array) => {
    if (text(key) === 'damaged') throw new Error('damaged');
    return text(key) === 'none' ? undefined : key;
  };
  const link = {
    ended,
    async call(call: string, { key, keys }: { key: Uint8Array; keys: Uint8Array }) {
      calls.push(call);
      return call === 'get' ? answerTo(key) : joinValues(splitGroup(keys).map(answerTo));
    },
  };
  return link as unknown as WorkerClient;
}

const ask = (gets: GetBatcher, keys: readonly string[], snapshot?: number) =>
  Promise.allSettled(keys.map((key) => gets.add(utf8(key), snapshot))).then((all) =>
    all.map((each) =>
      each.status === 'rejected' ? (each.reason as Error) : each.value && text(each.value),
    ),
  );

test('gets in one tick are batched into one call, and each gets its own result', async () => {
  const calls: string[] = [];
  const gets = new GetBatcher(echo(calls));
  expect(await ask(gets, ['a', 'none', '', 'a'])).toEqual(['a', undefined, '', 'a']);
  expect(calls).toEqual(['getJoined']);
  expect(await ask(gets, ['alone'])).toEqual(['alone']);
  expect(calls).toEqual(['getJoined', 'get']);
});

test('gets at different snapshots use separate calls', async () => {
  const calls: string[] = [];
  const gets = new GetBatcher(echo(calls));
  await Promise.all([ask(gets, ['a', 'b'], 1), ask(gets, ['a', 'b'], 2), ask(gets, ['a', 'b'])]);
  expect(calls).toEqual(['getJoined', 'getJoined', 'getJoined']);
});

test('a failed get does not affect the others', async () => {
  const gets = new GetBatcher(echo([]));
  expect(await ask(gets, ['a', 'damaged', 'none'])).toEqual(['a', new Error('damaged'), undefined]);
});

test('gets are not retried after the worker has terminated', async () => {
  const calls: string[] = [];
  const gets = new GetBatcher(echo(calls, true));
  expect(await ask(gets, ['a', 'damaged'])).toEqual([new Error('damaged'), new Error('damaged')]);
  expect(calls).toEqual(['getJoined']);
});

test('batched values survive a round trip', () => {
  const values = [utf8('a'), undefined, new Uint8Array(0), undefined, new Uint8Array(300).fill(9)];
  expect(splitValues(joinValues(values))).toEqual(values);
  expect(splitValues(joinValues([]))).toEqual([]);
});
