// Summarizes the database's state in one sentence, with advice if it is unavailable.

import { letterOf } from '../../marks/nodes.ts';
import type { Report, TabView } from './protocol.ts';
import { SERVERS } from './slots.ts';

const MAJORITY = 2;
/** A tab that is silent for this long is considered frozen. */
const SILENT_MS = 3_000;

export const isSilent = ({ silentMs }: TabView) => silentMs > SILENT_MS;

export function situationOf({ taken, tabs, bank }: Report): string {
  const here = SERVERS.filter((slot) => taken.includes(slot));
  if (here.length < MAJORITY)
    return 'A majority is missing: the database needs two tabs, and this is the only one. Open another.';
  const frozen = tabs.filter((tab) => here.includes(tab.slot) && isSilent(tab));
  if (here.length - frozen.length < MAJORITY)
    return 'A majority is missing: your browser has frozen the tabs that you can’t see. Put two of them side by side, in windows of their own.';
  const leader = tabs.find((tab) => tab.raft?.role === 'leader' && !isSilent(tab));
  if (leader === undefined) return 'No tab leads at the moment: they elect a leader.';
  const leads = `Tab ${letterOf(leader.slot)} leads.`;
  if (bank === undefined) return `${leads} The accounts are opened.`;
  return here.length === SERVERS.length
    ? `${leads} Close any tab, and the others go on.`
    : `${leads} Two tabs are enough, but neither can go. Open a third.`;
}
