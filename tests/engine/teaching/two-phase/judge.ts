// Checks a run of two-phase commit, using the nodes' events and their final state.

import type { WorldEvent } from '../../../../engine/index.ts';
import type { World } from '../../../../engine/sim/world.ts';
import type { ParticipantView } from '../../../../engine/teaching/two-phase/participant.ts';
import type { Recorded } from '../../../../engine/trace/recorder.ts';

interface Asked {
  readonly client: number;
  readonly request: number;
  readonly from: number;
  readonly to: number;
  readonly amount: number;
}

/** Everything that is wrong with a run that has come to rest; every node is up. */
export function problemsOf(
  world: World,
  entries: readonly Recorded<WorldEvent>[],
  initial: ReadonlyMap<number, number>,
): string[] {
  const problems: string[] = [];
  const asked = new Map<number, Asked>();
  const committed = new Set<number>();
  const told = new Map<string, string>();
  const answers: { readonly key: string; readonly outcome: string }[] = [];
  for (const { node, event } of entries) {
    if (event.type === 'node.fail') problems.push(`node ${node} failed: ${event.message}`);
    if (event.type === 'two-phase.begin') asked.set(event.transaction, event);
    if (event.type === 'two-phase.commit') committed.add(event.transaction);
    if (event.type === 'two-phase.coordinate') for (const t of event.committed) committed.add(t);
    if (event.type === 'two-phase.answer' && event.outcome !== 'unknown')
      answers.push({ key: `${node} ${event.request}`, outcome: event.outcome });
    if (event.type !== 'two-phase.apply') continue;
    for (const [account, balance] of event.balances)
      if (balance < 0) problems.push(`account ${account} holds ${balance}`);
    const outcome = event.commit ? 'commit' : 'abort';
    const before = told.get(`${event.transaction}`) ?? outcome;
    told.set(`${event.transaction}`, outcome);
    if (before !== outcome)
      problems.push(`${event.transaction}: ${before} at one participant, ${outcome} at ${node}`);
    if (event.commit && !committed.has(event.transaction))
      problems.push(`${event.transaction} is applied at ${node} before it is committed`);
  }
  problems.push(...wrongAnswers(asked, committed, answers));
  const wanted = new Map(initial);
  for (const transaction of committed) {
    const { from, to, amount } = asked.get(transaction) as Asked;
    wanted.set(from, (wanted.get(from) ?? 0) - amount);
    wanted.set(to, (wanted.get(to) ?? 0) + amount);
  }
  return [...problems, ...wrongBalances(world, wanted)];
}

/** Clients that were told something else than what was decided, and requests that began twice. */
function wrongAnswers(
  asked: ReadonlyMap<number, Asked>,
  committed: ReadonlySet<number>,
  answers: readonly { readonly key: string; readonly outcome: string }[],
): string[] {
  const transactionOf = new Map<string, number>();
  const problems: string[] = [];
  for (const [transaction, { client, request }] of asked) {
    const key = `${client} ${request}`;
    if (transactionOf.has(key)) problems.push(`request ${key} began twice`);
    transactionOf.set(key, transaction);
  }
  for (const { key, outcome } of answers) {
    const isCommitted = committed.has(transactionOf.get(key) ?? 0);
    if (isCommitted !== (outcome === 'committed'))
      problems.push(`client and request ${key}: told ${outcome}, and that is wrong`);
  }
  return problems;
}

/** Accounts that hold something else than what was committed, and those that are still locked. */
function wrongBalances(world: World, wanted: ReadonlyMap<number, number>): string[] {
  const problems: string[] = [];
  for (const node of new Set([...wanted.keys()].map((account) => Math.floor(account / 100)))) {
    const program = world.node(node).program as ParticipantView | undefined;
    if (program === undefined) {
      problems.push(`participant ${node} is down`);
      continue;
    }
    const { balances, locked } = program.ledger;
    if (locked.length > 0) problems.push(`still locked at ${node}: ${locked}`);
    for (const [account, balance] of balances)
      if (balance !== wanted.get(account))
        problems.push(`account ${account} holds ${balance}, and should ${wanted.get(account)}`);
  }
  return problems;
}
