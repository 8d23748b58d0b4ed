// Variations that apply to any script. Each one observes the director and acts between its moves,
// so it needs to know nothing about the script or the other variations.

import type { Message } from '../sim/events.ts';
import type { Director } from './director.ts';
import { depose, improvise, overthrow } from './tactics.ts';
import { MANY } from './workload.ts';

export type Variation = (director: Director) => void;

/** The number of old messages that arrive at once. */
const OLD_MESSAGES_MAX = 8;

const restartsAtRandom: Variation = (director) => {
  director.observers.push(({ node }) => {
    if (director.run.random.chance(1, 12)) director.restart([node]);
  });
};

/** Voters and followers restart after every message, so they have only what they saved. */
const restartsAfterResponding: Variation = (director) => {
  /** The leader or, once an election has begun, the candidates. */
  let spared: number[] = [];
  director.observers.push(({ after, node }) => {
    const { leader } = director.run;
    if (after === 'victory') spared = [node];
    else if (after === 'timeout') spared = [...spared.filter((id) => id !== leader), node];
    else if (!spared.includes(node)) director.restart([node]);
  });
};

const restartsBeforeElections: Variation = (director) => {
  director.observers.push(({ after, node }) => {
    if (after === 'timeout' && node !== director.run.leader)
      director.restart(director.except(node));
  });
};

/** Servers crash between two saves of one handler, or before the save that follows a victory. */
const restartsInHandlers: Variation = (director) => {
  const { scheduler, random, listeners } = director.run;
  const crashed: number[] = [];
  listeners.push((event) => {
    if (event.type === 'crash' && event.unsaved !== undefined) crashed.push(event.node);
    else if ((event.type === 'save' || event.type === 'leads') && random.chance(1, 3))
      scheduler.crashBeforeNextSave(event.node);
  });
  director.observers.push(() => director.restart(crashed.splice(0)));
};

export const restarts: Variation = (director) => {
  const { random, rules } = director.run;
  const kinds = [
    restartsAtRandom,
    restartsAfterResponding,
    restartsBeforeElections,
    restartsInHandlers,
  ];
  if (rules.restarts) random.pick(kinds)(director);
};

/** One of the leaders serves a short term, loses it, and is elected again. */
export const reelection: Variation = (director) => {
  const { run, workload } = director;
  let victoriesLeft = run.random.pick([1, 1, 2]);
  director.observers.push((moment) => {
    if (moment.after !== 'victory' || --victoriesLeft !== 0 || run.rules.leadersMax === 1) return;
    const { node, voters } = moment;
    for (let count = run.random.below(4); count > 0; count--)
      director.commit(node, voters, workload.call('get'));
    for (let count = run.random.below(4); count > 0; count--) improvise(director, node);
    for (let count = run.random.below(3); count > 0; count--) director.ask(node, workload.write());
    depose(director, node, voters);
    director.elect(node, voters);
  });
};

/** Messages arrive twice, and clients retry their calls with each new leader. */
export const duplicates: Variation = (director) => {
  const { random, pending } = director.run;
  director.retainsMessages = true;
  director.observers.push((moment) => {
    if (moment.after === 'delivery' && random.chance(1, moment.message.kind === 'peer' ? 5 : 2))
      director.release([moment.message]);
    if (moment.after !== 'victory') return;
    for (const client of [...pending.keys()])
      if (random.chance(1, 2)) director.retry(client, moment.node);
  });
};

/**
 * When a server begins an election, a term or a call, old messages from it or to it arrive. The
 * responses that they cause carry current terms, and arrive at once or on a later occasion.
 */
export const oldMessages: Variation = (director) => {
  const { run } = director;
  const { inFlight } = run.scheduler.cluster;
  director.retainsMessages = true;
  /** The number of messages that had been sent at the previous occasion. */
  let oldCount = 0;
  let responses: Message[] = [];
  director.observers.push((moment) => {
    if (moment.after === 'delivery' && moment.message.kind === 'peer') return;
    if (run.random.chance(1, 2)) director.provoke(responses.splice(0));
    if (moment.after === 'victory' || run.random.chance(1, 3)) {
      const end = run.random.pick(['from', 'to'] as const);
      const old = [...inFlight.values()].filter(
        (one) => one.id < oldCount && one[end] === moment.node,
      );
      // Consecutive messages tend to belong to one broadcast, so together they reach a majority.
      const last = run.random.between(0, 2 * old.length);
      responses = director.provoke(old.slice(0, last).slice(-OLD_MESSAGES_MAX));
      if (run.random.chance(1, 2)) director.provoke(responses);
    }
    oldCount = run.scheduler.cluster.messageCount;
  });
};

/** Some of a leader's messages are lost, so that later ones arrive after a gap. */
export const losses: Variation = (director) => {
  const { run } = director;
  director.observers.push(({ node }) => {
    if (node === run.leader) director.hold(({ from }) => from === node && run.random.chance(1, 4));
  });
};

/** A second server times out in each election, and its requests arrive a little later. */
export const rivals: Variation = (director) => {
  const { run } = director;
  let requests: Message[] = [];
  director.observers.push(({ after, node }) => {
    if (after === 'timeout' && node !== run.leader) {
      const [rival = node] = director.except(node, run.leader ?? node);
      director.prompt(rival);
      requests = director.hold(({ from }) => from === rival);
    } else if (run.random.chance(1, 3)) director.release(director.provoke(requests.splice(0)));
  });
};

/** A leader is replaced as soon as it has applied an entry, when the fewest servers have it. */
export const earlyTakeover: Variation = (director) => {
  const { run } = director;
  if (run.rules.leadersMax === 1) return;
  let entryCount = run.random.between(1, 4);
  director.observers.push(() => {
    if (run.applied.size < entryCount) return;
    entryCount = Number.POSITIVE_INFINITY;
    if (run.random.chance(1, 2)) director.restart(run.ids);
    overthrow(director);
  });
};

/** Terms, indexes or counters begin just below 10, where their order as strings breaks down. */
export const longHistory: Variation = (director) => {
  const { run, workload } = director;
  const count = run.random.between(6, 9);
  const kind = run.random.pick(['term', 'put', 'get'] as const);
  if (kind === 'term' || !director.hasClients) {
    // A few runs begin with far more failed elections, and a restart after each.
    const isLong = run.scheduler.cluster.options.seed % 5 === 4;
    for (let term = 0; term < (isLong ? MANY : count); term++) {
      for (const node of run.ids) director.prompt(node);
      if (isLong) director.restart(run.ids);
    }
    director.hold();
    return;
  }
  director.observers.push(({ after, node }) => {
    if (after !== 'victory' || run.elections.length > 1) return;
    for (let call = 0; call < count; call++)
      director.commit(node, director.except(node), workload.call(kind));
  });
};
