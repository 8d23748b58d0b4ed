// Runs an incident inside the simulation: the application, the fault, the monitor and the judge.
// All of them run in virtual time, so a rewind or a share link reproduces the same verdict.
//
//     start ── healthy ──> fault ── symptoms ──> alert ── the reader's changes ──> restored

import type { Random, WorldEvent } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { DatabaseWorld, Driver } from '../../../systems/database/world.ts';
import { ACCOUNTS, Application, type Policy, type Traffic } from './application.ts';
import { damageOf } from './damage.ts';
import { type Checks, check, type Targets } from './judge.ts';
import { INTERVAL_TICKS, Monitor, type ServerHealth, type Service } from './monitor.ts';
import { Mover } from './mover.ts';

export interface Plan {
  readonly traffic: Traffic;
  readonly policy: Policy;
  readonly targets: Targets;
  /** Breaks the cluster after it has been healthy for a while. */
  readonly fault: (driver: IncidentDriver) => void;
  /** Inspects the cluster and the application. Returns undefined if the cause is gone. */
  readonly cause: (driver: IncidentDriver) => Cause | undefined;
}

/** The cause of an incident, for as long as it remains. */
export interface Cause {
  /** Says what is still wrong, and what that risks. */
  readonly risk: string;
  /** Says why the service can meet its targets anyway. Undefined if it is not expected to. */
  readonly workaround: string | undefined;
}

/** The latest measurements and faults. A new report replaces it after every interval. */
export interface Report {
  readonly atTicks: number;
  readonly service: Service;
  readonly checks: Checks;
  readonly servers: readonly ServerHealth[];
  readonly demandPerSecond: number;
  readonly connectionsInUse: number;
  readonly connections: number;
  /** The service at the alert. */
  readonly alert: Service | undefined;
  /** The latest interval at which the targets had held for long enough. */
  readonly restored: Pick<Report, 'atTicks' | 'service'> | undefined;
  /** The latest time at which a remedy was still changing the range map. */
  readonly movedAtTicks: number;
  readonly cause: Cause | undefined;
  readonly damage: readonly string[];
  /** True if a majority of the coordinators is up. */
  readonly hasMajority: boolean;
}

/** The times of the fault and the alert, from the start of the traffic. */
const FAULT_TICKS = ms(1_200);
export const ALERT_TICKS = ms(3_200);
/** All checks must pass in this many consecutive intervals. */
const HELD_INTERVALS = 5;
const WAKE_TICKS = ms(5);
const AUDIT_TICKS = ms(500);

export class IncidentDriver implements Driver {
  wakeAtTicks = Number.POSITIVE_INFINITY;
  report: Report | undefined;
  /** The IDs of the remedies that have been applied. */
  applied: readonly string[] = [];
  readonly world: DatabaseWorld;
  readonly application: Application;
  readonly monitor: Monitor;
  readonly mover: Mover;
  readonly #plan: Plan;
  #timers: { readonly atTicks: number; readonly run: () => void }[] = [];
  #trafficSinceTicks: number | undefined;
  #heldIntervals = 0;

  constructor(world: DatabaseWorld, random: Random, plan: Plan) {
    this.world = world;
    this.#plan = plan;
    this.monitor = new Monitor(world);
    this.application = new Application(world, random, this.monitor, plan);
    this.mover = new Mover(world);
  }

  /** Starts the periodic work, but not the traffic. */
  start(): void {
    this.wakeAtTicks = this.world.simulator.nowTicks;
  }

  startTraffic(): void {
    this.start();
    this.#trafficSinceTicks = this.wakeAtTicks;
    this.after(FAULT_TICKS, () => this.#plan.fault(this));
  }

  after(ticks: number, run: () => void): void {
    this.#timers.push({ atTicks: this.world.simulator.nowTicks + ticks, run });
  }

  wake(): void {
    const nowTicks = this.wakeAtTicks;
    this.wakeAtTicks += WAKE_TICKS;
    const due = this.#timers.filter(({ atTicks }) => atTicks <= nowTicks);
    this.#timers = this.#timers.filter(({ atTicks }) => atTicks > nowTicks);
    for (const { run } of due) run();
    this.mover.work(nowTicks);
    if (this.#trafficSinceTicks === undefined) return;
    const elapsedTicks = nowTicks - this.#trafficSinceTicks;
    this.application.work(nowTicks);
    if (elapsedTicks % AUDIT_TICKS === 0) this.#audit();
    if (elapsedTicks % INTERVAL_TICKS === 0)
      this.#measure(elapsedTicks >= ALERT_TICKS - INTERVAL_TICKS);
  }

  observe(event: WorldEvent, node: number): void {
    this.application.observe(event, node);
    this.monitor.observe(event, node);
    this.mover.observe(event);
  }

  /** Reads all balances in one transaction. */
  #audit(): void {
    const { simulator, nodes } = this.world;
    const node = nodes.clients.findLast((id) => simulator.node(id).state === 'up');
    if (node === undefined) return;
    this.world.act({ do: 'command', node, command: { run: 'sum', accounts: ACCOUNTS } });
  }

  #measure(hasAlerted: boolean): void {
    const { monitor, application } = this;
    monitor.advance();
    const service = monitor.service();
    const checks = check(service, this.#plan.targets);
    const isHealthy = hasAlerted && checks.throughput && checks.latency && checks.balance;
    this.#heldIntervals = isHealthy ? this.#heldIntervals + 1 : 0;
    const hasHeld = this.#heldIntervals >= HELD_INTERVALS;
    const { simulator, nodes } = this.world;
    const atTicks = simulator.nowTicks;
    const up = nodes.coordinators.filter((node) => simulator.node(node).state !== 'down');
    this.report = {
      atTicks,
      service,
      checks,
      servers: monitor.servers(),
      demandPerSecond: application.traffic.perSecond,
      connectionsInUse: application.connectionsInUse,
      connections: application.policy.connections,
      alert: this.report?.alert ?? (hasAlerted ? service : undefined),
      restored: hasHeld ? { atTicks, service } : this.report?.restored,
      movedAtTicks: this.mover.isIdle ? (this.report?.movedAtTicks ?? 0) : atTicks,
      cause: this.#plan.cause(this),
      damage: damageOf(this.world, this.monitor),
      hasMajority: 2 * up.length > nodes.coordinators.length,
    };
  }
}

/** Returns the driver of a world that was created from an incident's setup. */
export function driverOf({ driver }: DatabaseWorld): IncidentDriver {
  return driver as IncidentDriver;
}
