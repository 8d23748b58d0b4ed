// Failure messages for a store that holds the wrong data after it is reopened.

import type { FaultyFiles } from '../../kit/engine.ts';
import { shown } from '../../tools/runner/shown.ts';
import type { Timeline, Writes } from './timeline.ts';

/** The last power cut. */
export interface Cut {
  /** The disk at the time of the cut. */
  readonly disk: FaultyFiles;
  /** The version at the start of the life that the cut ended. */
  readonly since: number;
  /**
   * Set if everything was durable when the last call returned, so only a later call can lose data.
   */
  readonly wasSynced: boolean;
}

/** Explains why `found` matches no version from `since` to the newest. */
export function describeSurvivors(
  timeline: Timeline,
  found: Writes,
  since: number,
  cut: Cut | undefined,
): string {
  for (const [key, value] of found) {
    const allowed = new Set<string | undefined>();
    for (let version = since; version <= timeline.now; version++)
      allowed.add(timeline.read(key, version));
    if (allowed.has(value)) continue;
    const isLost = value === undefined || versionsOf(timeline, key).includes(value);
    const isOfThisLife = cut && timeline.read(key) !== timeline.read(key, cut.since);
    const hint = isLost && cut && (cut.wasSynced || isOfThisLife) ? unsynced(cut) : '';
    return wrongValue(timeline, key, value, [...allowed]) + hint;
  }
  return partialCommit(timeline, found, since) ?? mixed(timeline, found, since);
}

/** Detects a multi-key commit that survived only in part. */
function partialCommit(timeline: Timeline, found: Writes, since: number): string | undefined {
  for (let version = since + 1; version <= timeline.now; version++) {
    const keys = timeline.writtenAs(version);
    const changed = keys.filter(
      (key) => timeline.read(key, version) !== timeline.read(key, version - 1),
    );
    const has = changed.find((key) => found.get(key) === timeline.read(key, version));
    const lacks = changed.find((key) => found.get(key) === timeline.read(key, version - 1));
    if (has === undefined || lacks === undefined) continue;
    return `only part of a commit survived: ${shown(has)} is ${shown(found.get(has))}, but ${shown(lacks)} is still ${shown(found.get(lacks))}. A commit must be atomic.`;
  }
  return undefined;
}

function wrongValue(
  timeline: Timeline,
  key: string,
  value: string | undefined,
  allowed: readonly (string | undefined)[],
): string {
  const got = `get(${shown(key)}) returns ${shown(value)}`;
  const should = allowed.map(shown).join(' or ');
  const isOld = value !== undefined && versionsOf(timeline, key).includes(value);
  if (value === undefined)
    return `${got}. The put was acknowledged, so the value should be ${should}.`;
  if (isOld && allowed.every((one) => one === undefined))
    return `${got}, although the key was deleted. It should be undefined.`;
  return isOld
    ? `${got}, an old value. It should be ${should}.`
    : `${got}, which was never written to that key. It should be ${should}.`;
}

function versionsOf(timeline: Timeline, key: string): (string | undefined)[] {
  return Array.from({ length: timeline.now }, (_, version) => timeline.read(key, version + 1));
}

/** Reports whether everything on the disk is durable. */
export function isSynced(disk: FaultyFiles): boolean {
  const { namesNow, durableNames } = disk;
  return namesNow.every(
    (name) =>
      durableNames.includes(name) && disk.bytesOf(name).length === disk.durableBytesOf(name),
  );
}

/** Returns a sentence that describes the data that was unsynced at the cut. */
function unsynced({ disk, wasSynced }: Cut): string {
  const [before, later] = wasSynced
    ? [' The value was durable earlier, but the', ', written later,']
    : [' The', ''];
  const names = disk.namesNow;
  const unnamed = names.find((name) => !disk.durableNames.includes(name));
  if (unnamed !== undefined)
    return `${before} name of the file ${shown(unnamed)}${later} had not been synced with syncDirectory.`;
  for (const name of names) {
    const count = disk.bytesOf(name).length - disk.durableBytesOf(name);
    if (count > 0)
      return `${before} last ${count} bytes of the file ${shown(name)}${later} had not been synced.`;
  }
  return '';
}

/** Describes values that are each valid, but that never existed together in one version. */
function mixed(timeline: Timeline, found: Writes, since: number): string {
  const newestFit = (key: string) => {
    for (let version = timeline.now; version >= since; version--)
      if (timeline.read(key, version) === found.get(key)) return version;
    return since;
  };
  const keys = [...found.keys()].sort((a, b) => newestFit(a) - newestFit(b));
  const [old = '', recent = ''] = [keys[0], keys.at(-1)];
  const was = shown(found.get(old));
  const is = shown(found.get(recent));
  return `${shown(old)} is ${was} and ${shown(recent)} is ${is}. The store was never in this state: an earlier write was lost, but a later one survived.`;
}
