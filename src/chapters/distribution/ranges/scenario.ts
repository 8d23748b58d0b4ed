// Scenario: a range moves, and a client with a stale map sends a read to the previous server.

import { letterOf } from '../../../kit/draw/nodes.ts';
import type { Recorded } from '../../../kit/engine.ts';
import { actionParser, oneOf } from '../../../kit/play/action-schema.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Mark, Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { keySteps, type Passage, type StepDrafts } from '../../../kit/play/steps.ts';
import { type KeyRange, rangeAt } from '../../../kit/worlds/database/key-line.ts';
import { STORAGE } from '../../../kit/worlds/database/small-world.ts';
import { KEY, type RangesAction, type RangesEvent, RangesWorld } from './world.ts';

/** A request by the reading client, and its response. */
export interface Asked {
  /** The recipient. Undefined for the coordinator. */
  readonly node: number | undefined;
  readonly answer: 'moved' | 'value' | 'map' | undefined;
}

export interface RangesState {
  readonly ranges: readonly KeyRange[];
  /** The reading client's cached range map. */
  readonly known: readonly KeyRange[];
  /** The requests of its last read, in order. */
  readonly asked: readonly Asked[];
  /** The result of its last read. */
  readonly read: { readonly value: number; readonly isOld: boolean } | undefined;
  /** The most recently written value. */
  readonly value: number;
}

export type RangesScenario = Scenario<RangesWorld, RangesAction, RangesState, RangesEvent>;

interface Options {
  readonly id: string;
  readonly script: readonly RangesAction[];
  readonly opening: Caption;
  readonly checksMap: boolean;
  readonly canWrite: boolean;
}

function rangesScenario({ checksMap, canWrite, ...rest }: Options): RangesScenario {
  return {
    ...rest,
    version: 1,
    seed: 1,
    create: (context) => new RangesWorld(context, checksMap),
    apply: (world, action) => world.apply(action),
    initial: { ranges: [], known: [], asked: [], read: undefined, value: 0 },
    project,
    narrate,
    prologue: () => [{ caption: rest.opening }],
    caption,
    mark,
    label,
    buttons: ({ ranges }) => [
      { action: { do: 'read' } },
      ...(canWrite ? [{ action: { do: 'write' } } as const] : []),
      { action: { do: 'move', to: nextOf(holderIn(ranges)) } },
    ],
    parse: actionParser<RangesAction>({ read: {}, write: {}, move: { to: oneOf(STORAGE) } }),
  };
}

/** Starts after the client has read once and the range has moved. */
export const ranges: RangesScenario = {
  ...rangesScenario({
    id: 'ranges',
    script: [{ do: 'read' }, { do: 'move', to: 12 }],
    opening: ['Nine keys are divided into three ranges on three servers.'],
    checksMap: true,
    canWrite: false,
  }),
  prompt: () =>
    sentence`The range that holds ${code(KEY)} has just moved from S1 to S2, but client k was not told. Let the client read the key.`,
};

export const unchecked: RangesScenario = rangesScenario({
  id: 'unchecked',
  script: [{ do: 'write' }, { do: 'read' }],
  opening: ['These servers respond to every read without checking that they own the range.'],
  checksMap: false,
  canWrite: true,
});

/** Returns the server that serves the key, or 0 if there is no map yet. */
export function holderIn(ranges: readonly KeyRange[]): number {
  return rangeAt(ranges, KEY)?.copies.find(({ serves }) => serves)?.node ?? 0;
}

/** Returns the next storage server, wrapping around. */
function nextOf(node: number): number {
  return STORAGE[(STORAGE.indexOf(node) + 1) % STORAGE.length] as number;
}

/** A read is cleared by the next change, so that it is never drawn next to a later map or value. */
const NO_READ = { asked: [], read: undefined } as const;

function project(state: RangesState, { event }: Recorded<RangesEvent>): RangesState {
  switch (event.type) {
    case 'map.begin':
      return { ...state, ranges: event.ranges, value: event.value };
    case 'map.change':
      return { ...state, ...NO_READ, ranges: event.ranges };
    case 'client.begin':
      return { ...state, ...NO_READ };
    case 'client.ask':
      return { ...state, asked: [...state.asked, { node: event.node, answer: undefined }] };
    case 'client.moved':
      return answered(state, 'moved');
    case 'client.learn':
      return {
        ...state,
        known: event.known,
        asked: [...state.asked, { node: undefined, answer: 'map' }],
      };
    case 'client.read':
      return { ...answered(state, 'value'), read: { value: event.value, isOld: event.isOld } };
    case 'client.write':
      return { ...state, ...NO_READ, value: event.value };
  }
}

function answered(state: RangesState, answer: Asked['answer']): RangesState {
  const asked = state.asked.map((one, i) =>
    i === state.asked.length - 1 ? { ...one, answer } : one,
  );
  return { ...state, asked };
}

/** Each response and each change is a step. The requests play before their responses. */
function narrate(passage: Passage<RangesAction, RangesState, RangesEvent>): StepDrafts {
  const steps = keySteps(passage, (entry) => {
    const { event } = entry;
    if (event.type === 'client.begin' || event.type === 'client.ask') return undefined;
    const state = passage.stateAfter(entry);
    return { caption: caption(entry, state), focus: focusOf(event, state) };
  });
  if (steps.length > 0) return steps;
  const holder = holderIn(passage.after.ranges);
  return [{ caption: `${letterOf(holder)} already owns the range.`, focus: 'range' }];
}

function focusOf(event: RangesEvent, { asked }: RangesState): string[] {
  if (event.type === 'client.learn') return ['node-1', 'client'];
  if (event.type === 'map.change') return [event.change === 'join' ? 'copy' : 'range'];
  return [`node-${'node' in event ? event.node : asked.at(-1)?.node}`];
}

function caption({ event }: Recorded<RangesEvent>, state: RangesState): Caption {
  const holder = letterOf(holderIn(state.ranges));
  switch (event.type) {
    case 'map.begin':
      return sentence`Each server has one range. ${code(KEY)} is on ${holder}, and its value is ${event.value}.`;
    case 'map.change': {
      const joins = rangeAt(event.ranges, KEY)?.copies.find(({ serves }) => !serves);
      if (joins !== undefined)
        return sentence`${letterOf(joins.node)} copies the range of ${code(KEY)}. Meanwhile, ${holder} still serves reads.`;
      return [
        `The copy is complete. From this version on, only ${holder} owns the range. Clients are not notified.`,
      ];
    }
    case 'client.begin':
      return ['Client k wants to read ', { code: KEY }, '.'];
    case 'client.ask':
      return sentence`Client k follows its cached map, and asks ${letterOf(event.node)} for ${code(KEY)}.`;
    case 'client.moved':
      return [
        `Client k follows its cache to ${letterOf(event.node)}, which no longer owns the range and responds with “moved”.`,
      ];
    case 'client.learn':
      return sentence`Client k asks the coordinator which server has ${code(KEY)}, and caches the result: ${letterOf(holderIn(event.known))}.`;
    case 'client.read': {
      const server = letterOf(state.asked.at(-1)?.node ?? 0);
      if (event.isOld)
        return sentence`${server} returns ${{ concept: 'corrupt', text: `${event.value}, a stale value` }}, because it missed the write of ${state.value} and didn’t check that it owns the range.`;
      const cost = state.asked.some(({ answer }) => answer === 'moved')
        ? ` The stale cache cost ${state.asked.length - 1} extra requests, but the result is correct.`
        : '';
      return [`${server} returns ${event.value}, the latest value.${cost}`];
    }
    case 'client.write':
      return sentence`Client m writes ${code(`${KEY} = ${event.value}`)} to ${letterOf(event.node)}, which owns the range.`;
  }
}

function mark({ event }: Recorded<RangesEvent>): Mark | undefined {
  if (event.type === 'client.moved') return { kind: 'fork', label: 'moved' };
  if (event.type === 'client.read')
    return event.isOld ? { kind: 'error', label: 'stale read' } : { kind: 'sync', label: 'read' };
  if (event.type === 'client.write') return { kind: 'write', label: `${KEY} = ${event.value}` };
  return undefined;
}

function label(action: RangesAction): string {
  switch (action.do) {
    case 'read':
      return `Client k reads ${KEY}`;
    case 'write':
      return `Client m writes ${KEY}`;
    case 'move':
      return `Move its range to ${letterOf(action.to)}`;
  }
}
