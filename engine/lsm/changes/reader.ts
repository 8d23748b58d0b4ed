// Reads a store's change log a page at a time.
//
// 1. Only durable commits are returned, so a crash cannot undo anything that a consumer has seen.
// 2. Nothing stays open between pages. The reader only remembers where recent pages ended, so that
//    the next page does not have to search its segment. Any other position costs one such search.

import { copyOf } from '../../base/bytes.ts';
import { isFerrisError } from '../../base/errors.ts';
import type { Files } from '../../env/files.ts';
import {
  type ChangePage,
  comparePositions,
  formatPosition,
  type LoggedCommit,
  type Position,
  positionExpired,
  positionUnknown,
  samePosition,
} from '../change-log.ts';
import { type Bookmark, readSegment, type StoredCommit } from './read-segment.ts';
import type { Segments } from './segments.ts';

const PAGE_BYTES = 1 << 20;
/** Counted for each commit, which bounds the number of small commits in a page. */
const COMMIT_BYTES = 128;
const BOOKMARKS_MAX = 1024;

export class ChangeReader {
  readonly #files: Files;
  /** The ends of recent pages by position, oldest first. */
  readonly #bookmarks = new Map<string, Bookmark>();

  constructor(files: Files) {
    this.#files = files;
  }

  /** Implements `ChangeLog.read`. */
  read(segments: Segments, after: Position, durableSequence: number): ChangePage {
    if (after.log !== segments.oldest.log) throw positionUnknown(after);
    if (comparePositions(after, segments.oldest) < 0) throw positionExpired(segments.oldest);
    const commits: LoggedCommit[] = [];
    let last: Bookmark | undefined;
    let bytes = 0;
    try {
      for (const { writes, isPartial, ...bookmark } of this.#commitsAfter(segments, after)) {
        const { position } = bookmark;
        if (position.version > durableSequence) break; // a crash could still undo this commit
        commits.push({ position, writes: copyOf(writes), openEnded: [], isPartial });
        last = bookmark;
        bytes += COMMIT_BYTES + writes.length;
        if (bytes >= PAGE_BYTES) break;
      }
    } catch (error) {
      // Return the commits before the damage. The next page starts with the error.
      if (last === undefined || !isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;
    }
    if (last !== undefined) this.#remember(last);
    return { commits, more: !samePosition(last?.position ?? after, segments.newest) };
  }

  /** @throws FERRIS_POSITION_UNKNOWN unless `after` is the oldest position or that of a commit */
  *#commitsAfter(
    { list, oldest }: Segments,
    after: Position,
  ): Generator<StoredCommit & { isPartial: boolean }> {
    const first = list.findLastIndex(({ last }) => comparePositions(last, after) <= 0) + 1;
    let from: Bookmark = { position: list[first - 1]?.last ?? oldest };
    if (!samePosition(from.position, after))
      from = this.#bookmarks.get(formatPosition(after)) ?? from;
    let isFound = samePosition(from.position, after);
    for (let i = first, segment = list[i]; segment !== undefined; segment = list[++i]) {
      for (const commit of readSegment(this.#files, segment, from)) {
        const { position } = commit;
        if (isFound) {
          const { last } = samePosition(position, segment.last)
            ? (list[i + 1] ?? segment)
            : segment;
          const isPartial = last.version === position.version && last.index > position.index;
          yield { ...commit, isPartial };
        } else if (comparePositions(position, after) >= 0) {
          if (!samePosition(position, after)) throw positionUnknown(after);
          isFound = true;
          this.#remember(commit);
        }
      }
      from = { position: segment.last };
    }
    if (!isFound) throw positionUnknown(after);
  }

  #remember({ position, offset, key }: Bookmark): void {
    this.#bookmarks.set(formatPosition(position), { position, offset, key });
    const [oldest = ''] = this.#bookmarks.keys();
    if (this.#bookmarks.size > BOOKMARKS_MAX) this.#bookmarks.delete(oldest);
  }
}
