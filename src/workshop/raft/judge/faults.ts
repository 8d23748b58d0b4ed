// Random faults for runs in virtual time. Each seed enables only some kinds of fault, because a run
// with all of them makes too little progress to go wrong (swarm testing, Groce et al., 2012).
//
// Periodic faults strike at random times. Reactive faults strike just after the program has done
// something that it may not yet have made safe, such as responding to a client.

import type { ClusterEvent } from '../sim/events.ts';
import type { TestRun } from './test-run.ts';

/** `node` is the server that the fault affects. */
type Fault = (run: TestRun, node: number) => void;
type Trigger = (event: ClusterEvent) => boolean;

/** Loses, duplicates and delays messages, at rates that depend on the seed. */
export function degradeNetwork({ scheduler, random }: TestRun): void {
  scheduler.links.conditions = {
    latencyMsMax: random.pick([10, 10, 30]),
    lossPercent: random.pick([0, 5, 15, 30]),
    duplicatePercent: random.pick([0, 10, 25]),
    delayPercent: random.pick([0, 5, 20]),
    delayMsMax: random.pick([100, 400, 1000]),
  };
}

/** Repeats an action at random intervals. */
export function repeatedly(run: TestRun, intervalMsMax: number, act: () => void): void {
  run.scheduler.after(run.random.between(1, intervalMsMax), () => {
    act();
    repeatedly(run, intervalMsMax, act);
  });
}

/** Replaces the current partition with one that has the server in a minority. */
export const isolate: Fault = (run, node) => {
  const others = run.shuffled(run.ids.filter((id) => id !== node));
  run.scheduler.links.heal();
  run.scheduler.links.partition([node, ...others.slice(0, run.random.below(run.majority - 1))]);
};

export const cutOneWay: Fault = ({ scheduler, random, ids }, node) => {
  const isInbound = random.chance(1, 2);
  for (const other of ids.filter(() => random.chance(2, 3)))
    scheduler.links.cut(isInbound ? other : node, isInbound ? node : other);
};

export const heal: Fault = ({ scheduler }) => scheduler.links.heal();

/** Crashes the server, if a majority remains. */
export const stop: Fault = (run, node) => {
  if (run.running.length > run.majority) run.scheduler.apply({ do: 'crash', node });
};

const fireEarly: Fault = ({ scheduler, random }, node) => {
  const names = [...scheduler.cluster.server(node).timers.keys()];
  if (names.length > 0) scheduler.apply({ do: 'fire', node, name: random.pick(names) });
};

const pauseClock: Fault = ({ scheduler, random }, node) => {
  scheduler.pauseClock(node);
  scheduler.after(random.between(100, 1000), () => scheduler.resumeClock(node));
};

const restart: Fault = ({ scheduler, random }, node) => {
  scheduler.apply({ do: 'crash', node });
  scheduler.after(random.pick([0, 0, 30, 400]), () => scheduler.apply({ do: 'start', node }));
};

const restartAll: Fault = (run) => {
  for (const node of run.ids) restart(run, node);
};

const onLeads: Trigger = ({ type }) => type === 'leads';
const onSave: Trigger = ({ type }) => type === 'save';
const onSend: Trigger = (event) => event.type === 'send' && event.message.kind === 'peer';
export const onResponse: Trigger = (event) =>
  event.type === 'send' && event.message.kind === 'response';

/** Injects a fault after one in `rarity` of the triggering events. */
function react(run: TestRun, trigger: Trigger, rarity: number, fault: Fault): void {
  const { scheduler, random } = run;
  run.listeners.push((event) => {
    if (trigger(event) && random.chance(1, rarity))
      scheduler.after(random.pick([0, 0, 5, 20]), () => fault(run, event.node));
  });
}

/** Crashes a server that saves after it has sent a message from the same handler. */
function crashBetweenSendAndSave(run: TestRun): void {
  run.listeners.push((event) => {
    if (event.type === 'send' && run.ids.includes(event.node) && run.random.chance(1, 8))
      run.scheduler.crashBeforeNextSave(event.node);
    else if (event.type === 'crash' && event.unsaved !== undefined)
      run.scheduler.after(0, () => restart(run, event.node));
  });
}

/** Keeps some messages between servers, or copies of them, and delivers them much later. */
export function replayOldMessages(run: TestRun): void {
  const { scheduler, random } = run;
  scheduler.intercept = ({ kind, from, to }) => {
    if (kind !== 'peer' || scheduler.links.isCut(from, to)) return undefined;
    return random.chance(1, 8) ? random.pick(['hold', 'copy'] as const) : undefined;
  };
  const release = (): void => {
    const [message] = scheduler.held.splice(random.below(scheduler.held.length + 1), 1);
    if (message) scheduler.apply({ do: 'deliver', message: message.id });
  };
  repeatedly(run, 100, release);
  for (let count = 0; count < 4; count++) react(run, onLeads, 1, release);
}

/** Injects one of the faults from time to time, each time at a server that `target` picks. */
export function injectPeriodically(
  run: TestRun,
  faults: readonly Fault[],
  target = (): number => run.random.pick(run.ids),
): void {
  repeatedly(run, run.random.pick([300, 700]), () => run.random.pick(faults)(run, target()));
}

/** Injects a seeded selection of the faults that the rules allow in a cluster with elections. */
export function injectFaults(run: TestRun): void {
  const { random, rules } = run;
  const sometimes = (): boolean => random.chance(1, 3);
  const periodic = [cutOneWay, fireEarly, pauseClock, stop];
  if (rules.restarts) periodic.push(restart, restartAll);
  injectPeriodically(run, [isolate, heal, ...periodic.filter(() => random.chance(1, 2))], () =>
    random.chance(1, 2) ? (run.leader ?? 1) : random.pick(run.ids),
  );
  if (random.chance(2, 3)) degradeNetwork(run);
  if (sometimes()) replayOldMessages(run);
  if (sometimes()) react(run, onLeads, 2, isolate);
  if (sometimes()) react(run, onResponse, 8, isolate);
  if (!rules.restarts) return;
  if (sometimes()) react(run, onSave, 30, isolate);
  if (sometimes()) react(run, onSave, 12, restart);
  if (sometimes()) react(run, onSend, 50, restart);
  if (sometimes()) react(run, onResponse, 12, restartAll);
  if (sometimes()) crashBetweenSendAndSave(run);
}
