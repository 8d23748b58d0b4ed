// The scenarios of the site's figures, for Node tests and browser tests. `readingVarint` is omitted
// because it imports sources as text, which requires Vite.

import { crashTransfer } from '../src/chapters/distribution/commit/crash-scenario.ts';
import { stopTheLog } from '../src/chapters/distribution/commit/stuck.ts';
import { transfer } from '../src/chapters/distribution/commit/transfer.ts';
import { twoPhase } from '../src/chapters/distribution/commit/two-phase/scenario.ts';
import {
  election,
  equalTimeouts,
  preVote,
  threeSplits,
} from '../src/chapters/distribution/election/scenario.ts';
import { breakLease, leases } from '../src/chapters/distribution/linearizability/lease-scenario.ts';
import { bench } from '../src/chapters/distribution/linearizability/scenario.ts';
import { byHand, membership, naive } from '../src/chapters/distribution/membership/scenario.ts';
import {
  falseSuspicion,
  messages,
  twoOpinions,
} from '../src/chapters/distribution/messages/scenario.ts';
import { balance, moving } from '../src/chapters/distribution/moving/scenario.ts';
import { ranges, unchecked } from '../src/chapters/distribution/ranges/scenario.ts';
import { forgetful, realLog, twoLeaders } from '../src/chapters/distribution/real-log/scenario.ts';
import {
  configure as configureReplicas,
  failover as replicaFailover,
  partition as replicaPartition,
  reload as replicaReload,
} from '../src/chapters/distribution/replica-lag/scenario.ts';
import {
  figureEight,
  keepOne,
  loseOne,
  replication,
} from '../src/chapters/distribution/replication/scenario.ts';
import { commitRoute } from '../src/chapters/distribution/scaling-writes/route.ts';
import { catchUp, snapshots } from '../src/chapters/distribution/snapshots/scenario.ts';
import { promise } from '../src/chapters/durability/acknowledged-writes/scenario.ts';
import { rotation } from '../src/chapters/durability/group-commit/rotation.ts';
import { groupCommit, meetP99 } from '../src/chapters/durability/group-commit/scenario.ts';
import { logBytes, sameFlip } from '../src/chapters/durability/log-bytes/scenario.ts';
import { crashAnywhere, recoverySteps } from '../src/chapters/durability/recovery/scenario.ts';
import { hashTable } from '../src/chapters/memory/key-value-store/scenario.ts';
import { order } from '../src/chapters/memory/order/scenario.ts';
import { comparingKeys } from '../src/chapters/memory/typescript/compare.ts';
import { burst } from '../src/chapters/operation/load/burst.ts';
import { load } from '../src/chapters/operation/load/scenario.ts';
import { onePut, whenToAnswer } from '../src/chapters/operation/one-put/scenario.ts';
import { twins } from '../src/chapters/operation/simulation/twins.ts';
import { decisions } from '../src/chapters/operation/where-next/scenario.ts';
import { ownOrders, shipping } from '../src/chapters/sql/conflicts/scenario.ts';
import { indexes } from '../src/chapters/sql/indexes/scenario.ts';
import { roundTrips } from '../src/chapters/sql/joins/scenario.ts';
import { deadlock } from '../src/chapters/sql/locks/scenario.ts';
import { threeTransfers } from '../src/chapters/sql/locks/three.ts';
import { indexBuild } from '../src/chapters/sql/migrations/build.ts';
import { rename } from '../src/chapters/sql/migrations/rename.ts';
import { pagination } from '../src/chapters/sql/pagination/scenario.ts';
import { rows } from '../src/chapters/sql/rows/scenario.ts';
import { crashHero } from '../src/chapters/start/home/scenario.ts';
import { anomalies, isolation } from '../src/chapters/transactions/isolation/scenario.ts';
import { asOf } from '../src/chapters/transactions/mvcc/as-of.ts';
import { bloat } from '../src/chapters/transactions/mvcc/bloat.ts';
import { readers } from '../src/chapters/transactions/mvcc/readers.ts';
import { duplicateRace, lostUpdateRace } from '../src/chapters/transactions/races/scenario.ts';
import { crowd } from '../src/chapters/transactions/retries/scenario.ts';
import { validation } from '../src/chapters/transactions/serializable/scenario.ts';
import { both } from '../src/chapters/tree/b-tree/scenario.ts';
import { chooseBlocks } from '../src/chapters/tree/bloom/choose-blocks.ts';
import { bloom, reachOnePercent } from '../src/chapters/tree/bloom/scenario.ts';
import { blocks } from '../src/chapters/tree/bloom/tables.ts';
import { oneTree } from '../src/chapters/tree/compaction/one-tree.ts';
import { beatThePicker } from '../src/chapters/tree/compaction/picker-scenario.ts';
import { retention } from '../src/chapters/tree/compaction/retention-scenario.ts';
import { compaction } from '../src/chapters/tree/compaction/scenario.ts';
import { damage } from '../src/chapters/tree/manifest/damage.ts';
import { betweenSteps, manifest } from '../src/chapters/tree/manifest/scenario.ts';
import { probeOrder } from '../src/chapters/tree/memtable/probe.ts';
import { memtable } from '../src/chapters/tree/memtable/scenario.ts';
import { countReads } from '../src/chapters/tree/read-path/check.ts';
import { mergeScan } from '../src/chapters/tree/read-path/merge-scenario.ts';
import { blockCache, readPath } from '../src/chapters/tree/read-path/scenario.ts';
import { cost } from '../src/chapters/tree/skip-list/cost-scenario.ts';
import { skipList } from '../src/chapters/tree/skip-list/scenario.ts';
import { threads } from '../src/chapters/tree/skip-list/threads-scenario.ts';
import { tableLookup } from '../src/chapters/tree/table/scenario.ts';
import type { AnyScenario } from '../src/kit/play/scenario.ts';
import { disk } from '../src/kit/worlds/disk/scenario.ts';

export const scenarios: readonly AnyScenario[] = [
  anomalies,
  ranges,
  unchecked,
  moving,
  balance,
  isolation,
  validation,
  election,
  equalTimeouts,
  preVote,
  threeSplits,
  figureEight,
  keepOne,
  loseOne,
  replication,
  asOf,
  bloat,
  readers,
  blockCache,
  beatThePicker,
  betweenSteps,
  blocks,
  chooseBlocks,
  bloom,
  both,
  catchUp,
  compaction,
  oneTree,
  cost,
  crashTransfer,
  crowd,
  crashHero,
  crashAnywhere,
  damage,
  countReads,
  disk,
  falseSuspicion,
  forgetful,
  groupCommit,
  hashTable,
  retention,
  bench,
  byHand,
  breakLease,
  leases,
  logBytes,
  manifest,
  meetP99,
  membership,
  memtable,
  messages,
  naive,
  order,
  probeOrder,
  promise,
  mergeScan,
  reachOnePercent,
  readPath,
  realLog,
  recoverySteps,
  rotation,
  sameFlip,
  skipList,
  snapshots,
  tableLookup,
  stopTheLog,
  threads,
  transfer,
  twoLeaders,
  twoOpinions,
  twoPhase,
  decisions,
  onePut,
  load,
  burst,
  twins,
  rows,
  pagination,
  indexBuild,
  rename,
  deadlock,
  threeTransfers,
  roundTrips,
  indexes,
  ownOrders,
  shipping,
  whenToAnswer,
  comparingKeys,
  lostUpdateRace,
  duplicateRace,
  replicaReload,
  replicaFailover,
  replicaPartition,
  configureReplicas,
  commitRoute,
];
