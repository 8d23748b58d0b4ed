// Test cases for the idempotent replay exercise. The reader writes `apply(state, record)` so that
// an interrupted recovery can safely run again.
//
//     log       | A +5 | B +2 | A +5 | ...        an engine log on a simulated disk
//     recovery    apply, store the state, apply, store ... POWER CUT
//     recovery    from the first record again, with the stored state
//
// The engine writes and replays the log. The state is plain data defined by the reader, and the
// exercise assumes that it is stored atomically after each call. Each recovery restarts the
// reader's program, so its variables do not survive a power cut.

import {
  FaultyFiles,
  isFerrisError,
  LogWriter,
  Random,
  recoverLogs,
  text,
  utf8,
  WAL_FORMAT,
} from '../../../../kit/engine.ts';
import type { Answer, Case, Harness, Program } from '../../../../tools/runner/harness.ts';
import { shown } from '../../../../tools/runner/shown.ts';

/** The argument that the reader's function receives for each log record. */
interface Deposit {
  /** The record's offset in the log. Offsets are strictly increasing. */
  readonly offset: number;
  readonly account: string;
  readonly amount: number;
}

type Payment = readonly [account: string, amount: number];
type Balances = Record<string, unknown>;

const LOG = { fileNumber: 1, fileName: '000001.wal' } as const;

/** A simulated machine with a log on disk and the state that the reader's function maintains. */
class Machine {
  /** The reader's program, which is restarted for each recovery. */
  readonly #program: Program;
  #disk = new FaultyFiles({ random: new Random(1) });
  readonly #writer: LogWriter;
  /** The stored state, as JSON. */
  #stored = '{"balances":{}}';

  constructor(program: Program) {
    this.#program = program;
    const place = { createdMs: 0, previousLog: 0, previousEndBytes: 0 };
    this.#writer = LogWriter.create(this.#disk, { ...LOG, ...place, format: WAL_FORMAT });
  }

  /** Appends payments to the log. They affect the state only when the log is replayed. */
  log(payments: readonly Payment[]): void {
    for (const payment of payments) this.#writer.append(utf8(JSON.stringify(payment)));
    this.#writer.sync();
  }

  /** Replays the entire log. */
  recover(): void {
    const apply = this.#program.restart();
    this.#recover((record) => this.#replay(apply, record));
  }

  /** Replays `records` records, then cuts the power and restarts the disk. */
  recoverUntilCut(records: number): void {
    const apply = this.#program.restart();
    let replayed = 0;
    try {
      this.#recover((record) => {
        if (replayed++ < records) return this.#replay(apply, record);
        this.#disk.powerCut();
        this.#disk.list(); // throws, like any call on a disk without power
      });
    } catch (error) {
      if (!isFerrisError(error, 'FERRIS_POWER_CUT')) throw error;
    }
    this.#disk.powerCut();
    this.#disk = this.#disk.restart();
  }

  get balances(): Balances {
    const { balances } = JSON.parse(this.#stored) as { balances?: unknown };
    return typeof balances === 'object' && balances !== null ? (balances as Balances) : {};
  }

  #recover(visit: (record: Deposit) => void): void {
    recoverLogs(
      { files: this.#disk, logs: [LOG], fromLog: 1, mode: 'tolerate-torn-tail' },
      (payload, { offset }) => {
        const [account, amount] = JSON.parse(text(payload)) as Payment;
        visit({ offset, account, amount });
      },
    );
  }

  /** Applies a record, then stores the returned state or else the mutated one. */
  #replay(apply: Answer, record: Deposit): void {
    const state: unknown = JSON.parse(this.#stored);
    const returned = apply(state, record);
    if (returned instanceof Promise)
      throw new TypeError('apply returned a promise, but it must be synchronous');
    this.#stored = JSON.stringify(isState(returned) ? returned : state);
  }
}

function isState(given: unknown): boolean {
  return typeof given === 'object' && given !== null && 'balances' in given;
}

/** Returns the expected balances, with each payment applied exactly once. */
function once(payments: readonly Payment[]): Map<string, number> {
  const balances = new Map<string, number>();
  for (const [account, amount] of payments)
    balances.set(account, (balances.get(account) ?? 0) + amount);
  return balances;
}

function wrong(machine: Machine, payments: readonly Payment[], what: string): string | undefined {
  const { balances } = machine;
  const expected = once(payments);
  for (const [account, amount] of expected) {
    const found = balances[account];
    if (found !== amount)
      return `${what}, ${account} has ${found === undefined ? 'nothing' : shown(found)} but should have ${amount}.`;
  }
  const extra = Object.keys(balances).find((account) => !expected.has(account));
  if (extra === undefined) return undefined;
  return `${what}, the balances include an account ${shown(extra)} that received no payment. A real account could have that name, so use another field of the state.`;
}

const PAYMENTS: readonly Payment[] = [
  ['Ada', 5],
  ['Bo', 2],
  ['Ada', 40],
  ['Cy', 7],
  ['Bo', 100],
  ['Ada', 300],
];

/**
 * Builds a case in which each run interrupts recovery after the given counts, then completes it.
 */
function cuts(title: string, payments: readonly Payment[], runs: readonly number[][]): Case {
  const run = (_apply: Answer, program: Program) => {
    for (const counts of runs) {
      const machine = new Machine(program);
      machine.log(payments);
      for (const count of counts) machine.recoverUntilCut(count);
      machine.recover();
      const what =
        counts.length === 0 ? 'After one recovery' : `With a crash after ${recordsText(counts)}`;
      const message = wrong(machine, payments, what);
      if (message !== undefined) return message;
    }
    return undefined;
  };
  return { title, run };
}

function recordsText(counts: readonly number[]): string {
  return `${counts.join(', then ')} record${counts.at(-1) === 1 ? '' : 's'} and another recovery`;
}

const LATER: readonly Payment[] = [
  ['Ada', 5],
  ['Di', 1],
];

const goesOn: Case = {
  title: 'payments logged after a recovery are applied',
  run(_apply, program) {
    const machine = new Machine(program);
    machine.log(PAYMENTS);
    machine.recover();
    machine.log(LATER);
    machine.recoverUntilCut(3);
    machine.recover();
    return wrong(machine, [...PAYMENTS, ...LATER], 'After two more payments and a crash');
  },
};

const random = new Random(7);
/** A long log in which the same account and amount recur often. */
const MANY = Array.from(
  { length: 60 },
  (): Payment => [['Ada', 'Bo', 'Cy'][random.below(3)] as string, random.between(1, 4)],
);
/** Runs with one to three power cuts each, at random records. */
const RANDOM_CUTS = Array.from({ length: 12 }, (_, run) =>
  Array.from({ length: 1 + (run % 3) }, () => random.below(MANY.length + 1)),
);

export const harness: Harness = {
  functionName: 'apply',
  cases: [
    cuts('an uninterrupted recovery', PAYMENTS, [[]]),
    cuts('a power cut after the first record', PAYMENTS, [[1]]),
    cuts('a power cut after any number of records', PAYMENTS, [[0], [2], [3], [4], [5], [6]]),
    cuts('two power cuts, the second one earlier', PAYMENTS, [
      [5, 2],
      [6, 1],
    ]),
    cuts(
      'identical payments are both counted',
      [
        ['Ada', 5],
        ['Ada', 5],
      ],
      [[], [1]],
    ),
    goesOn,
    cuts('random power cuts in a log of sixty payments', MANY, RANDOM_CUTS),
  ],
};
