// The test harness of the exactly-once exercise. Each trial counts a few clicks with a new database
// and a new instance of the program, over a network that loses a generated sequence of messages.

import {
  type Case,
  type Harness,
  type Program,
  ProgramError,
  thrownText,
} from '../../../../tools/runner/harness.ts';
import { lineOf } from '../../../../tools/runner/program.ts';
import {
  type Db,
  firstFailure,
  sequencesOf,
  withDatabase,
} from '../../../../tools/runner/transactions/trial.ts';
import { type Call, type Fate, LossyNetwork } from './network.ts';
import { OtherClient } from './other-client.ts';

const COUNTER = 'clicks';
const CLICKS = 3;
const LOSSES: readonly Fate[] = ['response lost', 'commit lost', 'begin lost'];
/** A single loss is tried at each of this many calls. */
const POSITIONS = 4;
/** The number of consecutive losses that a client must survive. The task states this number. */
const BURST = 5;
/** More consecutive losses than a typical retry limit. */
const OUTAGE = 150;
/** More clicks than a typical list of recent IDs holds. */
const CROWD = 101;

interface Trial {
  readonly fates: readonly Fate[];
  /** The number of clicks that other clients count whenever a message is lost. */
  readonly others?: number;
  /** Whether another client starts a click at the same moment as each of this client's clicks. */
  readonly isRacing?: boolean;
  /** Whether `count` may give up, provided that it throws. */
  readonly mayThrow?: boolean;
}

const repeated = (fate: Fate, length: number) => Array<Fate>(length).fill(fate);

/** Returns a trial for each position at which one of the losses can occur. */
const oneLoss = (losses: readonly Fate[]): Trial[] =>
  losses.flatMap((loss) =>
    Array.from({ length: POSITIONS }, (_, n) => ({ fates: [...repeated('delivered', n), loss] })),
  );

const TRIALS: Readonly<Record<string, readonly Trial[]>> = {
  'nothing is lost': [{ fates: [] }],
  'a response is lost': oneLoss(['response lost']),
  'a request is lost': oneLoss(['begin lost', 'commit lost']),
  'several requests and responses are lost': [
    ...sequencesOf<Fate>([...LOSSES, 'delivered'], 3),
    ...LOSSES.map((loss) => repeated(loss, BURST)),
  ].map((fates) => ({ fates })),
  'other clients run your code while a message is lost': [
    ...oneLoss(LOSSES).flatMap((trial) => [1, 2].map((others) => ({ ...trial, others }))),
    { fates: ['response lost'], others: CROWD },
  ],
  'two clients run your code at the same moment': oneLoss(LOSSES).map((trial) => ({
    ...trial,
    isRacing: true,
  })),
  'during a long outage, count keeps trying or throws': [
    { fates: repeated('commit lost', OUTAGE), mayThrow: true },
    { fates: ['response lost', ...repeated('begin lost', OUTAGE)], mayThrow: true },
  ],
};

/** Checks the counter after each click, and describes the calls for the first that goes wrong. */
async function runTrial(db: Db, program: Program, trial: Trial): Promise<string | undefined> {
  const { fates, others = 0, isRacing = false, mayThrow = false } = trial;
  const count = program.restart();
  const other = new OtherClient(db, program);
  const network = new LossyNetwork(db, program.time, fates, () => other.count(others));
  try {
    for (let click = 1; click <= CLICKS; click++) {
      const firstCall = network.calls.length;
      const story = () => storyOf(network.calls.slice(firstCall));
      let hasThrown = false;
      try {
        const counting = count(network.client, `click ${click}`);
        if (isRacing) void other.count(1);
        await Promise.race([counting, network.overrun.promise]);
        await other.finished;
      } catch (thrown) {
        if (thrown instanceof ProgramError) throw thrown;
        const message = `For click ${click}, count threw “${thrownText(thrown)}”. ${story()}`;
        if (!mayThrow) throw new ProgramError(message, lineOf(thrown));
        hasThrown = true;
      }
      const counted = Number((await db.getNumber(COUNTER)) ?? 0n);
      const expected = click + other.clicks;
      if (hasThrown && counted <= expected) return undefined;
      if (counted === expected) continue;
      const why = counted > expected ? 'was counted more than once' : 'was not counted';
      const counter = `the counter is ${counted} and should be ${expected}`;
      if (other.clicks === 0) return `Click ${click} ${why}: ${counter}. ${story()}`;
      const when = isRacing ? 'at the same moment' : 'just after the loss';
      return `A click ${why}: ${counter}, including ${other.clicks} from other clients. They ran your code ${when}. ${story()}`;
    }
    return undefined;
  } finally {
    network.close();
    other.close();
  }
}

/** Lists the client's writes. Consecutive calls with the same fate are combined. */
function storyOf(calls: readonly Call[]): string {
  const groups: { readonly text: string; times: number }[] = [];
  for (const call of calls) {
    const text = `${call.method} (${fateText(call)})`;
    const last = groups.at(-1);
    if (last?.text === text) last.times++;
    else groups.push({ text, times: 1 });
  }
  const listed = groups.map(({ text, times }) => (times === 1 ? text : `${text} ${times} times`));
  return calls.length === 0 ? 'Your code wrote nothing.' : `Your calls: ${listed.join(', then ')}.`;
}

function fateText({ method, fate }: Call): string {
  if (fate === 'delivered') return 'delivered';
  if (fate === 'response lost') return 'committed, but the response was lost';
  const hasRun = fate === 'commit lost' && method === 'transact';
  return hasRun ? 'the function ran, but the commit request was lost' : 'the request was lost';
}

const cases = Object.entries(TRIALS).map(
  ([title, trials]): Case => ({
    title,
    run: (_, program) =>
      firstFailure(trials, (trial) => withDatabase((db) => runTrial(db, program, trial))),
  }),
);

export const harness: Harness = { functionName: 'count', cases };
