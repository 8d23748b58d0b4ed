// A one-way partition: the leader hears three storage servers, but they cannot hear the leader.

import { ms } from '../../../kit/text/time.ts';
import { FIRST_LEADER, MIDDLE, POLICY, RACK_1, RACK_2 } from './cluster.ts';
import { namesOf } from './damage.ts';
import type { IncidentDefinition } from './incident.ts';
import type { Report } from './incident-driver.ts';
import { leaderOf } from './monitor.ts';
import { MORE_CONNECTIONS, reboot, TRANSFER } from './remedies.ts';

function lagOfRack2({ servers }: Report): string {
  const lags = servers.filter(({ node }) => RACK_2.includes(node)).map(({ lag }) => lag);
  return `The lag of S4 to S6 reached ${Math.max(...lags)} versions.`;
}

export const ONE_WAY: IncidentDefinition = {
  name: 'one-way',
  title: 'Timeouts with every server up',
  alert:
    'Many requests have been timing out since last night’s network maintenance. Every server is up, the leader still gets heartbeats from all of them, and there has been no election.',
  hints: [
    'Some servers are falling behind the log. Where do they get it from?',
    'A heartbeat proves that a link works in one direction. The Loss column counts the messages sent to a server.',
    'S4 to S6 can reach A, but A cannot reach them. Another leader avoids that direction, and opening the firewall restores it.',
  ],
  explanation: [
    'A firewall rule dropped messages from A to S4, S5 and S6, but not in the other direction. A kept receiving their requests for the log, while its responses were lost. The three servers fell behind, and their reads waited for versions that never arrived.',
    'The fault caused no election, because A could still reach the other coordinators. Requests for Ann to Dee failed too, because the stalled requests filled the connection pool. The stalled servers never returned stale balances: a storage server responds only after it has applied the requested version.',
  ],
  chapter: { title: 'Failure detection', path: 'distribution/messages/' },
  stepTicks: { coordinator: ms(1), storage: ms(2) },
  traffic: { perSecond: 40, usual: 'balance', transferEvery: 4 },
  policy: POLICY,
  targets: { throughput: 36, latencyMs: 200 },
  fault({ world }) {
    for (const to of RACK_2) world.act({ do: 'sever', from: FIRST_LEADER, to });
  },
  cause({ world }) {
    const { severed } = world.simulator;
    const cutOff = RACK_2.filter((node) =>
      severed.some(([from, to]) => from === FIRST_LEADER && to === node),
    );
    if (cutOff.length === 0) return undefined;
    const isAvoided = leaderOf(world) !== FIRST_LEADER;
    return {
      risk: `Messages from A to ${namesOf(cutOff)} are still dropped, so those servers will stop receiving the log whenever A leads.`,
      workaround: isAvoided ? 'The log now comes from another leader.' : undefined,
    };
  },
  remedies: [
    {
      id: 'reboot',
      label: 'Reboot S4 to S6',
      apply: (driver) => reboot(driver, RACK_2),
      whyNot:
        'A reboot fixes a stuck process, but these servers were not stuck. They were waiting for the log.',
      reading: lagOfRack2,
    },
    {
      id: 'open to A',
      label: 'Open the firewall from S4–S6 to A',
      apply({ world }) {
        for (const from of RACK_2) world.act({ do: 'mend', from, to: FIRST_LEADER });
      },
      whyNot:
        'That direction was already open: the leader was receiving these servers’ heartbeats all along.',
      reading: lagOfRack2,
    },
    {
      id: 'open from A',
      label: 'Open the firewall from A to S4–S6',
      apply({ world }) {
        for (const to of RACK_2) world.act({ do: 'mend', from: FIRST_LEADER, to });
      },
    },
    {
      id: 'move',
      label: 'Move Eve’s range to S1, S2 and S3',
      apply: ({ mover }) => mover.add({ move: MIDDLE, to: RACK_1 }),
      whyNot:
        'A move cannot finish while the old replicas are behind the log, because the new ones must copy a recent version.',
      reading: lagOfRack2,
    },
    {
      ...MORE_CONNECTIONS,
      whyNot:
        'A larger pool lets a few more requests through, but stalled reads soon occupy the new connections too.',
    },
    {
      ...TRANSFER,
      canHelp: true,
      whyNot: 'A new leader helps only if it can reach every storage server.',
    },
  ],
};
