// Narrates a move in one short step, for the replay of a win. The full narration (story.ts) teaches
// a reader who must choose the next move, and is too slow for one who only watches.

import type { StepDrafts } from '../../kit/play/steps.ts';
import { GLANCE_MS } from '../../kit/text/caption.ts';
import { accountOf, BOB, isFault, MOVES, nameOf, ownerOf, partOf, transferOf } from './moves.ts';
import { type BankPassage, checksIn, type Entry, narrateMove } from './story.ts';

export function summarizeMove(passage: BankPassage): StepDrafts {
  const { action: move, before, after } = passage;
  if (isFault(move)) {
    const isLost = passage.find('bank.drop')?.event.isConfirmation;
    const caption = isLost ? 'A cut cable loses the confirmation.' : `${MOVES.label(move)}.`;
    const focus = 'node' in move ? partOf(move.node) : undefined;
    return [{ caption, focus, motionMs: 0, code: 'fault' }];
  }
  const check = checksIn(passage).at(-1);
  if (after.findings.length > before.findings.length) {
    const verdict = narrateMove(passage).find((step) => step && step.at === check);
    return [verdict && { ...verdict, phrase: undefined, motionMs: GLANCE_MS }];
  }
  const last = passage.entries.findLast((entry) => stageText(entry, passage));
  const caption = (last && stageText(last, passage)) ?? 'Time passes.';
  return [
    { caption, focus: last && partOf(last.node), motionMs: GLANCE_MS, code: last ?? 'summary' },
  ];
}

function stageText({ event, node }: Entry, passage: BankPassage): string | undefined {
  switch (event.type) {
    case 'raft.role':
      return event.role === 'leader' ? `${nameOf(node)} is elected leader.` : undefined;
    case 'bank.commit': {
      if (event.isRetry) return undefined;
      const isNew = passage.action.do === 'pay' && passage.action.account === event.payer;
      return `${transferOf(event.payer)} is sent${isNew ? '' : ' again'}.`;
    }
    case 'bank.decision': {
      if (!event.isConfirmed) return undefined;
      const leader = passage.find('raft.role', (one) => one.event.role === 'leader');
      return `${leader?.node === node ? 'New leader ' : ''}${nameOf(node)} confirms ${transferOf(event.payer)}.`;
    }
    case 'transaction.end': {
      if (event.outcome === 'conflict') return undefined;
      const account = accountOf(node);
      const { outcome } = passage.after.requests.findLast((one) => one.account === account) ?? {};
      if (outcome !== 'confirmed') return `${ownerOf(account)}’s request fails.`;
      return account === BOB
        ? 'The balances are correct.'
        : `${ownerOf(account)} gets the confirmation.`;
    }
    default:
      return undefined;
  }
}
