// The six challenges. Each turns off one safeguard, and is won by one kind of anomaly (audit.ts).

import type { Safeguard } from '../../kit/engine.ts';
import type { Anomaly } from './audit.ts';
import type { FaultButton } from './buttons.ts';
import { ANN_PAYS, CHECK, CY_PAYS, counted, type Move, REPAIR, WAIT } from './moves.ts';
import type { Finding } from './state.ts';

export interface Challenge {
  /** The last segment of the page's URL. Links and progress contain it, so it never changes. */
  readonly id: string;
  readonly title: string;
  readonly safeguard: Safeguard;
  /** The name of the safeguard in prose, as in "with fsync on". */
  readonly name: string;
  /** The goal, in the imperative and in lowercase. */
  readonly goal: string;
  /** States what the database now does differently. */
  readonly opening: string;
  readonly anomaly: Anomaly['kind'];
  /** Completes "I … by turning off fsync". */
  readonly feat: (amount: number) => string;
  /** The faults that have buttons. The servers' menus have all the others. */
  readonly faults: readonly [FaultButton, FaultButton, FaultButton];
  /** Each fits beside the buttons on a phone, and the last one gives the moves. */
  readonly hints: readonly string[];
  /** Its first move is the one that the challenge suggests. */
  readonly solution: { readonly text: string; readonly moves: readonly Move[] };
  readonly chapter: { readonly title: string; readonly page: string };
  /** The equivalent setting of a real product, and the page of its manual that documents it. */
  readonly product: {
    readonly name: string;
    readonly setting: string;
    readonly effect: string;
    readonly url: string;
  };
}

const [A, S1, ANNS_LAPTOP] = [1, 11, 100];

const changed = (amount: number): string =>
  amount === 0
    ? 'changed two balances'
    : `${amount < 0 ? 'destroyed' : 'created'} $${Math.abs(amount)}`;

export const CHALLENGES: readonly Challenge[] = [
  {
    id: 'lost-update',
    title: 'Lose an update',
    safeguard: 'conflict detection',
    name: 'conflict detection',
    goal: 'create or destroy money',
    opening: 'The leader no longer checks whether the balances that a transfer read have changed.',
    anomaly: 'altered',
    feat: changed,
    faults: ['kill', 'isolate', 'blackout'],
    hints: [
      'No server has to fail. A transfer reads two balances, and commits the new ones later.',
      'Both payments write Bob’s balance. What if both read it before either one commits?',
      'Let Ann pay, and let Cy pay before you continue. Check the balances when both have finished.',
    ],
    solution: {
      text: 'Both transfers read $100 for Bob. Ann’s sets his balance to $130, and Cy’s overwrites it with $120. Ann has paid $30 that no account received.',
      moves: [ANN_PAYS, CY_PAYS, WAIT, WAIT, CHECK],
    },
    chapter: { title: 'Optimistic concurrency control', page: 'transactions/serializable/' },
    product: {
      name: 'PostgreSQL',
      setting: 'READ COMMITTED',
      effect:
        'is the default isolation level, and allows this anomaly if the application reads a balance and then writes a value that it computed. REPEATABLE READ aborts the second transfer.',
      url: 'https://www.postgresql.org/docs/current/transaction-iso.html',
    },
  },
  {
    id: 'fsync',
    title: 'Skip fsync',
    safeguard: 'sync',
    name: 'fsync',
    goal: 'lose a confirmed transfer',
    opening: 'The servers no longer wait for their disks before they acknowledge a write.',
    anomaly: 'missing',
    feat: (amount) => `lost $${amount}`,
    faults: ['kill', 'unplug', 'blackout'],
    hints: [
      'Let Ann pay, and continue until it is confirmed. A dashed $30 is only in memory.',
      'Memory is lost only with the power, and any server that keeps its power keeps a copy.',
      'After Ann has her confirmation, cut all power. Then repair all and check the balances.',
    ],
    solution: {
      text: 'All five servers have Ann’s transfer, but only in memory. Replicas do not help when they lose power together, as servers in one rack or building do.',
      moves: [ANN_PAYS, WAIT, WAIT, { do: 'blackout' }, REPAIR, CHECK],
    },
    chapter: { title: 'Acknowledged writes', page: 'durability/acknowledged-writes/' },
    product: {
      name: 'PostgreSQL',
      setting: 'synchronous_commit = off',
      effect:
        'reports success before the commit is on disk, so a crash can lose the most recent transactions.',
      url: 'https://www.postgresql.org/docs/current/wal-async-commit.html',
    },
  },
  {
    id: 'majority',
    title: 'Skip the majority',
    safeguard: 'majority',
    name: 'majority commits',
    goal: 'lose a transfer that is on disk',
    opening:
      'The leader confirms a transfer once its own disk has it, and replicates it afterward.',
    anomaly: 'missing',
    feat: (amount) => `lost $${amount}`,
    faults: ['kill', 'isolate', 'cable'],
    hints: [
      'Let Ann pay and continue once. Which logs have her $30 when the leader confirms it?',
      'The confirmation must reach Ann, but the copies of her $30 must not reach B and C.',
      'Let Ann pay, and isolate the leader. Continue until it is confirmed, and check the balances.',
    ],
    solution: {
      text: 'A confirms a transfer that only its own log has. B and C elect a leader without it, and the bank continues from that leader’s log.',
      moves: [ANN_PAYS, { do: 'isolate', node: A }, WAIT, WAIT, CHECK],
    },
    chapter: { title: 'Log replication', page: 'distribution/replication/' },
    product: {
      name: 'MongoDB',
      setting: 'w: 1',
      effect:
        'acknowledges a write when only the primary has it, so a failover can roll the write back.',
      url: 'https://www.mongodb.com/docs/manual/reference/write-concern/',
    },
  },
  {
    id: 'double-payment',
    title: 'Retry blindly',
    safeguard: 'deduplication',
    name: 'retry deduplication',
    goal: 'make a customer pay twice',
    opening: 'The leader no longer recognizes a commit that a laptop sends for the second time.',
    anomaly: 'repeated',
    feat: (amount) => `overcharged a customer by $${amount}`,
    faults: ['kill', 'isolate', 'cable'],
    hints: [
      'A laptop that gets no response sends its commit again, even if the first one succeeded.',
      'Losing the commit does no harm. Lose the confirmation, and then let the retry through.',
      'Let Ann pay, and continue once. Cut Ann’s cable, repair all, continue to the end and check.',
    ],
    solution: {
      text: 'The transfer commits, but its confirmation is lost. The retry conflicts with the first copy, so the laptop concludes that the transfer failed and runs it again.',
      moves: [
        ...[ANN_PAYS, WAIT],
        { do: 'cable', from: A, to: ANNS_LAPTOP, isCut: true },
        ...[REPAIR, WAIT, WAIT, WAIT, CHECK],
      ],
    },
    chapter: { title: 'Log replication', page: 'distribution/replication/#client-retries' },
    product: {
      name: 'Apache Kafka',
      setting: 'enable.idempotence=false',
      effect: 'lets a producer’s retries write duplicates of a message.',
      url: 'https://kafka.apache.org/documentation/#producerconfigs_enable.idempotence',
    },
  },
  {
    id: 'stale-read',
    title: 'Trust the old leader',
    safeguard: 'leadership check',
    name: 'leadership checks',
    goal: 'show a customer an old balance',
    opening:
      'The leader no longer asks a majority whether it is still the leader before it serves a read.',
    anomaly: 'missing',
    feat: (amount) => `hid $${amount} from its owner`,
    faults: ['isolate', 'clock', 'cable'],
    hints: [
      'You need two leaders: a new one that confirms Ann’s $30, and an old one that Bob still asks.',
      'A leader steps down if it hears of an election or times out. Ann must not reach the old one.',
      'Stop the leader’s clock, isolate it and cut Ann’s cable. Let Ann pay, continue twice and check.',
    ],
    solution: {
      text: 'A never notices that it has been replaced. Ann’s transfer commits under the new leader, but Bob still asks A, which gives him a version from before the transfer.',
      moves: [
        ANN_PAYS,
        { do: 'clock', node: A, isStopped: true },
        { do: 'isolate', node: A },
        { do: 'cable', from: A, to: ANNS_LAPTOP, isCut: true },
        ...[WAIT, WAIT, CHECK],
      ],
    },
    chapter: { title: 'Linearizability', page: 'distribution/linearizability/' },
    product: {
      name: 'Consul',
      setting: 'default',
      effect:
        'is the consistency mode that skips this check, so an old leader can briefly return stale values. The consistent mode confirms the leadership with a quorum.',
      url: 'https://developer.hashicorp.com/consul/api-docs/features/consistency',
    },
  },
  {
    id: 'bit-flip',
    title: 'Flip a bit',
    safeguard: 'checksums',
    name: 'checksums',
    goal: 'change a balance with one bit flip',
    opening: 'The storage servers no longer verify the checksums of the records on their disks.',
    anomaly: 'altered',
    feat: changed,
    faults: ['flip', 'unplugStorage', 'kill'],
    hints: [
      'Flip a bit, and compare the two columns of S1. Which one does a check read?',
      'A storage server serves reads from memory, and loads its disk only when it starts.',
      'Flip a bit on S1, and pull its plug. Then repair all and check the balances.',
    ],
    solution: {
      text: 'The digits 1 and 0 differ in one bit. S1 loads the damaged record when it restarts, and serves it as Bob’s balance.',
      moves: [{ do: 'flip', node: S1, account: 1 }, { do: 'unplug', node: S1 }, REPAIR, CHECK],
    },
    chapter: { title: 'The write-ahead log', page: 'durability/log-bytes/' },
    product: {
      name: 'PostgreSQL',
      setting: 'initdb --no-data-checksums',
      effect:
        'creates a cluster that does not verify its data pages, which was the default before version 18.',
      url: 'https://www.postgresql.org/docs/current/checksums.html',
    },
  },
];

export function challengeOf(id: string): Challenge {
  const challenge = CHALLENGES.find((one) => one.id === id);
  if (challenge === undefined) throw new Error(`there is no challenge "${id}"`);
  return challenge;
}

const NUMBERS = 'no one two three four five six seven eight nine ten'.split(' ');

export function headlineOf({ feat, name }: Challenge, { anomaly, moves }: Finding): string {
  const count = counted(moves).length;
  return `I ${feat(anomaly.amount)} by turning off ${name}, in ${NUMBERS[count] ?? count} move${count === 1 ? '' : 's'}.`;
}

/** A challenge is saved with the reader's progress as an exercise of its page. */
export const progressIdOf = ({ id }: Challenge): string => `${id}/challenge`;
