// The caption of the live Raft cluster. It describes the most serious current condition, and claims
// nothing about the reader's code that the simulator hasn't observed.

import { listText } from '../../../../kit/text/format.ts';
import { nodeName } from '../../judge/explain/text.ts';
import type { ClusterView, ServerView } from '../run/cluster-view.ts';

const names = (servers: readonly ServerView[]): string =>
  listText(servers.map(({ id }) => nodeName(id)));
const are = (servers: readonly ServerView[]): string =>
  `${names(servers)} ${servers.length === 1 ? 'is' : 'are'}`;

export function narrate({ servers, severed, leader: leaderId }: ClusterView): string {
  const isMajority = ({ length }: readonly ServerView[]): boolean => 2 * length > servers.length;
  const running = servers.filter(({ isUp }) => isUp);
  const down = servers.filter(({ isUp }) => !isUp);
  const reachableFrom = (node: number): ServerView[] =>
    running.filter(({ id }) => !severed.some(([from, to]) => from === node && to === id));
  const leader = servers.find(({ id }) => id === leaderId);
  const deposed = servers.filter((server) => server.isLeader && server !== leader);

  if (!isMajority(running))
    return `${are(down)} off, so there is no majority and nothing may commit. Select a server to start it again.`;
  if (!running.some(({ id }) => isMajority(reachableFrom(id))))
    return 'No server can reach a majority, so no election may succeed and nothing may commit. Reconnect a cable.';
  if (leader === undefined) {
    // The sentence stays true if the election ends before it has been read.
    const bar = running.some(({ timer }) => timer) ? ' (the bar)' : '';
    return `Without a leader, calls wait until a server’s timer${bar} expires and that server wins an election.`;
  }
  const name = nodeName(leader.id);
  if (deposed.length > 0)
    return `${name} leads term ${leader.term}. ${are(deposed)} unaware of that term, and must not complete any new call.`;
  const reachable = reachableFrom(leader.id);
  if (!isMajority(reachable))
    return `${name} leads term ${leader.term} but can’t reach a majority, so it must not commit anything new. The other servers should elect a new leader.`;
  const missing = servers.filter((server) => !reachable.includes(server));
  if (missing.length > 0)
    return `${name} leads term ${leader.term}. ${are(missing)} off or cut off from it, but the remaining majority is enough to commit.`;
  return `${name} leads term ${leader.term}. It copies the clients’ requests to the followers, and the numbers in each server are the log entries that it applied last.`;
}
