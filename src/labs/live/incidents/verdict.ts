// Decides how far the reader has come with an incident, and puts that into words. The outcome
// depends on the measurements and the state of the cluster. The actions supply only the time from
// which to wait, and the wording.
//
//     open ── action ──> pending ──┬─ targets met, no fault remains ──> resolved
//                           ^      ├─ targets met, a fault remains ───> mitigated
//                           │      └─ targets missed for too long ────> failed
//                           └── any further action

import { listText, plural } from '../../../kit/text/format.ts';
import { machineName } from '../../../kit/text/names.ts';
import { ms } from '../../../kit/text/time.ts';
import { type DatabaseAction, databaseLabel } from '../../../systems/database/actions.ts';
import type { TimedAction } from '../run/live-run.ts';
import type { Remedy } from './cluster.ts';
import type { Report } from './incident-driver.ts';
import { TOTAL_BALANCE } from './judge.ts';
import { type Service, WINDOW_TICKS } from './monitor.ts';
import { TRANSFER } from './remedies.ts';

export interface Verdict {
  readonly outcome: 'open' | 'pending' | 'failed' | 'mitigated' | 'resolved';
  readonly title: string;
  readonly text: string;
}

/** The time that an action has to take effect. */
const WAIT_TICKS = ms(2_000);
/** The same if the cause is gone or avoided, because a backlog can take this long to drain. */
const RECOVERY_TICKS = ms(8_000);
/** A mitigation has failed once the targets have not held for this long. */
const RELAPSE_TICKS = ms(3_000);
const NAMED_ACTIONS_MAX = 3;
const NO_CURE = 'That has not removed the cause.';

/** @param actions the reader's actions so far, in time order */
export function verdictOf(
  report: Report,
  actions: readonly TimedAction[],
  remedies: readonly Remedy[],
): Verdict {
  const { atTicks, alert, restored, cause, damage } = report;
  if (alert === undefined) return { outcome: 'open', title: 'No alert yet.', text: '' };
  const actedAtTicks = actions.at(-1)?.atTicks;
  if (actedAtTicks === undefined)
    return {
      outcome: 'open',
      title: 'You are on call.',
      text: 'Find the cause on the dashboard, and then choose a remedy above or act on the map. Most remedies do not help, and some only hide the fault.',
    };

  const latest = latestOf(actions);
  const names = latest.slice(-NAMED_ACTIONS_MAX).map((action) => phraseOf(action, remedies));
  const choice = `You chose to ${listText([...new Set(names)])}.`;
  const verdict = (outcome: Verdict['outcome'], title: string, ...sentences: string[]) => ({
    outcome,
    title,
    text: [...new Set([choice, ...sentences])].join(' '),
  });

  // A window that began before the action says nothing about it.
  if (restored !== undefined && restored.atTicks > actedAtTicks + WINDOW_TICKS) {
    if (cause === undefined && damage.length === 0) {
      const change = comparison(restored.service, alert);
      return verdict('resolved', 'Resolved.', 'The cause is gone.', change);
    }
    if (atTicks < restored.atTicks + RELAPSE_TICKS) {
      const workaround = cause?.workaround ?? 'The targets are met for now.';
      const why = cause ? [NO_CURE, workaround, cause.risk] : ['The cause is gone.'];
      return verdict('mitigated', 'Mitigated.', ...why, ...damage);
    }
  }

  const canRecover = report.hasMajority && (cause === undefined || cause.workaround !== undefined);
  const isWaiting =
    atTicks < actedAtTicks + RECOVERY_TICKS &&
    (canRecover || atTicks < Math.max(actedAtTicks, report.movedAtTicks) + WAIT_TICKS);
  if (isWaiting && canRecover && cause === undefined && atTicks > actedAtTicks + WINDOW_TICKS)
    return verdict('pending', 'Recovering…', 'The cause is gone. Wait for the targets to hold.');
  if (isWaiting) return verdict('pending', 'Measuring…', 'The effect takes a few seconds to show.');

  if (!report.hasMajority) return verdict('failed', 'Not resolved.', ...damage);
  const reasons = cause ? latest.map((action) => reasonOf(action, report, remedies)) : [];
  const others = damage.filter((one) => one !== cause?.risk);
  return verdict('failed', 'Not resolved.', ...reasons, symptom(report, alert), ...others);
}

/** Returns the last action, and those before it that were too close to be judged separately. */
function latestOf(actions: readonly TimedAction[]): DatabaseAction[] {
  const first = actions.findLastIndex(
    ({ atTicks }, i) => atTicks > (actions[i - 1]?.atTicks ?? -WAIT_TICKS) + WAIT_TICKS,
  );
  return actions.slice(Math.max(first, 0)).map(({ action }) => action);
}

/** Only the button that kills the leader crashes a process and spares its machine. */
const isKill = (action: DatabaseAction): boolean =>
  action.do === 'crash' && action.survive === 'everything';

function reasonOf(action: DatabaseAction, report: Report, remedies: readonly Remedy[]): string {
  const id = action.do === 'stage' ? action.stage : isKill(action) && TRANSFER.id;
  const { whyNot, reading } = remedies.find((one) => one.id === id) ?? {};
  if (whyNot === undefined) return NO_CURE;
  return reading ? `${whyNot} ${reading(report)}` : whyNot;
}

/** Completes the sentence "You chose to". */
function phraseOf(action: DatabaseAction, remedies: readonly Remedy[]): string {
  const name = 'node' in action ? machineName(action.node) : '';
  if (action.do === 'crash') return isKill(action) ? `kill the leader (${name})` : `unplug ${name}`;
  if (action.do === 'restart') return `start ${name}`;
  if (action.do === 'disk') return `${action.fault === 'well' ? 'repair' : 'slow'} ${name}’s disk`;
  if (action.do === 'link')
    return `${action.isCut ? 'cut' : 'reconnect'} ${action.between.map(machineName).join('–')}`;
  if (action.do === 'command' && 'admin' in action.command) {
    const { command } = action;
    if (command.admin === 'split') return 'split a range';
    if (command.admin === 'move') return `move a replica to ${machineName(command.to)}`;
  }
  const remedy = remedies.find(({ id }) => action.do === 'stage' && id === action.stage);
  const label = remedy?.label ?? databaseLabel(action);
  return label.charAt(0).toLowerCase() + label.slice(1);
}

/** Reports the first target that is missed. */
function symptom({ service, checks }: Report, alert: Service): string {
  if (service.totals.some((total) => total !== TOTAL_BALANCE))
    return 'An audit found the wrong total balance.';
  if (!checks.throughput) {
    if (service.throughput === 0) return 'No request succeeded.';
    const isWorse = service.throughput < alert.throughput;
    const before = isWorse ? `, down from ${alert.throughput} at the alert` : '';
    return `Only ${plural(service.throughput, 'request')} per second succeeded${before}.`;
  }
  if (!checks.latency) return `Latency was still ${service.latencyMs} ms.`;
  return checks.balance ? 'The targets were met only briefly.' : 'No audit completed.';
}

function comparison(service: Service, alert: Service): string {
  const from = alert.latencyMs === undefined ? '' : `from ${alert.latencyMs} `;
  return `Successes went from ${alert.throughput} to ${service.throughput} per second, and latency ${from}to ${service.latencyMs} ms. The total is still $${TOTAL_BALANCE}.`;
}
