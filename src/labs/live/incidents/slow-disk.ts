// A slow leader disk. A storage server's disk is even slower, but no request waits for that one.

import { ms } from '../../../kit/text/time.ts';
import { COORDINATORS, FIRST_LEADER, POLICY, RACK_1 } from './cluster.ts';
import { slowDiskRisk } from './damage.ts';
import type { IncidentDefinition } from './incident.ts';
import { leaderOf } from './monitor.ts';
import { cpuOf, doubleCpu, MORE_CONNECTIONS, reboot, setSyncTime, TRANSFER } from './remedies.ts';

const S2 = 12;

export const SLOW_DISK: IncidentDefinition = {
  name: 'slow-disk',
  title: 'Latency has tripled',
  alert:
    'Requests take about three times as long as usual. Every server is up, no server is busy, and nothing has been deployed today.',
  hints: [
    'The CPUs are idle, so requests are waiting for something else. Compare the sync times.',
    'Two disks are slow. Which one does a commit have to wait for?',
    'The leader responds only after its own log is on disk. Another leader avoids the slow disk, and a new disk removes it.',
  ],
  explanation: [
    'A’s disk had become slow while A was the leader. A FerrisDB leader applies an entry only after its own sync, so every commit waited for that disk, and so did every read that needed the newest version. A follower with a slow disk delays nothing, because the other two coordinators form a majority.',
    'S2’s disk was even slower, but it was harmless. Storage servers sync in the background, because the coordinators’ log has already made each commit durable.',
  ],
  chapter: { title: 'Log replication', path: 'distribution/replication/' },
  stepTicks: { coordinator: ms(1), storage: ms(2) },
  traffic: { perSecond: 40, usual: 'balance', transferEvery: 4 },
  policy: POLICY,
  targets: { throughput: 36, latencyMs: 200 },
  fault(driver) {
    setSyncTime(driver, [FIRST_LEADER], ms(110));
    setSyncTime(driver, [S2], ms(240));
  },
  cause({ world, monitor }) {
    if (!monitor.hasSlowDisk(FIRST_LEADER)) return undefined;
    const isAvoided = leaderOf(world) !== FIRST_LEADER;
    return {
      risk: slowDiskRisk(FIRST_LEADER),
      workaround: isAvoided ? 'Latency is normal only because A no longer leads.' : undefined,
    };
  },
  remedies: [
    {
      id: 'new S2 disk',
      label: 'Replace S2’s disk',
      apply: ({ world }) => world.act({ do: 'disk', node: S2, fault: 'well' }),
      whyNot:
        'S2’s disk was slow, but no request waited for it: storage servers sync in the background.',
    },
    {
      id: 'faster A–C',
      label: 'Double the coordinators’ CPU speed',
      apply: (driver) => doubleCpu(driver, COORDINATORS),
      whyNot: 'The coordinators had CPU to spare, so requests were waiting for something else.',
      reading: cpuOf(COORDINATORS),
    },
    {
      ...TRANSFER,
      canHelp: true,
      whyNot: 'A new leader helps only if it and one follower have fast disks.',
    },
    {
      ...MORE_CONNECTIONS,
      whyNot:
        'Requests were not waiting for a connection, so a larger pool makes none of them faster.',
    },
    {
      id: 'new A disk',
      label: 'Replace A’s disk',
      apply: ({ world }) => world.act({ do: 'disk', node: FIRST_LEADER, fault: 'well' }),
    },
    {
      id: 'reboot',
      label: 'Reboot S1 to S3',
      apply: (driver) => reboot(driver, RACK_1),
      whyNot:
        'The reboot interrupted reads for a moment, and the servers came back with the same disks. No request was waiting for those disks.',
    },
  ],
};
