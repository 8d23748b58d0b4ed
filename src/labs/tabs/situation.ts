// Summarizes the database's state in one sentence, with advice if it is unavailable.

import { letterOf } from '../../kit/text/nodes.ts';
import type { Report, TabView } from './protocol.ts';
import { SERVERS } from './slots.ts';

const MAJORITY = 2;
/** A tab that is silent for this long is considered frozen. */
const SILENT_MS = 3_000;

export const isSilent = ({ silentMs }: TabView) => silentMs > SILENT_MS;

export function situationOf({ taken, tabs, bank }: Report): string {
  const here = SERVERS.filter((slot) => taken.includes(slot));
  if (here.length < MAJORITY)
    return 'No quorum: the database needs two tabs, and only this one is open. Open another.';
  const frozen = tabs.filter((tab) => here.includes(tab.slot) && isSilent(tab));
  if (here.length - frozen.length < MAJORITY)
    return 'No quorum: your browser has frozen the background tabs. Put two of them side by side in separate windows.';
  const leader = tabs.find((tab) => tab.raft?.role === 'leader' && !isSilent(tab));
  if (leader === undefined) return 'The tabs are electing a leader.';
  const leads = `Tab ${letterOf(leader.slot)} is the leader.`;
  if (bank === undefined) return `${leads} This tab is reading the accounts.`;
  return here.length === SERVERS.length
    ? `${leads} Close any tab, and the others will continue.`
    : `${leads} Two tabs are a quorum, but can’t tolerate a failure. Open a third.`;
}
