// The sentences of the ranges figures.

import type { Descriptions } from '../../../kit/events/description.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { endOfDraft, keySteps, type Passage, type StepDrafts } from '../../../kit/play/steps.ts';
import { keysText, rangeAt } from '../../../kit/worlds/database/key-range.ts';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import { holderIn, joiningIn, type RangesState } from './projection.ts';
import { KEY, type RangesAction, type RangesEvent } from './world.ts';

/** The time for which a request is drawn before its response replaces it. */
const REQUEST_MS = 800;

const NAMES: Readonly<Record<string, string>> = {
  'client.moved': 'Ask',
  'client.learn': 'Locate',
  'client.read': 'Read',
  join: 'Copy',
  serve: 'Switch',
};

/** Each response and each change is a step. The requests play before their responses. */
export function narrate(passage: Passage<RangesAction, RangesState, RangesEvent>): StepDrafts {
  const steps = keySteps(passage, (entry) => {
    const { event } = entry;
    if (event.type === 'client.begin' || event.type === 'client.ask') return undefined;
    const name = NAMES[event.type === 'map.change' ? event.change : event.type];
    return passage.stepAt(entry, focusOf(event, passage.stateAfter(entry)), name);
  });
  const from = passage.find('client.begin') && passage.entries[1];
  const ends = [
    from?.index ?? passage.first,
    ...steps.map((step) => endOfDraft(step) ?? passage.end),
  ];
  if (steps.length > 0)
    return steps.map((step, i) => ({
      ...step,
      from,
      motionMs: (ends[i + 1]! - ends[i]! - 1) * REQUEST_MS,
    }));
  const holder = holderIn(passage.after.ranges);
  return [
    { caption: `${letterOf(holder)} already owns the range.`, focus: 'range', code: 'nothing' },
  ];
}

function focusOf(event: RangesEvent, { requests }: RangesState): string[] {
  if (event.type === 'client.learn') return ['node-1', 'client'];
  if (event.type === 'map.change') return [event.change === 'join' ? 'copy' : 'range'];
  return [`node-${'node' in event ? event.node : requests.at(-1)?.node}`];
}

export const RANGES_EVENTS: Descriptions<RangesEvent, RangesState> = {
  'map.begin': ({ ranges, value }) =>
    sentence`Each server has one range. ${code(KEY)} is on ${letterOf(holderIn(ranges))}, and its value is ${value}.`,
  'map.change'({ ranges }) {
    const holder = letterOf(holderIn(ranges));
    const joining = joiningIn(ranges);
    return joining
      ? sentence`${letterOf(joining)} copies the range of ${code(KEY)}. Meanwhile, ${holder} still serves reads.`
      : `The copy is complete. From this version on, only ${holder} owns the range. Clients are not notified.`;
  },
  'client.begin': ({ key = KEY }) => sentence`Client k wants to read ${code(key)}.`,
  'client.ask': ({ node }, { state }) =>
    sentence`Client k follows its cached map, and asks ${letterOf(node)} for ${code(state.key)}.`,
  'client.moved': ({ node }) =>
    `Client k follows its cache to ${letterOf(node)}, which no longer owns the range and responds with “moved”.`,
  'client.learn': ({ known }, { state: { key } }) =>
    sentence`Client k asks the coordinator which server has ${code(key)}, and caches the result: ${letterOf(holderIn(known, key))} has the ${keysText(rangeAt(known, key)!)}.`,
  'client.read'({ value, isOld }, { state }) {
    const server = letterOf(state.requests.at(-1)?.node ?? 0);
    if (value === null)
      return sentence`${code(state.key)} sorts into a range of ${server}, so no other server can have it. ${server} replies that it does not exist.`;
    if (isOld)
      return sentence`${server} returns ${{ concept: 'corrupt', text: `${value}, a stale value` }}, because it missed the write of ${state.value} and didn’t check that it owns the range.`;
    if (state.requests.length === 1)
      return `Without a lookup, client k asks ${server}, which returns ${value}, the latest value.`;
    const cost = state.requests.some(({ response }) => response === 'moved')
      ? ` The stale cache cost ${state.requests.length - 1} extra requests, but the result is correct.`
      : '';
    return `${server} returns ${value}, the latest value.${cost}`;
  },
  'client.write': ({ node, value }) =>
    sentence`Client m writes ${code(`${KEY} = ${value}`)}. The log delivers the write only to ${letterOf(node)}, which owns the range.`,
};
