// The sentences that narrate a trial.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { seesUpdate } from './check.ts';
import type { TrialView } from './projection.ts';
import { ANN, BOB, type Call, NEW, OLD, type OwnEvent, type TrialEvent } from './trial.ts';

type TrialPassage = Passage<unknown, TrialView, TrialEvent>;

export const nameOf = (id: number): string => ({ [ANN]: 'Ann', [BOB]: 'Bob' })[id] ?? letterOf(id);

/** Returns the `data-part` names of servers and clients. */
const parts = (...ids: number[]): string[] => ids.map((id) => `node-${id}`);

export function narrateTrial(passage: TrialPassage): StepDrafts {
  const [write, ...reads] = passage.all('trial.response');
  if (!write) return [];
  const { story, replicas } = passage.after.trial;
  const { waitedMs, response, server } = write.event;
  const focus = parts(ANN, server);
  const sent = passage.find('net.send', ({ event }) => event.from === server);
  const cut = story === 'partition' ? 'The network fails, so C cannot reach A or B. ' : '';
  const saving: StepDrafts = [
    {
      name: 'Save',
      caption: `${story === 'outage' ? 'B crashes. ' : cut}Ann saves ${NEW}. Her request goes to A, the leader.`,
      phrase: `${cut && 'With C cut off, '}Ann saves ${NEW}`,
      at: sent,
      focus,
      code: 'write',
    },
    {
      name: 'Replicate',
      caption:
        replicas === 1
          ? `A has logged ${NEW} as record 2, and responds without waiting for B or C.`
          : `A has logged ${NEW} as record 2, but won’t respond until ${replicas} servers have it.`,
      phrase:
        replicas === 1 ? 'A responds without waiting' : `A needs ${replicas} copies to respond`,
      at: write && write.index + 1,
      // Ann's next request replaces the response, so the step rests on it.
      ...(replicas === 1 && { motionMs: 1300 }),
      code: 'saved',
      focus,
    },
  ];
  const last = reads.at(-1)?.event;
  if (!last) {
    const caption = response
      ? `Ann’s change is saved after ${waitedMs} ms.`
      : `Fewer than ${replicas} servers have record 2, so Ann’s request times out.`;
    return [...saving, { caption, focus }];
  }
  if (story === 'reload') return [...saving, ...reloadSteps(passage, last)];
  if (story === 'failover') return [...saving, ...failoverSteps(passage, write.event, last)];
  return [...saving, ...partitionSteps(passage, last)];
}

/** Returns the entry at which the last read reaches its server. */
function arrivalOf(passage: TrialPassage) {
  const sent = passage.all('net.send').findLast(({ event }) => event.name === 'read');
  return passage.find('net.deliver', ({ event }) => event.message === sent?.event.message);
}

function reloadSteps(passage: TrialPassage, read: Call): StepDrafts {
  const name = nameOf(read.server);
  const focus = parts(ANN, read.server);
  const request = {
    follower: `Ann reloads the page. Her read goes to ${name}, a follower.`,
    leader: `Ann reloads the page. Her read goes to ${name}, the leader.`,
    position: `Ann reloads the page. Her read tells ${name} that it needs log position 2.`,
    latest: `Ann reloads the page. Her read goes to ${name}, which must check A’s log position before it responds.`,
  }[passage.after.trial.read];
  const arrival = arrivalOf(passage);
  const applied = passage.find('trial.append', ({ event }) => event.server === read.server);
  const waits = arrival && applied && applied.index > arrival.index;
  const result = seesUpdate(read)
    ? `${name} has record 2, so Ann sees ${NEW}. Her read took ${read.waitedMs} ms.`
    : `Ann sees ${OLD}, although she just saved ${NEW}. Record 2 is still on its way to ${name}.`;
  return [
    {
      name: 'Reload',
      caption: request,
      phrase: `Ann reloads, and reads from ${name}`,
      at: arrival,
      focus,
      code: { name: 'read', at: arrival },
    },
    waits && {
      name: 'Wait',
      caption: `${name} holds the read until record 2 arrives.`,
      phrase: `${name} holds the read for record 2`,
      at: applied,
      focus,
      code: { name: 'hold', at: arrival },
    },
    { caption: result, phrase: `${name} responds from its own log`, focus, code: 'respond' },
  ];
}

function failoverSteps(passage: TrialPassage, write: Call, read: Call): StepDrafts {
  const name = nameOf(read.server);
  const isKept = seesUpdate(read);
  const isSent = Object.values(passage.after.logs).every((log) => log.includes(NEW));
  return [
    {
      name: 'Reload',
      caption: `The save took ${write.waitedMs} ms. Ann reloads from the leader, and sees ${NEW}.`,
      phrase: 'Ann reloads from the leader',
      motionMs: 1600,
      at: passage.all('trial.response')[1],
      focus: parts(ANN),
    },
    {
      name: 'Fail over',
      caption: `A crashes${isSent ? '' : ' before it has finished sending record 2'}, and the failover promotes ${name} to leader.`,
      phrase: `A crashes, and ${name} takes over`,
      at: passage.find('trial.promote'),
      focus: parts(read.server),
    },
    {
      caption: isKept
        ? `Ann reloads from ${name}, and still sees ${NEW}. ${name} had stored record 2 before A acknowledged it.`
        : `Ann reloads from ${name}, and sees ${OLD} again. ${name} never received record 2, so an acknowledged write is lost.`,
      phrase: `Ann reloads from ${name}`,
      focus: parts(ANN, read.server),
    },
  ];
}

function partitionSteps(passage: TrialPassage, read: Call): StepDrafts {
  const name = nameOf(read.server);
  const focus = parts(BOB, read.server);
  const caption = `Bob then asks ${name} for Ann’s city. ${name} cannot tell whether it has changed.`;
  const result = read.response
    ? `${name} responds with ${OLD}, although ${NEW} was acknowledged. ${name} is available, but not consistent.`
    : `${name} cannot reach A to check, so Bob times out after ${read.waitedMs} ms. ${name} is consistent, but not available.`;
  const phrase = read.response ? `${name} responds from its own log` : `${name} tries to reach A`;
  return [
    { name: 'Read', caption, phrase: `Bob reads from ${name}`, at: arrivalOf(passage), focus },
    { caption: result, phrase, motionMs: 2000, focus },
  ];
}

export const TRIAL_EVENTS: Descriptions<OwnEvent> = {
  'trial.begin': () => `Every server has ${OLD}.`,
  'trial.append': ({ server, value }) => `${nameOf(server)} appends ${value} to its log.`,
  'trial.promote': ({ server }) => `${nameOf(server)} becomes the leader.`,
  'trial.request': ({ client, request }) => `${nameOf(client)} starts a ${request.type}.`,
  'trial.response': ({ client, response, waitedMs }) =>
    `${nameOf(client)} ${response ? 'has a response' : 'times out'} after ${waitedMs} ms.`,
};
