// `verify` on a cluster, which compares the replicas of one range after another
// (distributed/client/compare-replicas.ts) and describes what it finds.
//
// Each range has its own version, so a long run keeps no old data on the servers, and a server that
// restarts affects only the range that is being read.

import { EMPTY_BYTES, show } from '../../base/bytes.ts';
import type { RangeComparison, SkipReason } from '../../distributed/client/compare-replicas.ts';
import type { NodeId } from '../../env/program.ts';
import type { Problem, VerifyReport } from '../../lsm/verify.ts';
import type { ClusterClient } from './cluster-client.ts';
import { accepted, noResponse } from './cluster-errors.ts';
import type { AddressLookup } from './cluster-status.ts';

/**
 * A problem has the code FERRIS_CORRUPTION if replicas differ, and FERRIS_NO_QUORUM if a replica
 * could not be compared. Its `file` names the range. `files` is empty.
 */
export interface ClusterVerifyReport extends VerifyReport {
  readonly ranges: readonly RangeComparison[];
}

export interface ClusterVerifyOptions {
  /** Called after each range has been compared. */
  readonly onProgress?: ((range: RangeComparison) => void) | undefined;
}

/** Messages show this much of a key. */
const KEY_BYTES_SHOWN = 100;

const SKIPS: Record<SkipReason, string> = {
  'no response': 'it is down, unreachable or behind the log; check status, and run verify again',
  'version lost': 'it restarted or could not hold the version; run verify again',
  unreadable:
    'its store is damaged or being rebuilt; wait until status shows it as healthy, and run verify again',
};

/** @throws FERRIS_NO_QUORUM if no leader responds */
export async function verifyCluster(
  client: ClusterClient,
  addressOf?: AddressLookup,
  { onProgress }: ClusterVerifyOptions = {},
): Promise<ClusterVerifyReport> {
  const ranges: RangeComparison[] = [];
  for (let start: Uint8Array | undefined = EMPTY_BYTES; start !== undefined; ) {
    const response = await client.request({ type: 'compare', start });
    const range: RangeComparison = accepted(response, noResponse);
    ranges.push(range);
    onProgress?.(range);
    start = range.end;
  }
  const problems = ranges.flatMap((range) => problemsOf(range, addressOf));
  return {
    sound: problems.length === 0,
    files: [],
    problems,
    tables: 0,
    entries: ranges.reduce((sum, { entries }) => sum + entries, 0),
    batches: 0,
    bytes: ranges.reduce((sum, { bytes }) => sum + bytes, 0),
    ranges,
  };
}

function problemsOf(range: RangeComparison, addressOf: AddressLookup | undefined): Problem[] {
  const { start, end, skipped, firstDifferingKey } = range;
  const from = start.length === 0 ? 'the first key' : show(start, KEY_BYTES_SHOWN);
  const file = `range from ${from} to ${end === undefined ? 'the end' : show(end, KEY_BYTES_SHOWN)}`;
  const problems = skipped.map(({ node, reason }) => ({
    file,
    code: 'FERRIS_NO_QUORUM',
    message: `${nameOf([node], addressOf)} was not compared: ${SKIPS[reason]}`,
  }));
  if (firstDifferingKey === undefined) return problems;
  const message = describeDifference(range, firstDifferingKey, addressOf);
  return [{ file, code: 'FERRIS_CORRUPTION', message }, ...problems];
}

function describeDifference(
  { groups, version, differingKeys }: RangeComparison,
  firstKey: Uint8Array,
  addressOf: AddressLookup | undefined,
): string {
  const [largest = [], ...others] = groups;
  const outliers = others.flat();
  const keys = differingKeys === 1 ? 'in the key' : `in ${differingKeys} keys, starting with`;
  const where = `at version ${version} ${keys} ${show(firstKey, KEY_BYTES_SHOWN)}`;
  if (largest.length <= outliers.length) {
    const all = groups.map((group) => nameOf(group, addressOf)).join(', ');
    return `the replicas differ ${where}, and no majority agrees (${all}); write or delete each differing key to make the replicas equal, or restore a backup`;
  }
  const remedy = `stop ${outliers.length === 1 ? 'that server' : 'each of those servers in turn'}, move its storage subdirectory elsewhere, and start it again to copy its ranges from the others`;
  return `the data on ${nameOf(outliers, addressOf)} differs from that on ${nameOf(largest, addressOf)} ${where}; ${remedy}`;
}

/** Returns, for example, `storage servers 11 (db1:4501) and 12 (db2:4501)`. */
function nameOf(nodes: readonly NodeId[], addressOf: AddressLookup | undefined): string {
  const names = nodes.map((node) => {
    const address = addressOf?.(node);
    return address === undefined ? `${node}` : `${node} (${address})`;
  });
  return `storage ${nodes.length === 1 ? 'server' : 'servers'} ${names.join(' and ')}`;
}
