// Tests the completions that the build derives for the editable functions.

import { afterAll, expect, test } from 'vitest';
import { completionsOf } from '../../../../src/build/completions.ts';
import { checkFiles } from '../../../../src/build/type-checker.ts';
import type { AnyTrial } from '../../../../src/kit/play/trial.ts';
import { nameAt, namesAfter } from '../../../../src/tools/runner/known-names.ts';

const modules = import.meta.glob<{ trial?: AnyTrial }>('../../../../src/chapters/*/*/trial.ts', {
  eager: true,
});
const editables = Object.values(modules).flatMap(({ trial }) => trial?.editable ?? []);
const files = checkFiles(editables.map(({ path }) => path));
afterAll(files.close);
const names = new Map(editables.map((one) => [one.symbol, completionsOf(files, one)]));

const offered = (symbol: string, code: string) =>
  namesAfter(names.get(symbol)!, code, code)?.map(({ name }) => name);

test.each([
  ['decideVote', 'if (!core.log.', 'lastIndex'],
  ['decideVote', 'message.la', 'lastTerm'],
  ['decideVote', '// A comment.\n  core.', 'vote'],
  ['decideVote', 'const own = core.log;\nown.', 'lastIndex'],
  ['advanceCommit', '[...leadership.', 'firstIndex'],
  ['advanceCommit', 'core\n  .log\n  .', 'lastIndex'],
  ['Logs.append', 'this.#log?.', 'durableBytes'],
  ['Logs.append', 'payloads.', 'length'],
  ['LogReader.at', 'this.#frameAt(offset, f(0))!.', 'size'],
  ['Scan.#forward', 'this.#e', '#entries'],
  ['Committer.#conflictOf', 'snapshot.', 'changeIn'],
  ['RetentionPolicy.#takeDelete', 'this.#rules.', 'isDeeper'],
  ['RunSet.walk', 'visitor.', 'visit'],
])('in %s, %j offers %s', (symbol, code, name) => {
  expect(offered(symbol, code)).toContain(name);
});

test.each(['other.core.', 'core.term.', 'const own = own;\nown.'])('%j offers nothing', (code) => {
  expect(offered('decideVote', code)).toEqual([]);
});

test('the private members of other objects are not offered', () => {
  expect(offered('decideVote', 'core.log.')?.join()).not.toContain('#');
});

test('the name at the cursor has its signature and its doc comment', () => {
  const known = nameAt(names.get('decideVote')!, 'core.log.isUpToDate(', 12);
  expect(known?.signature).toMatch(/^isUpToDate\(\w+, \w+\): boolean$/);
  expect(known?.message).not.toBe('');
});
