// The steps and sentences of the ranges figures. Each message is a leg of its step.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { KEY, rangeName, rangeOf } from './keys.ts';
import { ownerOf, type RangesState } from './projection.ts';
import type { RangesAction, RangesEvent } from './world.ts';

type RangesPassage = Passage<RangesAction, RangesState, RangesEvent>;

/** The time for one message, for one leg of the copy, and for the shortest step. */
const LEG_MS = 900;
const COPY_LEG_MS = 1600;
const STEP_MS_MIN = 2000;

export function narrate(passage: RangesPassage): StepDrafts {
  const steps: StepDraft[] = [];
  let legs: Recorded<RangesEvent>[] = [];
  // An earlier move completes at once, like any action that a press cuts short.
  const joinedAt = passage.find('map.join')?.index ?? -1;
  for (const entry of passage.entries.filter(({ index }) => index > joinedAt)) {
    if (entry.event.type !== 'client.begin') legs.push(entry);
    const step = stepEndingAt(entry, passage);
    if (!step) continue;
    const legMs = step.name === 'Copy' ? COPY_LEG_MS : LEG_MS;
    const motionMs = Math.max(legs.length * legMs, STEP_MS_MIN);
    steps.push({ caption: passage.describe(entry), at: entry, legs, motionMs, ...step });
    if (!step.isDetail) legs = [];
  }
  if (steps.length > 0) return steps;
  const { key = KEY } = passage.action;
  const caption = `${letterOf(ownerOf(passage.after, key))} already owns ${rangeName(key)}.`;
  return [{ caption, focus: `owned-${rangeOf(key)}`, code: 'nothing' }];
}

/** Returns the phrase, the name and the focus of the step that an event ends, if it ends one. */
function stepEndingAt(
  entry: Recorded<RangesEvent>,
  passage: RangesPassage,
): Partial<StepDraft> | undefined {
  const { event } = entry;
  const state = passage.stateBefore(entry);
  const { joining, requests, key } = state;
  const range = rangeOf(key);
  const isCopying = joining !== undefined && passage.find('range.copy') !== undefined;
  const serving = `copies ${rangeName(key)} while ${letterOf(ownerOf(state))} still serves`;
  const copy = isCopying && { name: 'Copy', phrase: `${letterOf(joining.node)} ${serving}` };
  switch (event.type) {
    case 'range.copy':
      return { ...copy, focus: 'copy', isDetail: !!passage.find('client.begin') };
    case 'range.write': {
      const phrase = `A new write reaches ${event.nodes.length > 1 ? 'both servers' : 'the owner'}`;
      return { name: 'Write', phrase, focus: event.nodes.map((node) => `slot-${node}-${range}`) };
    }
    case 'map.switch': {
      const moved = rangeOf(event.key);
      const phrase = `${letterOf(event.node)} takes over, but k isn’t told`;
      return { name: 'Switch', phrase, focus: [`map-${moved}`, `slot-${event.node}-${moved}`] };
    }
    case 'client.moved': {
      const isDetail = isCopying || entry !== passage.all('client.moved').at(-1);
      const phrase = `k still asks ${letterOf(event.node)}, which responds “moved”`;
      return { name: 'Redirect', phrase, focus: `cache-${range}`, isDetail };
    }
    case 'client.learn':
      return { name: 'Locate', focus: [`map-${range}`, `cache-${range}`], isDetail: true };
    case 'client.read': {
      const node = requests.at(-1)!.node!;
      const focus = `slot-${node}-${range}`;
      if (copy) return { ...copy, focus };
      const retry = requests.some((one) => !one.node)
        ? 'asks the coordinator, and retries'
        : 'retries on a former owner';
      if (requests[0]?.response === 'moved')
        return { name: 'Retry', phrase: `Client k ${retry}`, focus };
      return { name: 'Read', phrase: `Client k reads from ${letterOf(node)}`, focus };
    }
    default:
      return undefined;
  }
}

export const RANGES_EVENTS: Descriptions<RangesEvent, RangesState> = {
  'map.begin': () => 'Each server owns one range.',
  'map.join': ({ key, node }) => `The map lists ${letterOf(node)} as joining ${rangeName(key)}.`,
  'range.copy': (_, { state }) =>
    `${letterOf(state.joining!.node)} copies ${rangeName(state.key)} from ${letterOf(ownerOf(state))}, which still owns the range.`,
  'map.switch': ({ node }) =>
    `The copy is durable, so the map makes ${letterOf(node)} the only owner. Clients are not notified.`,
  'client.begin': ({ key }) => sentence`Client k wants to read ${code(key)}.`,
  'client.ask': ({ node }, { state }) =>
    sentence`Client k asks ${letterOf(node)} for ${code(state.key)}.`,
  'client.moved': ({ node }, { state }) =>
    `Client k ${state.requests.length > 1 ? `also tries ${letterOf(node)}` : `follows its cache to ${letterOf(node)}`}, which no longer owns the range and responds with “moved”.`,
  'client.locate': (_, { state }) =>
    sentence`Client k asks the coordinator which server has ${code(state.key)}.`,
  'client.learn': ({ node }, { state }) =>
    `Client k asks the coordinator, and caches its response: ${letterOf(node)} has ${rangeName(state.key)}.`,
  'client.read'({ value, isOld }, { state }) {
    const { key, requests, joining, stores } = state;
    const server = letterOf(requests.at(-1)!.node!);
    if (value === null)
      return sentence`${code(key)} sorts into a range of ${server}, so no other server can have it. ${server} replies that it does not exist.`;
    if (isOld)
      return sentence`${server} returns ${{ concept: 'corrupt', text: `${value}, a stale value` }}, because it missed the write of ${stores[ownerOf(state)]![key]!} and didn’t check that it owns the range.`;
    const result = `${server} returns ${value}, the latest value.`;
    if (requests[0]?.response === 'moved' && requests.every(({ node }) => node))
      return `${result} Client k tried this former owner before the coordinator, and has discarded its stale entry.`;
    if (requests[0]?.response === 'moved')
      return `${result} The move stopped no client, and the stale cache cost only ${plural(requests.length - 1, 'extra request')}.`;
    if (joining && rangeOf(joining.key) === rangeOf(key))
      return `${result} It serves every read until the map switches to ${letterOf(joining.node)}.`;
    return `${result} Client k ${requests.length > 1 ? 'has cached the location' : 'needed no lookup'}.`;
  },
  'client.write': ({ key, value }) => sentence`Client m writes ${code(`${key} = ${value}`)}.`,
  'range.write': ({ nodes, value }, { state: { key } }) =>
    sentence`Client m writes ${code(`${key} = ${value}`)}. The coordinator passes the write ${nodes.length > 1 ? `to both ${lettersText(nodes)}, so the copy stays current` : `only to ${lettersText(nodes)}, which owns the range`}.`,
};
