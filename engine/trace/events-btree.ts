// The trace events of the B-tree. See events.ts for the conventions.

/** A B-tree event. `tree` is a file number, and `page` is a page number in that file. */
export type BTreeEvent =
  /** The tree was opened at this commit. All fields are 0 if there is no commit. */
  | {
      readonly type: 'btree.open';
      readonly tree: number;
      readonly commit: number;
      readonly root: number;
      readonly entries: number;
      readonly height: number;
    }
  /** A page was read after a cache miss. `level` is 0 for a leaf. */
  | {
      readonly type: 'btree.page.read';
      readonly tree: number;
      readonly page: number;
      readonly level: number;
      readonly size: number;
    }
  /** A new node was written. `replaces` is the page that it was copied from, or 0. */
  | {
      readonly type: 'btree.page.write';
      readonly tree: number;
      readonly page: number;
      readonly level: number;
      readonly entries: number;
      readonly firstKey: Uint8Array;
      readonly replaces: number;
    }
  /** An overflowing node was split: `left` entries stay, and `right` move to a new node. */
  | {
      readonly type: 'btree.split';
      readonly level: number;
      readonly left: number;
      readonly right: number;
      readonly separator: Uint8Array;
    }
  /** An underfull node was merged with its sibling. */
  | { readonly type: 'btree.merge'; readonly level: number; readonly entries: number }
  /** A new root was committed. `freed` lists the pages that became unreachable. */
  | {
      readonly type: 'btree.commit';
      readonly tree: number;
      readonly commit: number;
      readonly page: number;
      readonly root: number;
      readonly freed: readonly number[];
    }
  /** All reachable pages were copied to a new file. */
  | {
      readonly type: 'btree.vacuum';
      readonly from: number;
      readonly to: number;
      readonly pages: number;
    };
