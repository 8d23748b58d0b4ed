// The stops of the tour. Each shows one figure in its opening state, without its page, and names one
// button to press. TourStop.astro draws the banner, and tests/site/pages/tour.extended.spec.ts walks the whole tour.

export interface Stop {
  readonly title: string;
  /** One sentence that says what to look for. */
  readonly text: string;
  /** The page whose first figure is shown. */
  readonly page: string;
  /** The label of the figure's suggested press. */
  readonly press: string;
}

/** A page has at most one stop. */
export const stops: readonly Stop[] = [
  {
    title: 'See a row twice',
    text: 'A SQL query with OFFSET counts rows from the start, so an insert shifts every later page.',
    page: 'sql/pagination',
    press: 'Insert, then next page',
  },
  {
    title: 'Lose an acknowledged write',
    text: 'If a database is set to acknowledge a write before it is on disk, a power cut can erase the write.',
    page: 'durability/acknowledged-writes',
    press: 'Cut the power',
  },
  {
    title: 'Append to the log',
    text: 'Every write first becomes a record in a log, with a checksum that reveals damage.',
    page: 'durability/log-bytes',
    press: 'Append',
  },
  {
    title: 'Flush the memtable',
    text: 'Writes collect in memory, and then go to disk together as one sorted file.',
    page: 'tree/memtable',
    press: 'Flush to a table',
  },
  {
    title: 'Cause write skew',
    text: 'Two transactions that are each correct can break a rule when they overlap.',
    page: 'transactions/isolation',
    press: 'Overlap',
  },
  {
    title: 'Elect a leader',
    text: 'When the leader of five servers fails, the others elect a new one by majority vote.',
    page: 'distribution/election',
    press: 'Crash the leader',
  },
  {
    title: 'Crash during a transfer',
    text: 'Ann and Bob are on different servers, yet a crash cannot leave their transfer half done.',
    page: 'distribution/commit',
    press: 'Crash the leader midway',
  },
  {
    title: 'Break the whole cluster',
    text: 'All of these parts now work together, and the total balance survives whatever you break.',
    page: 'lab/database',
    press: 'Kill the leader',
  },
  {
    title: 'Break the bank',
    text: 'Now fsync is off, and it is your turn. Make a payment, and then find a way to lose it.',
    page: 'challenges/fsync',
    press: 'Ann pays Bob $30',
  },
];

/** Returns a stop's URL, relative to the base. */
export function addressOf(stop: Stop): string {
  return `${stop.page}/?tour=${stops.indexOf(stop) + 1}`;
}
