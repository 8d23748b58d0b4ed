// A one-way partition: the leader hears three storage servers, but they cannot hear the leader.

import { ms } from '../../../kit/worlds/time.ts';
import { FIRST_LEADER, MIDDLE, POLICY, RACK_1, RACK_2 } from './cluster.ts';
import type { IncidentDefinition } from './incident.ts';
import { MORE_CONNECTIONS, reboot, TRANSFER } from './remedies.ts';

export const ONE_WAY: IncidentDefinition = {
  name: 'one-way',
  title: 'Timeouts with every server up',
  alert:
    'Many requests have been timing out since last night’s network maintenance. Every server is up, the leader still gets heartbeats from all of them, and there has been no election.',
  hints: [
    'Some servers are falling behind the log. Where do they get it from?',
    'A heartbeat proves that a link works in one direction. The Loss column counts the messages sent to a server.',
    'S4 to S6 can reach A, but A cannot reach them. Restore that direction, or choose a leader that can reach them.',
  ],
  explanation: [
    'A firewall rule dropped messages from A to S4, S5 and S6, but not in the other direction. A kept receiving their requests for the log, while its responses were lost. The three servers fell behind, and their reads waited for versions that never arrived.',
    'Raft did not replace A, because A could still reach the other coordinators. Requests for Ann to Dee failed too, because the stalled requests filled the connection pool. The stalled servers never returned stale balances: a storage server responds only after it has applied the requested version.',
  ],
  chapter: { title: 'Failure detection', path: 'distribution/messages/' },
  stepTicks: { coordinator: ms(1), storage: ms(2) },
  traffic: { perSecond: 40, usual: 'balance', transferEvery: 4 },
  policy: POLICY,
  targets: { throughput: 36, latencyMs: 200 },
  fault({ machine }) {
    for (const to of RACK_2) machine.act({ do: 'sever', from: FIRST_LEADER, to });
  },
  remedies: [
    { id: 'reboot', label: 'Reboot S4 to S6', apply: (driver) => reboot(driver, RACK_2) },
    {
      id: 'open to A',
      label: 'Open the firewall from S4–S6 to A',
      apply({ machine }) {
        for (const from of RACK_2) machine.act({ do: 'mend', from, to: FIRST_LEADER });
      },
    },
    {
      id: 'open from A',
      label: 'Open the firewall from A to S4–S6',
      apply({ machine }) {
        for (const to of RACK_2) machine.act({ do: 'mend', from: FIRST_LEADER, to });
      },
    },
    {
      id: 'move',
      label: 'Move Eve’s range to S1, S2 and S3',
      apply: ({ mover }) => mover.add({ move: MIDDLE, to: RACK_1 }),
    },
    MORE_CONNECTIONS,
    TRANSFER,
  ],
};
