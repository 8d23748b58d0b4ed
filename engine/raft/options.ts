// Defaults and validation for the Raft options. Invalid options are rejected before the first
// message is sent.

import { FerrisError } from '../base/errors.ts';
import { checkConfiguration } from './configuration.ts';
import type { RaftOptions } from './effects.ts';

export type Settings = Required<RaftOptions>;

const KIB = 1024;

/** Fills in the defaults and validates the result. @throws FERRIS_INVALID_ARGUMENT */
export function settingsOf(options: RaftOptions): Settings {
  const settings: Settings = {
    preVote: true,
    checkQuorum: true,
    leaseReads: false,
    leaseTicks: options.electionTicksMin - Math.floor(options.electionTicksMin / 10),
    inFlightMax: 8,
    inFlightBytesMax: 1024 * KIB,
    appendBytesMax: 64 * KIB,
    chunkBytes: 16 * KIB,
    uncommittedBytesMax: 8192 * KIB,
    keptEntriesMax: 1000,
    keptBytesMax: 65_536 * KIB,
    tellsCommits: true,
    ...options,
  };
  checkNumbers(settings);
  checkTimes(settings);
  const { voters, learners } = settings.configuration;
  if (voters.length + learners.length > 0) checkConfiguration(settings.configuration);
  return settings;
}

function checkNumbers(settings: Settings): void {
  for (const [name, value] of Object.entries(settings)) {
    if (typeof value !== 'number') continue;
    const least = name === 'keptEntriesMax' ? 0 : 1;
    checkOption(
      Number.isSafeInteger(value) && value >= least,
      `${name} must be an integer of at least ${least}, got ${value}`,
    );
  }
}

function checkTimes(settings: Settings): void {
  const { electionTicksMin, electionTicksMax, heartbeatTicks, leaseTicks } = settings;
  checkOption(
    electionTicksMin <= electionTicksMax,
    `electionTicksMin ${electionTicksMin} exceeds electionTicksMax ${electionTicksMax}`,
  );
  // Paper, 5.6: broadcast time << election timeout. One lost heartbeat must not cause an election.
  checkOption(
    heartbeatTicks * 2 <= electionTicksMin,
    `heartbeatTicks ${heartbeatTicks} exceeds half of electionTicksMin ${electionTicksMin}, which would cause constant elections`,
  );
  if (!settings.leaseReads) return;
  checkOption(
    settings.checkQuorum,
    'leaseReads needs checkQuorum, because a lease depends on followers rejecting votes',
  );
  checkOption(
    leaseTicks <= electionTicksMin,
    `leaseTicks ${leaseTicks} exceeds electionTicksMin ${electionTicksMin}, so another leader could be elected during a lease`,
  );
}

function checkOption(isValid: boolean, message: string): asserts isValid {
  if (!isValid) throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
}
