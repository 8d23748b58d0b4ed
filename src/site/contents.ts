/**
 * The book's planned table of contents. Unwritten pages are listed without a `slug`. When you
 * write a page, add its `slug` here and its entry in the sidebar.
 */

/** A page's number and title, and its path relative to the base if the page exists. */
export type Chapter = { number: string; title: string; slug?: string };

/** A part of the book. */
export type Part = { letter: string; title: string; chapters: Chapter[] };

/**
 * Builds a part from its chapter titles. The second half of a split page has an explicit number,
 * such as `4b`, so that later chapters keep their numbers.
 */
function part(
  letter: string,
  title: string,
  first: number,
  chapters: (string | [title: string, slug: string, number?: string])[],
): Part {
  let next = first;
  return {
    letter,
    title,
    chapters: chapters.map((chapter) => {
      if (typeof chapter === 'string') return { number: String(next++), title: chapter };
      const [title, slug, number = String(next++)] = chapter;
      return { number, title, slug };
    }),
  };
}

export const parts: Part[] = [
  part('A', 'One node, in memory', 1, [
    ['Build a key-value store', 'memory/key-value-store'],
    ['Order', 'memory/order'],
    ['TypeScript by example', 'memory/typescript'],
  ]),
  part('B', 'Durability', 4, [
    ['Files, sync and crash', 'durability/files-sync-crash'],
    ['Acknowledged writes', 'durability/acknowledged-writes', '4b'],
    ['The log’s bytes', 'durability/log-bytes'],
    ['Group commit and rotation', 'durability/group-commit'],
    ['Recovery', 'durability/recovery'],
  ]),
  part('C', 'The LSM tree', 8, [
    ['Skip list', 'tree/skip-list'],
    ['Memtable freeze and flush', 'tree/memtable'],
    ['SSTable', 'tree/table'],
    ['Bloom filter', 'tree/bloom-and-compression'],
    ['Compressed blocks', 'tree/compressed-blocks', '11b'],
    ['Read path and iterators', 'tree/read-path'],
    ['Block cache', 'tree/block-cache', '12b'],
    ['Compaction', 'tree/compaction'],
    ['Manifest, garbage, backup', 'tree/manifest'],
    ['LSM against B-tree', 'tree/b-tree'],
  ]),
  part('D', 'Transactions', 16, [
    ['MVCC', 'transactions/mvcc'],
    ['Isolation and its anomalies', 'transactions/isolation'],
    ['Serializable by validation', 'transactions/serializable'],
    ['Retries and long transactions', 'transactions/retries'],
  ]),
  part('E', 'Distribution', 20, [
    ['Messages, time, failure detection', 'distribution/messages'],
    ['Election', 'distribution/election'],
    ['Replication and commit', 'distribution/replication'],
    ['Raft on a real log', 'distribution/real-log'],
    ['Snapshots', 'distribution/snapshots'],
    ['Membership', 'distribution/membership'],
    ['Linearizability', 'distribution/linearizability'],
    ['Ranges and routing', 'distribution/ranges'],
    ['Distributed commit', 'distribution/commit'],
    ['Splitting and moving ranges', 'distribution/moving'],
  ]),
  part('F', 'The whole machine', 30, [
    ['Metrics, load, back-pressure', 'operation/load'],
    ['Deterministic simulation', 'operation/simulation'],
    ['One put, from keystroke to bytes', 'operation/one-put'],
    ['Where it could go', 'operation/where-next'],
    ['Lab', 'lab/benchmarks'],
  ]),
];
