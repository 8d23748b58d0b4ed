// Test plans for a fixed primary and its backups: steps 4 and 5.

import type { ClusterEvent } from '../../sim/events.ts';
import {
  cutOneWay,
  degradeNetwork,
  heal,
  injectPeriodically,
  isolate,
  onResponse,
  replayOldMessages,
  stop,
} from '../faults.ts';
import { expectCall, expectCallsToFinish, expectReads } from '../progress.ts';
import { ALL_SIZES, type TestPlan } from '../test-plan.ts';
import type { Listener, TestRun } from '../test-run.ts';
import { Workload } from '../workload.ts';

const PRIMARY = 1;
const BACKUP = 2;

function startClients(run: TestRun): void {
  run.scheduler.clients.targets = [PRIMARY];
  new Workload(run).startClients(run.random.between(1, 3));
}

/** Destroys the primary with its messages in flight, and sends the clients to the backup. */
function failOver({ scheduler }: TestRun): void {
  scheduler.apply({ do: 'crash', node: PRIMARY });
  for (const { id, from, to } of scheduler.cluster.inFlight.values())
    if (from === PRIMARY || to === PRIMARY) scheduler.apply({ do: 'drop', message: id });
  scheduler.clients.targets = [BACKUP];
}

function expectWrites(run: TestRun): void {
  expectCallsToFinish(run);
  expectReads(run);
  expectCall(run, { kind: 'put', key: 'x', value: 'last' });
  expectCall(run, { kind: 'get', key: 'x' });
}

/** The primary is destroyed just after it sends a response, or just after a client receives one. */
export const lostPrimary: TestPlan = {
  sizes: [2],
  faults(run) {
    const { scheduler, random } = run;
    const isTrigger = random.pick([onResponse, ({ type }: ClusterEvent) => type === 'return']);
    let triggersLeft = random.between(1, 12);
    run.listeners.push((event) => isTrigger(event) && triggersLeft--);
    startClients(run);
    degradeNetwork(run);
    if (random.chance(1, 3)) replayOldMessages(run);
    scheduler.advance(2000, () => triggersLeft <= 0);
    failOver(run);
  },
  ending(run) {
    failOver(run);
    expectWrites(run);
  },
};

/** Requires that a write has been sent to a majority by the time that it is acknowledged. */
function majorityBeforeResponse(run: TestRun): Listener {
  /** For each client, its call, the first message that could contain it, and who could have it. */
  const calls = new Map<number, { call: ClusterEvent; firstId: number; reached: Set<number> }>();
  return (event) => {
    if (event.type === 'call') {
      const firstId = run.scheduler.cluster.messageCount;
      calls.set(event.node, { call: event, firstId, reached: new Set([PRIMARY]) });
    } else if (event.type === 'receive' && event.message.kind === 'peer') {
      for (const { firstId, reached } of calls.values())
        if (event.message.id >= firstId) reached.add(event.node);
    } else if (event.type === 'return' && (event.call.kind === 'put' || event.result === true)) {
      const { call = event, reached } = calls.get(event.node) ?? {};
      if (reached === undefined || reached.size >= run.majority) return;
      const message = `A ${event.call.kind} was acknowledged when at most ${reached.size} of the ${run.ids.length} servers could have had it. The primary must wait until ${run.majority} different servers, including itself, have this write.`;
      run.fail({ property: 'durability', evidence: [call, event], message });
    }
  };
}

function withBackups(sizes: readonly number[], faults: (run: TestRun) => void): TestPlan {
  return {
    sizes,
    monitor: majorityBeforeResponse,
    faults(run) {
      startClients(run);
      faults(run);
    },
    ending(run) {
      run.scheduler.clients.targets = [PRIMARY];
      expectWrites(run);
    },
  };
}

const backupsOf = (run: TestRun): number[] => run.shuffled(run.ids.slice(1));

/** As many backups as possible stop, so the primary needs all the others, even if they lag. */
export const stoppedBackups = withBackups(ALL_SIZES, (run) => {
  const backups = backupsOf(run);
  run.scheduler.links.partition(backups.slice(-1));
  run.scheduler.advance(run.random.pick([0, 500]));
  for (const node of backups) stop(run, node);
});

export const primaryInMinority = withBackups(ALL_SIZES, (run) => {
  degradeNetwork(run);
  run.scheduler.advance(run.random.pick([0, 300]));
  run.scheduler.links.partition([PRIMARY, ...backupsOf(run).slice(0, run.majority - 2)]);
  run.scheduler.advance(800);
});

/** With two servers, a majority is both, so this also tests a primary with one backup. */
export function unreliableBackups(sizes = ALL_SIZES): TestPlan {
  return withBackups(sizes, (run) => {
    degradeNetwork(run);
    if (run.random.chance(1, 2)) replayOldMessages(run);
    injectPeriodically(run, [isolate, cutOneWay, heal, heal, stop], () =>
      run.random.pick(backupsOf(run)),
    );
    run.scheduler.advance(1500);
  });
}
