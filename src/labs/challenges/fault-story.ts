// The sentences for the moves that inject and repair faults.

import { capitalize } from '../../kit/text/format.ts';
import { type Fault, NODES, nameOf, ownerOf } from './moves.ts';
import { type BankState, isClockStopped, isDown } from './state.ts';

export function faultText(move: Fault, before: BankState, after: BankState): string {
  const name = 'node' in move ? nameOf(move.node) : '';
  const isLost = (node: number): boolean =>
    !isDown(before, node) && (after.logs[node] ?? []).some(({ storage }) => storage === 'lost');
  const isBusy = before.requests.some(({ outcome }) => outcome === 'pending');
  const sent = isBusy ? ' Messages that it has already sent will still arrive.' : '';
  switch (move.do) {
    case 'kill':
      return `${name}’s process dies. Its machine still has power, and saves its files to disk.${sent}`;
    case 'unplug':
      return isLost(move.node)
        ? `${name} loses power, and with it the part of its log that was not on disk.${sent}`
        : `${name} loses power. Only the contents of its disk remain.${sent}`;
    case 'blackout':
      return NODES.coordinators.some(isLost)
        ? 'Every server loses power, and with it the transfers that were not on disk.'
        : 'Every server loses power. Only the contents of the disks remain.';
    case 'start':
      return NODES.storage.includes(move.node)
        ? `${name} starts, and loads its balances from its disk into its memory.`
        : `${name} starts with the log that is on its disk.`;
    case 'repair':
      return 'Every cable, clock and server works again. A server that was off starts from its disk.';
    case 'cable': {
      const cable = `the cable between ${nameOf(move.from)} and ${nameOf(move.to)}`;
      return move.isCut
        ? `${capitalize(cable)} is cut, and the messages on it are lost.`
        : `${capitalize(cable)} works again.`;
    }
    case 'isolate':
      return `${name} is cut off from the other servers, but the laptops can still reach it.`;
    case 'clock':
      return isClockStopped(after, move.node)
        ? `${name}’s clock stops. ${name} still responds to messages, but none of its timeouts will expire.`
        : `${name}’s clock runs again.`;
    case 'flip': {
      const [old, now] = [before, after].map(({ stores }) => stores[move.node]?.[move.account]);
      if (old?.onDisk === now?.onDisk) return `${name} has no such balance on a running disk.`;
      return `One bit flips in the first digit of ${ownerOf(move.account)}’s balance, so ${name}’s disk now has $${now?.onDisk} instead of $${old?.onDisk}. Its memory is unchanged.`;
    }
  }
}
