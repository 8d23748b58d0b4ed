// The scenarios of figures that other pages link to, keyed by the page that contains them.

import { transfer } from '../figures/distribution/commit/transfer.ts';
import { election, preVote } from '../figures/distribution/election/scenario.ts';
import { leases } from '../figures/distribution/linearizability/lease-scenario.ts';
import { bench } from '../figures/distribution/linearizability/scenario.ts';
import { membership } from '../figures/distribution/membership/scenario.ts';
import { messages } from '../figures/distribution/messages/scenario.ts';
import { moving } from '../figures/distribution/moving/scenario.ts';
import { ranges } from '../figures/distribution/ranges/scenario.ts';
import { forgetful } from '../figures/distribution/real-log/scenario.ts';
import { figureEight, replication } from '../figures/distribution/replication/scenario.ts';
import { snapshots } from '../figures/distribution/snapshots/scenario.ts';
import { twoPhase } from '../figures/distribution/two-phase/scenario.ts';
import { promise } from '../figures/durability/acknowledged-writes/scenario.ts';
import { rotation } from '../figures/durability/group-commit/rotation.ts';
import { groupCommit } from '../figures/durability/group-commit/scenario.ts';
import { logBytes } from '../figures/durability/log-bytes/scenario.ts';
import { crashAnywhere, recoverySteps } from '../figures/durability/recovery/scenario.ts';
import { hashTable } from '../figures/memory/key-value-store/scenario.ts';
import { order } from '../figures/memory/order/scenario.ts';
import { disk } from '../figures/shared/disk/scenario.ts';
import { anomalies, isolation } from '../figures/transactions/isolation/scenario.ts';
import { asOf } from '../figures/transactions/mvcc/as-of.ts';
import { bloat } from '../figures/transactions/mvcc/bloat.ts';
import { crowd } from '../figures/transactions/retries/scenario.ts';
import { validation } from '../figures/transactions/serializable/scenario.ts';
import { both } from '../figures/tree/b-tree/scenario.ts';
import { bloom } from '../figures/tree/bloom/scenario.ts';
import { blocks } from '../figures/tree/bloom/tables.ts';
import { retention } from '../figures/tree/compaction/retention-scenario.ts';
import { damage } from '../figures/tree/manifest/damage.ts';
import { manifest } from '../figures/tree/manifest/scenario.ts';
import { memtable } from '../figures/tree/memtable/scenario.ts';
import { mergeScan } from '../figures/tree/read-path/merge-scenario.ts';
import { blockCache, readPath } from '../figures/tree/read-path/scenario.ts';
import { skipList } from '../figures/tree/skip-list/scenario.ts';
import { threads } from '../figures/tree/skip-list/threads-scenario.ts';
import { tableLookup } from '../figures/tree/table/scenario.ts';
import type { AnyScenario } from '../player/scenario.ts';

export const FIGURES: Readonly<Record<string, readonly AnyScenario[]>> = {
  'memory/key-value-store': [hashTable],
  'memory/order': [order],
  'durability/files-sync-crash': [disk],
  'durability/acknowledged-writes': [promise],
  'durability/log-bytes': [logBytes],
  'durability/group-commit': [groupCommit, rotation],
  'durability/recovery': [crashAnywhere, recoverySteps],
  'tree/skip-list': [skipList, threads],
  'tree/memtable': [memtable],
  'tree/table': [tableLookup],
  'tree/bloom-and-compression': [bloom],
  'tree/compressed-blocks': [blocks],
  'tree/read-path': [readPath, mergeScan],
  'tree/block-cache': [blockCache],
  'tree/compaction': [retention],
  'tree/manifest': [manifest, damage],
  'tree/b-tree': [both],
  'transactions/mvcc': [asOf, bloat],
  'transactions/isolation': [isolation, anomalies],
  'transactions/serializable': [validation],
  'transactions/retries': [crowd],
  'distribution/messages': [messages],
  'distribution/election': [election, preVote],
  'distribution/replication': [replication, figureEight],
  'distribution/real-log': [forgetful],
  'distribution/snapshots': [snapshots],
  'distribution/membership': [membership],
  'distribution/linearizability': [bench, leases],
  'distribution/ranges': [ranges],
  'distribution/commit': [twoPhase, transfer],
  'distribution/moving': [moving],
};
