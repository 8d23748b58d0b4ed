// The verify command, which checks the files of a directory or compares the replicas of a cluster.

import type { ClusterVerifyReport } from '../engine/api/cluster/cluster-admin.ts';
import { FerrisError } from '../engine/base/errors.ts';
import { mayBeEncoded, type VerifyReport, verifyFiles } from '../engine/lsm/verify.ts';
import { jsonOf } from './data.ts';
import { ServerSession } from './server-session.ts';
import type { Session } from './session.ts';
import { counted, Progress, printable, report, tell } from './terminal.ts';

interface VerifyOptions {
  readonly json?: boolean;
}

/** Resolves with true if the database is intact. */
export function verify(session: Session, options: VerifyOptions): Promise<boolean> {
  return session.isLocal ? verifyDirectory(session, options) : verifyCluster(session, options);
}

/** Works even if the database cannot be opened. */
async function verifyDirectory(session: Session, options: VerifyOptions): Promise<boolean> {
  const found = await checkFiles(session);
  const { valid, problems, files, bytes } = found;
  tellProblems(found, options);
  const what = `${counted(files.length, 'file')}, ${counted(bytes, 'byte')}`;
  const remedy =
    mayBeEncoded(found) && !(session instanceof ServerSession)
      ? 'leave the files until you know the cause'
      : session.damageRemedy;
  const sentence = valid
    ? `sound: ${what}`
    : `damaged: ${counted(problems.length, 'problem')} in ${what}; ${remedy}`;
  await report(options, found, sentence);
  return valid;
}

async function checkFiles(session: Session): Promise<VerifyReport> {
  const volume = await (await session.files(true)).mount();
  const progress = new Progress('verify', 'step');
  try {
    const slices = verifyFiles(volume.files);
    for (let steps = 1; ; steps++) {
      const { done, value } = slices.next();
      if (done) return value;
      progress.show(steps);
    }
  } finally {
    progress.end();
    await volume.close();
  }
}

/** @throws FERRIS_NO_QUORUM, after the report, if no replicas differ but some were not compared */
async function verifyCluster(session: Session, options: VerifyOptions): Promise<boolean> {
  const cluster = await session.cluster();
  const progress = new Progress('verify', 'range');
  let count = 0;
  const onProgress = (): void => progress.show(++count);
  const found = await cluster.verify({ onProgress }).finally(() => progress.end());
  const { valid, ranges, entries } = found;
  const differing = ranges.filter(({ differingKeys }) => differingKeys > 0).length;
  const replicas = ranges.flatMap(({ groups }) => groups.flat()).length;
  const what = `${counted(replicas, 'replica')} of ${counted(ranges.length, 'range')}, ${counted(entries, 'entry', 'entries')}`;
  const damaged = `damaged: replicas differ in ${differing} of ${counted(ranges.length, 'range')}`;
  const sentence = differing > 0 ? damaged : `${valid ? 'sound' : 'incomplete'}: ${what}`;
  tellProblems(found, options);
  await report(options, withJsonKeys(found), sentence);
  if (valid || differing > 0) return valid;
  const message = `no difference was found, but ${counted(found.problems.length, 'replica')} could not be compared`;
  throw new FerrisError('FERRIS_NO_QUORUM', message);
}

function tellProblems({ problems }: VerifyReport, options: VerifyOptions): void {
  if (options.json) return;
  for (const { file, message } of problems) tell(`${printable(file)}: ${printable(message)}`);
}

function withJsonKeys(found: ClusterVerifyReport): object {
  const keyOf = (key: Uint8Array | undefined) => (key === undefined ? null : jsonOf(key));
  const ranges = found.ranges.map((range) => ({
    ...range,
    start: keyOf(range.start),
    end: keyOf(range.end),
    firstDifferingKey: keyOf(range.firstDifferingKey),
  }));
  return { ...found, ranges };
}
