// The scenarios of the site's figures, for Node tests and browser tests. `readingVarint` is omitted
// because it imports sources as text, which requires Vite.

import { crashTransfer } from '../src/figures/distribution/commit/crash-scenario.ts';
import { stopTheLog } from '../src/figures/distribution/commit/stuck.ts';
import { transfer } from '../src/figures/distribution/commit/transfer.ts';
import {
  election,
  equalTimeouts,
  preVote,
  threeSplits,
} from '../src/figures/distribution/election/scenario.ts';
import { breakLease, leases } from '../src/figures/distribution/linearizability/lease-scenario.ts';
import { bench } from '../src/figures/distribution/linearizability/scenario.ts';
import { byHand, membership, naive } from '../src/figures/distribution/membership/scenario.ts';
import {
  falseSuspicion,
  messages,
  twoOpinions,
} from '../src/figures/distribution/messages/scenario.ts';
import { balance, moving } from '../src/figures/distribution/moving/scenario.ts';
import { ranges, unchecked } from '../src/figures/distribution/ranges/scenario.ts';
import { forgetful, realLog, twoLeaders } from '../src/figures/distribution/real-log/scenario.ts';
import {
  figureEight,
  keepOne,
  loseOne,
  replication,
} from '../src/figures/distribution/replication/scenario.ts';
import { catchUp, snapshots } from '../src/figures/distribution/snapshots/scenario.ts';
import { twoPhase } from '../src/figures/distribution/two-phase/scenario.ts';
import { promise } from '../src/figures/durability/acknowledged-writes/scenario.ts';
import { rotation } from '../src/figures/durability/group-commit/rotation.ts';
import { groupCommit, meetP99 } from '../src/figures/durability/group-commit/scenario.ts';
import { logBytes, sameFlip } from '../src/figures/durability/log-bytes/scenario.ts';
import { crashAnywhere, recoverySteps } from '../src/figures/durability/recovery/scenario.ts';
import { hashTable } from '../src/figures/memory/key-value-store/scenario.ts';
import { order } from '../src/figures/memory/order/scenario.ts';
import { burst } from '../src/figures/operation/load/burst.ts';
import { load } from '../src/figures/operation/load/scenario.ts';
import { onePut } from '../src/figures/operation/one-put/scenario.ts';
import { twins } from '../src/figures/operation/simulation/twins.ts';
import { decisions } from '../src/figures/operation/where-next/scenario.ts';
import { disk } from '../src/figures/shared/disk/scenario.ts';
import { crashHero } from '../src/figures/start/home/scenario.ts';
import { anomalies, isolation } from '../src/figures/transactions/isolation/scenario.ts';
import { asOf } from '../src/figures/transactions/mvcc/as-of.ts';
import { bloat } from '../src/figures/transactions/mvcc/bloat.ts';
import { readers } from '../src/figures/transactions/mvcc/readers.ts';
import { crowd } from '../src/figures/transactions/retries/scenario.ts';
import { validation } from '../src/figures/transactions/serializable/scenario.ts';
import { both } from '../src/figures/tree/b-tree/scenario.ts';
import { chooseBlocks } from '../src/figures/tree/bloom/choose-blocks.ts';
import { bloom, reachOnePercent } from '../src/figures/tree/bloom/scenario.ts';
import { blocks } from '../src/figures/tree/bloom/tables.ts';
import { oneTree } from '../src/figures/tree/compaction/one-tree.ts';
import { beatThePicker } from '../src/figures/tree/compaction/picker-scenario.ts';
import { retention } from '../src/figures/tree/compaction/retention-scenario.ts';
import { compaction } from '../src/figures/tree/compaction/scenario.ts';
import { damage } from '../src/figures/tree/manifest/damage.ts';
import { betweenSteps, manifest } from '../src/figures/tree/manifest/scenario.ts';
import { probeOrder } from '../src/figures/tree/memtable/probe.ts';
import { memtable } from '../src/figures/tree/memtable/scenario.ts';
import { countReads } from '../src/figures/tree/read-path/check.ts';
import { mergeScan } from '../src/figures/tree/read-path/merge-scenario.ts';
import { blockCache, readPath } from '../src/figures/tree/read-path/scenario.ts';
import { cost } from '../src/figures/tree/skip-list/cost-scenario.ts';
import { skipList } from '../src/figures/tree/skip-list/scenario.ts';
import { threads } from '../src/figures/tree/skip-list/threads-scenario.ts';
import { tableLookup } from '../src/figures/tree/table/scenario.ts';
import type { AnyScenario } from '../src/player/scenario.ts';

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
];
