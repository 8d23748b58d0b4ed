// The stops of the tour, which follows the reader's write from one log to a cluster. scenes.ts has
// the scene of each, and content/docs/tour.mdx has the recap.

export interface Stop {
  readonly title: string;
  /** The chapter that explains the stop. */
  readonly page: string;
}

export const stops: readonly Stop[] = [
  { title: 'Lose a write', page: 'durability/acknowledged-writes' },
  { title: 'Sync it to the log', page: 'durability/log-bytes' },
  { title: 'Survive a power cut', page: 'durability/recovery' },
  { title: 'Remove the sync', page: 'durability/acknowledged-writes' },
  { title: 'Make it quick to find', page: 'tree/skip-list' },
  { title: 'Move it to a table', page: 'tree/memtable' },
  { title: 'Copy it to a majority', page: 'distribution/replication' },
  { title: 'Lose the leader', page: 'distribution/election' },
  { title: 'Compete for it', page: 'distribution/commit' },
];

/** Returns the anchor of a stop, counting from 0. The recap follows the last. */
export function anchorOf(index: number): string {
  return index < stops.length ? `stop-${index + 1}` : 'recap';
}

/** Returns the index of the stop that a URL's fragment selects, or -1. */
export function stopOf(fragment: string): number {
  return fragment === '' ? 0 : stops.findIndex((_, at) => `#${anchorOf(at)}` === fragment);
}
