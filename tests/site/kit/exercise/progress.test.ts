// Tests saved progress, including storage that holds arbitrary data or cannot be written.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  countOf,
  DRAFT_CHARACTERS_MAX,
  merged,
  NO_PROGRESS,
  type Progress,
  parseProgress,
  parseProgressFile,
  progressFile,
  progressOf,
  progressText,
  withAnswer,
  withAttempt,
  withDraft,
  withHints,
} from '../../../../src/kit/exercise/progress.ts';
import { ProgressStorage, type TextStorage } from '../../../../src/kit/exercise/progress-keeper.ts';
import { PROGRESS_KEY } from '../../../../src/kit/page/progress-key.ts';
import { pageOf } from '../../../../src/site/exercise-pages.ts';

const ID = 'recovery/replay-twice';
const SOME = withDraft(
  withAnswer(withHints(withAttempt(NO_PROGRESS, ID, true, '2026-03-14'), ID, 2), 'a/b', 'torn'),
  ID,
  'let x;',
);

test.each([
  ['recovery/replay-twice', 'recovery'],
  ['read-path/scan', 'block-cache'],
  ['workshop/step-4', 'workshop/recovery'],
  ['workshop/raft-step-2', 'workshop/raft/retries'],
])('%s is on the page %s', (id, page) => {
  expect(pageOf(id)).toBe(page);
});

/** Text as this site writes it, with any values in its place. */
const likeOurs = fc
  .record({
    format: fc.constantFrom('ferrisdb progress', 'other', 1),
    version: fc.constantFrom(1, 0, -1, 0.5, '1', null),
    exercises: fc.dictionary(
      fc.constantFrom(ID, 'a/b', '__proto__', 'constructor', '', 'A/B', 'a/b/c'),
      fc.oneof(
        fc.record(
          {
            attempts: fc.anything(),
            hints: fc.anything(),
            solved: fc.oneof(fc.string(), fc.constantFrom('2026-03-14', '2026-99-99')),
            answer: fc.anything(),
            draft: fc.anything(),
          },
          { requiredKeys: [] },
        ),
        fc.anything(),
      ),
    ),
  })
  .map((value) => JSON.stringify(value) ?? '');

const anyText = fc.oneof(fc.string(), fc.json(), likeOurs);

function expectValid(progress: Progress): void {
  for (const [id, { attempts, hints, solved, answer, draft }] of progress) {
    expect(id).toMatch(/^[a-z0-9-]+\/[a-z0-9-]+$/);
    for (const count of [attempts, hints]) expect(Number.isSafeInteger(count)).toBe(true);
    if (solved !== undefined) expect(new Date(solved).toISOString()).toContain(solved);
    expect(['string', 'undefined']).toContain(typeof answer);
    expect(['string', 'undefined']).toContain(typeof draft);
  }
}

describe('text', () => {
  test('any text is tolerated and parses to valid progress', { tags: 'extended' }, async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        const parsed = parseProgress(text);
        if (parsed.kind === 'progress') {
          expectValid(parsed.progress);
          expect(parseProgress(progressText(parsed.progress))).toEqual(parsed);
        }
      }),
      { numRuns: 1000 },
    );
  });

  test('round-trips', () => {
    expect(parseProgress(progressText(SOME))).toEqual({ kind: 'progress', progress: SOME });
  });

  test('a file contains no code, on export or on import', () => {
    expect(progressFile(SOME)).not.toContain('let x');
    const parsed = parseProgressFile(progressText(SOME));
    expect(parsed.kind === 'progress' && progressOf(parsed.progress, ID)).toEqual({
      attempts: 1,
      hints: 2,
      solved: '2026-03-14',
    });
  });

  test('an invalid entry is dropped without affecting the others', () => {
    const text = progressText(SOME).replace('"a/b":{', '"a/b":[],"c/d":{');
    const parsed = parseProgress(text);
    expect(parsed.kind === 'progress' && [...parsed.progress.keys()]).toEqual([ID, 'c/d']);
  });

  test('a newer version and oversized text are distinguished', () => {
    expect(parseProgress('{"format":"ferrisdb progress","version":2}').kind).toBe('newer');
    expect(parseProgress(' '.repeat(4_000_001)).kind).toBe('unreadable');
  });
});

describe('recording progress', () => {
  test('attempts are counted until the exercise is solved, and the first date is kept', () => {
    let progress = withAttempt(NO_PROGRESS, ID, false, '2026-03-13');
    progress = withAttempt(progress, ID, true, '2026-03-14');
    progress = withAttempt(progress, ID, true, '2026-03-15');
    expect(progressOf(progress, ID)).toEqual({ attempts: 2, hints: 0, solved: '2026-03-14' });
  });

  test('reopening a hint does not count as another hint', () => {
    expect(withHints(withHints(NO_PROGRESS, ID, 3), ID, 1).get(ID)?.hints).toBe(3);
  });

  test('a draft over the limit leaves the previous draft in place', () => {
    const long = 'x'.repeat(DRAFT_CHARACTERS_MAX + 1);
    expect(withDraft(SOME, ID, long).get(ID)?.draft).toBe('let x;');
  });

  test('a draft that the writer has not seen is kept, and is never exported', () => {
    expect(withDraft(SOME, ID, 'let y;', 'let x;').get(ID)?.displaced).toBeUndefined();
    const both = withDraft(SOME, ID, 'let y;', 'let w;');
    expect(both.get(ID)).toMatchObject({ draft: 'let y;', displaced: ['let x;'] });
    expect(withDraft(both, ID, 'let x;').get(ID)?.displaced).toEqual(['let y;']);
    expect(parseProgress(progressText(both))).toEqual({ kind: 'progress', progress: both });
    expect(progressFile(both)).not.toContain('let ');
    expect(
      JSON.stringify(parseProgressFile(progressText(both)), (_, value) =>
        value instanceof Map ? [...value] : value,
      ),
    ).not.toContain('let ');
  });

  test('merging takes the better of both, whatever the order', () => {
    const other = withHints(withAttempt(NO_PROGRESS, ID, true, '2026-01-02'), 'c/d', 1);
    const both = merged(SOME, other);
    expect(progressOf(both, ID).solved).toBe('2026-01-02');
    expect(progressOf(both, ID).draft).toBe('let x;');
    expect(countOf(both)).toEqual(countOf(merged(other, SOME)));
    expect(countOf(both)).toEqual({ solved: 1, tried: 0, predicted: 1 });
  });
});

class FakeStorage implements TextStorage {
  readonly texts = new Map<string, string>();
  full = false;

  getItem(key: string): string | null {
    return this.texts.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    if (this.full) throw new DOMException('full', 'QuotaExceededError');
    this.texts.set(key, value);
  }
  removeItem(key: string): void {
    this.texts.delete(key);
  }
}

const solve = (progress: Progress) => withAttempt(progress, ID, true, '2026-03-14');
const hint = (progress: Progress) => withHints(progress, 'a/b', 1);

describe('persistence', () => {
  test('reads and updates work with any stored value', { tags: 'extended' }, async () => {
    await fc.assert(
      fc.property(anyText, (text) => {
        const storage = new FakeStorage();
        storage.texts.set(PROGRESS_KEY, text);
        const keeper = new ProgressStorage(() => storage);
        expectValid(keeper.read());
        expect(keeper.change(hint).get('a/b')?.hints).toBeGreaterThanOrEqual(1);
        expect(new ProgressStorage(() => storage).read().has('a/b')).toBe(true);
      }),
      { numRuns: 300 },
    );
  });

  test('progress is kept in memory when storage is blocked', () => {
    const keeper = new ProgressStorage(() => {
      throw new DOMException('denied', 'SecurityError');
    });
    keeper.change(solve);
    expect(keeper.change(hint).size).toBe(2);
    expect(keeper.kept).toBe('here only');
    expect(keeper.forget().size).toBe(0);
  });

  test('a write that full storage rejected is retried once there is room', () => {
    const storage = new FakeStorage();
    const keeper = new ProgressStorage(() => storage);
    storage.full = true;
    keeper.change(solve);
    expect(keeper.kept).toBe('here only');
    storage.full = false;
    keeper.change(hint);
    expect(keeper.kept).toBe('kept');
    expect(new ProgressStorage(() => storage).read().size).toBe(2);
  });

  test('two tabs merge their progress, and neither restores what the other deleted', () => {
    const storage = new FakeStorage();
    const [one, two] = [new ProgressStorage(() => storage), new ProgressStorage(() => storage)];
    one.change(solve);
    two.change(hint);
    expect(one.read().size).toBe(2);
    two.forget();
    expect(one.change(hint).size).toBe(1);
  });

  test('a rejected write is still reported after a later read', () => {
    const storage = new FakeStorage();
    const keeper = new ProgressStorage(() => storage);
    storage.full = true;
    keeper.change(solve);
    keeper.read();
    expect(keeper.kept).toBe('here only');
  });

  test('a retried write keeps the drafts that another tab saved in the meantime', () => {
    const storage = new FakeStorage();
    const [one, two] = [new ProgressStorage(() => storage), new ProgressStorage(() => storage)];
    one.change((progress) => withDraft(withDraft(progress, 'a/b', 'old'), ID, 'old'));
    storage.full = true;
    one.change((progress) => withDraft(progress, ID, 'one', 'old'));
    storage.full = false;
    two.change((progress) => withDraft(progress, ID, 'two', 'old'));
    two.change((progress) => withDraft(progress, 'a/b', 'new', 'old'));
    one.change(solve);
    expect(two.read().get('a/b')).toEqual({ attempts: 0, hints: 0, draft: 'new' });
    expect(two.read().get(ID)).toMatchObject({ draft: 'one', displaced: ['two'] });
  });

  test('progress that is too large to read back does not replace the stored progress', () => {
    const storage = new FakeStorage();
    const keeper = new ProgressStorage(() => storage);
    const long = 'x'.repeat(DRAFT_CHARACTERS_MAX);
    const ids = Array.from({ length: 40 }, (_, index) => `a/b-${index}`);
    keeper.change(solve);
    keeper.change((progress) => ids.reduce((all, id) => withDraft(all, id, long), progress));
    expect(keeper.kept).toBe('here only');
    expect(new ProgressStorage(() => storage).read().get(ID)?.solved).toBe('2026-03-14');
  });

  test('data stored by a newer version is left alone', () => {
    const storage = new FakeStorage();
    const newer = '{"format":"ferrisdb progress","version":2}';
    storage.texts.set(PROGRESS_KEY, newer);
    const keeper = new ProgressStorage(() => storage);
    expect(keeper.change(solve).size).toBe(1);
    keeper.forget();
    expect(keeper.kept).toBe('newer site');
    expect(storage.texts.get(PROGRESS_KEY)).toBe(newer);
  });
});
