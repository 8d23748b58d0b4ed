// Descriptions of the events of two-phase commit.

import type { RefusalReason } from '../engine.ts';
import { DURABLE } from '../text/concepts.ts';
import { lettersText } from '../text/nodes.ts';
import { sentence } from '../text/sentence.ts';
import type { DescriptionsOf } from './description.ts';

const REFUSALS: Readonly<Record<RefusalReason, string>> = {
  'no such account': 'it has no such account',
  'account is locked': 'another transaction has locked the account',
  'not enough money': 'there isn’t enough money in the account',
};

export const TWO_PHASE_EVENTS: DescriptionsOf<'two-phase'> = {
  'two-phase.ask': ({ amount }, { who }) => `Client ${who} requests a transfer of ${amount}.`,
  'two-phase.answer': ({ outcome }, { who }) =>
    outcome === 'unknown'
      ? `Client ${who} gives up without knowing the outcome of its transfer.`
      : `Client ${who} learns that its transfer is ${outcome}.`,

  'two-phase.coordinate': ({ committed }, { who }) =>
    committed.length === 0
      ? `${who} is ready to coordinate. It presumes that any transaction missing from its log has aborted.`
      : `${who} finds a commit in its log, and will resend the decision to the participants.`,
  'two-phase.begin': ({ participants, amount }, { who }) =>
    `${who} asks ${lettersText(participants)} to prepare a transfer of ${amount}.`,
  'two-phase.decide': ({ commit, reason }, { who }) =>
    commit
      ? sentence`Every participant voted yes. ${who} logs its decision to commit, which isn’t ${DURABLE} yet.`
      : `${who} decides to abort because ${reason}. Aborts are not logged.`,
  'two-phase.commit': (_, { who }) =>
    sentence`The decision is durable on ${who}’s disk, so the transfer is now ${{ concept: 'committed' }}.`,
  'two-phase.end': (_, { who }) =>
    `Every participant has acknowledged the commit, so ${who} can forget the transaction.`,

  'two-phase.recover': ({ inDoubt }, { who }) =>
    inDoubt.length === 0
      ? `${who} has recovered its accounts from its log.`
      : `${who} finds a prepared transaction in its log. It is in doubt, so its accounts stay locked.`,
  'two-phase.prepare': (_, { who }) =>
    `${who} locks its account in the transfer, and logs a prepare record.`,
  'two-phase.vote': ({ refusal }, { who }) =>
    refusal === undefined
      ? `The prepare record is durable, so ${who} votes yes. It is now in doubt.`
      : `${who} votes no: ${REFUSALS[refusal]}.`,
  'two-phase.inquire': (_, { who }) => `${who} is still in doubt, so it asks for the decision.`,
  'two-phase.apply': ({ commit }, { who }) =>
    commit
      ? `${who} is told to commit. It changes its balance and unlocks the account.`
      : `${who} is told to abort. It unlocks the account; no money has moved.`,
};
