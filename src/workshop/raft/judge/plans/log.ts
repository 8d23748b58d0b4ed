// Directed plans for the replicated log: steps 7 to 10.
//
// Most of them bring a leader to commit an entry with as little support as possible, and then elect
// the server that is least likely to have it. If that was possible, the two apply different entries.

import { Director } from '../director.ts';
import { stop } from '../faults.ts';
import { expectService } from '../progress.ts';
import { depose, overthrow, warmUp } from '../tactics.ts';
import type { Directed } from '../test-plan.ts';

/** The first leader, a second server that a script needs, and the remaining servers. */
type Script = (director: Director, a: number, b: number, others: number[]) => void;

/** Elects server `a`, runs the script, and sometimes stops servers, beginning with the leader. */
export function directed(
  script: Script,
  { sizes = [3, 5], retainsMessages = false } = {},
): Directed {
  function direct(director: Director): void {
    director.retainsMessages ||= retainsMessages;
    const [a, b, ...others] = director.except() as [number, number, ...number[]];
    if (director.elect(a, [b, ...others])) script(director, a, b, others);
  }
  return {
    sizes,
    hasClients: true,
    direct,
    faults(run) {
      const director = new Director(run);
      direct(director);
      if (run.rules.leadersMax === 1 || run.random.chance(2, 3)) return;
      for (const node of [run.leader ?? 1, ...director.except()]) stop(run, node);
    },
    ending: expectService,
  };
}

/** For scripts with long logs, which would be slow in a larger cluster. */
export const inThree = (script: Script): Directed => directed(script, { sizes: [3] });

/** Sends a leader up to `countMax` writes, without delivering any of its messages. */
function propose(director: Director, leader: number, countMax: number): void {
  for (let count = director.run.random.between(1, countMax); count > 0; count--)
    director.ask(leader, director.workload.write());
}

/** Replicates until a server applies a request that no server had applied before. */
function replicateUntilApplied(director: Director, leader: number, followers: number[]): void {
  const { applied } = director.run;
  const { size } = applied;
  director.replicate(leader, followers, () => applied.size > size);
}

/** A server that missed a committed entry asks for votes. */
export const laggingCandidate = directed((director, a, b, others) => {
  warmUp(director, a);
  director.commit(a, director.quorum(others));
  overthrow(director, [b]);
});

/** A leader that was cut off has a longer log than its successor, but of an earlier term. */
export const longStaleLog = directed((director, a, b, others) => {
  warmUp(director, a);
  propose(director, a, 4);
  if (!director.elect(b, others, director.run.random.chance(1, 2) ? [a] : [])) return;
  director.commit(b, director.quorum(others));
  if (director.run.random.chance(2, 3)) overthrow(director, [a]);
});

/** A new leader must replace the uncommitted entries of its predecessor. */
export const conflictingEntries = directed((director, a, b, others) => {
  const { random, majority } = director.run;
  warmUp(director, a);
  propose(director, a, 4);
  const minority = [a, ...others.slice(majority - 1)];
  director.talk(a, minority);
  const voters = director.quorum(others);
  if (!director.elect(b, voters)) return;
  if (random.chance(1, 2)) director.talk(b, voters);
  for (let count = random.below(3); count > 0; count--) director.commit(b, voters);
  // A third leader's first guess about the logs is past the conflict.
  const leader = random.chance(1, 2) ? b : (voters[0] as number);
  if (leader !== b) director.replicate(b, voters);
  if (leader !== b && !director.elect(leader, [b, ...voters.slice(1)])) return;
  if (random.chance(1, 2)) director.hold();
  if (random.chance(1, 2)) director.replicate(leader, minority);
  else director.commit(leader, minority);
  director.restart(minority.filter(() => random.chance(2, 3)));
  if (random.chance(1, 2)) overthrow(director, [a]);
});

/** Only the last of a new leader's appends reaches the conflicting logs, which must not count. */
export const gapAfterConflict = directed((director, a, b, others) => {
  const voters = director.quorum(others);
  const minority = director.except(b, ...voters);
  warmUp(director, a);
  propose(director, a, 4);
  director.talk(a, minority);
  if (!director.elect(b, voters)) return;
  propose(director, b, 5);
  director.hold(({ to }) => minority.includes(to));
  propose(director, b, 1);
  director.roundTrip(b, minority);
  director.talk(b, voters.slice(1));
  overthrow(director);
});

/** Leaders take turns overwriting one server's log, and each is cut off before it can finish. */
export const contestedLog = directed((director, a, b, others) => {
  const { random, rules } = director.run;
  const victim = random.pick([a, ...others.slice(-1)]);
  director.commit(a, director.quorum([b, ...others]));
  let leader = a;
  for (let terms = Math.min(random.between(3, 4), rules.leadersMax); terms > 0; terms--) {
    if (leader === a || random.chance(1, 2)) propose(director, leader, 6);
    let deliveries = random.pick([0, 1, 1, 3, 30, 30]);
    director.talk(leader, [victim], () => deliveries-- <= 0);
    if (terms === 1) break;
    if (random.chance(1, 3)) director.restart([victim]);
    const next = leader === a || victim === a ? b : a;
    if (next === leader) depose(director, leader, others);
    if (!director.elect(next, director.except(next))) break;
    leader = next;
  }
  if (random.chance(1, 2)) overthrow(director);
});

/** A follower campaigns, or the leader fails, when the follower's log is only partly repaired. */
export const partialRepair = directed((director, a, b, others) => {
  const { run } = director;
  const followers = director.quorum(others);
  const isCommitted = run.random.chance(2, 3);
  warmUp(director, a);
  propose(director, a, 1);
  if (run.random.chance(1, 2)) director.talk(a, [b]);
  propose(director, a, 5);
  if (isCommitted) director.replicate(a, followers);
  const leader = isCommitted ? (followers[0] as number) : a;
  if (leader === a) depose(director, a, followers);
  if (!director.elect(leader, director.except(leader))) return;
  let deliveries = run.random.between(1, isCommitted ? 12 : 3);
  director.talk(leader, [b], () => deliveries-- <= 0);
  if (isCommitted) overthrow(director, [b]);
  else stop(run, leader);
});

/** A leader that was cut off keeps replicating after its successor has committed an entry. */
export const deposedLeader = directed((director, a, b, others) => {
  const { random } = director.run;
  warmUp(director, a);
  const voters = director.quorum(others);
  if (!director.elect(b, voters)) return;
  director.commit(b, voters);
  director.hold();
  director.restart(random.chance(1, 2) ? voters : [b, ...voters]);
  director.commit(a, others);
});

/** Old messages reach the followers again after they have acknowledged newer entries. */
export const lateEntries = directed((director, a, b, others) => {
  const { random } = director.run;
  const followers = director.quorum(others);
  warmUp(director, a);
  director.keepsCopies = true;
  if (random.chance(1, 2)) director.replicate(a, followers);
  for (let count = random.between(1, 3); count > 0; count--) director.commit(a, followers);
  director.keepsCopies = false;
  director.hold();
  const copies = director.held.filter(({ to }) => followers.includes(to));
  director.release(copies.slice(0, random.between(1, Math.max(copies.length, 1))).reverse());
  if (director.run.rules.leadersMax > 1) overthrow(director, [b]);
  else director.commit(a, followers);
});

/** Acknowledgments arrive late or twice, while the leader's newer entries reach too few servers. */
export const lateAcknowledgments = directed((director, a, _, others) => {
  const { random, majority } = director.run;
  warmUp(director, a);
  if (random.chance(2, 3)) propose(director, a, 2);
  else director.prompt(a);
  director.deliver([a], others);
  const late = director.hold().filter(({ to }) => to === a);
  propose(director, a, 2);
  director.duplicates = random.chance(1, 2);
  director.replicate(a, others.slice(0, majority - 2));
  director.release(late);
  director.duplicates = false;
  overthrow(director);
});

/** Servers restart just after a commit, or between sending a message and saving. */
export const restartAfterCommit = directed((director, a, b, others) => {
  const { random } = director.run;
  const followers = director.quorum(others);
  warmUp(director, a);
  if (random.chance(1, 2)) director.fragile = followers;
  director.commit(a, followers);
  director.fragile = [];
  director.restart(random.pick([followers, [a], [a, b, ...others]]));
  overthrow(director, [b]);
});

/** A server restarts just after a new leader has replaced its entries with fewer entries. */
export const restartAfterTruncation = directed((director, a, b, others) => {
  const voters = director.quorum(others);
  const minority = director.except(b, ...voters);
  warmUp(director, a);
  for (let count = 0; count < 3; count++) propose(director, a, 1);
  director.talk(a, minority);
  if (!director.elect(b, voters)) return;
  // Without the leader's first messages, its entries arrive in one batch.
  if (director.run.random.chance(2, 3)) director.hold();
  director.commit(b, minority);
  director.restart(minority);
  overthrow(director, [a]);
});

/** Requests arrive again after their client has made other calls. */
export const lateRequest = directed((director, a, b, others) => {
  const { workload, run } = director;
  const followers = [b, ...others];
  workload.repeatsValues ||= run.random.chance(1, 2);
  director.keepsCopies = true;
  for (let count = run.random.between(1, 3); count > 0; count--)
    director.commit(
      a,
      followers,
      workload.call(run.random.pick(['put', 'put', 'compareAndSet']), 'x'),
    );
  director.keepsCopies = false;
  if (run.random.chance(1, 2)) director.firstClient++;
  director.commit(a, followers, workload.call('put', 'x'));
  if (run.random.chance(1, 2)) director.commit(a, followers, workload.call('get', 'x'));
  director.release(run.shuffled(director.held.filter(({ kind }) => kind === 'request')));
  director.replicate(a, followers);
});

/** The response to a write is lost, and the client retries with the next leader. */
export const retryWithNewLeader = directed((director, a, b, others) => {
  const { random, pending } = director.run;
  const { workload } = director;
  director.losesResponses = true;
  director.commit(a, [b, ...others], workload.call(random.pick(['put', 'compareAndSet']), 'x'));
  director.losesResponses = false;
  if (random.chance(1, 2)) director.replicate(a, [b, ...others]);
  director.restart(director.except().filter(() => random.chance(1, 2)));
  if (!director.elect(b, director.except(b))) return;
  if (random.chance(1, 2)) {
    director.commit(b, others, workload.call('get', 'x'));
    director.commit(b, others, workload.call('put', 'x'));
  }
  for (const client of [...pending.keys()]) director.retry(client, b);
  director.replicate(b, others);
});

/** A candidate that can't win deposes the leader, which is the only server that can. */
export const onlyOneCanWin = directed((director, a, b, others) => {
  const followers = director.quorum(others);
  warmUp(director, a);
  director.commit(a, followers);
  director.hold();
  director.prompt(b);
  director.deliver([b], [a]);
  for (const node of followers) stop(director.run, node);
});

/** The servers that remain have longer logs than the only one of them that can win. */
export const shortestLogWins = directed((director, a, b, others) => {
  const voters = director.quorum(others);
  for (let count = 0; count < 3; count++) propose(director, a, 1);
  director.talk(a, director.except(b, ...voters));
  if (!director.elect(b, voters)) return;
  director.commit(b, voters);
  for (const node of [b, ...voters]) stop(director.run, node);
});

/**
 * Figure 8 of the Raft paper. Servers `a` and `b` each lead a term without replicating. Then `a`
 * leads again and copies its old entries to a majority, but `b` can still win and replace them.
 *
 * If a leader begins its term with a no-op entry, the old entries reach a majority without it only
 * if they fill a message, which takes large values.
 */
export function figure8(hasLargeValues: boolean): Directed {
  return directed((director, a, b, others) => {
    const { workload, run } = director;
    warmUp(director, a);
    if (!hasLargeValues) propose(director, a, 1);
    else for (const call of workload.largeWrites(5)) director.ask(a, call);
    if (!director.elect(b, others, [a])) return;
    propose(director, b, 1);
    if (!director.elect(a, others, [b])) return;
    if (hasLargeValues && run.random.chance(1, 2)) propose(director, a, 1);
    replicateUntilApplied(director, a, others);
    overthrow(director, [b]);
  });
}

/**
 * A leader's entries reach one follower and are then replaced. When the leader is elected again,
 * that follower's acknowledgments, remembered or delayed, refer to entries that no longer exist.
 */
export const reelectedLeader = directed(
  (director, a, b, [follower = 0, ...voters]) => {
    const { random } = director.run;
    warmUp(director, a);
    propose(director, a, 1);
    if (random.chance(1, 2)) director.deliver([a], [b, ...voters]);
    for (let count = 0; count < 6; count++) propose(director, a, 1);
    director.keepsCopies = random.chance(1, 2);
    director.replicate(a, [follower]);
    director.keepsCopies = false;
    director.hold();
    const late = director.held.filter(({ to, kind }) => to === a && kind === 'peer');
    if (!director.elect(b, voters)) return;
    director.commit(b, [a, ...voters]);
    director.replicate(b, [a, ...voters]);
    if (!director.elect(a, voters, [b])) return;
    propose(director, a, 1);
    director.release(late);
    replicateUntilApplied(director, a, voters.slice(0, 1));
    overthrow(director, [b]);
  },
  { sizes: [5] },
);
