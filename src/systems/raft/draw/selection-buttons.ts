// The actions available for the selected server or message.

import type { ActionButton } from '../../../kit/play/scenario.ts';
import { type RaftAction, VIOLATED } from '../actions.ts';
import type { MessageView } from '../projection/network.ts';
import type { NodeView } from '../projection/node.ts';
import { nodeOf, type RaftState } from '../projection/state.ts';
import type { Selection } from './selection.ts';

export interface KeyedButton extends ActionButton<RaftAction> {
  /** Shorter than the action's own label, because the panel already names the target. */
  readonly label: string;
  /** The keyboard shortcut. */
  readonly key: string;
}

/** 20% fast. */
const FAST_PPM = 200_000;
const DELAY_TICKS = 50_000;
const FAULT = { kind: 'fault' } as const;

function nodeButtons({ id: node, machine, ratePpm }: NodeView, forTicks: number): KeyedButton[] {
  const isUp = machine === 'up' || machine === 'paused';
  const down = isUp ? {} : { unavailable: 'The server is down.' };
  return [
    isUp
      ? { key: 'c', label: 'Crash', action: { do: 'crash', node, forTicks }, ...FAULT }
      : { key: 'c', label: 'Restart', action: { do: 'restart', node, forTicks } },
    machine === 'paused'
      ? { key: 'p', label: 'Resume', action: { do: 'resume', node, forTicks } }
      : { key: 'p', label: 'Pause', action: { do: 'pause', node, forTicks }, ...FAULT, ...down },
    { key: 'o', label: 'Isolate', action: { do: 'isolate', node, forTicks }, ...FAULT },
    ratePpm === 0
      ? {
          key: 'k',
          label: 'Clock 20% fast',
          action: { do: 'clock', node, ratePpm: FAST_PPM, forTicks },
          ...FAULT,
          ...down,
        }
      : { key: 'k', label: 'Normal clock', action: { do: 'clock', node, ratePpm: 0, forTicks } },
  ];
}

function messageButtons(message: MessageView, forTicks: number): KeyedButton[] {
  const { id, fate, endedAtTicks, sentAtTicks } = message;
  const wasNeverSent = fate === 'dropped' && endedAtTicks === sentAtTicks;
  const availability = wasNeverSent
    ? { unavailable: 'The message was dropped as soon as it was sent.' }
    : {};
  return [
    {
      key: 'd',
      label: 'Drop',
      action: { do: 'drop', message: id, forTicks },
      ...FAULT,
      ...availability,
    },
    {
      key: 'l',
      label: 'Delay 50 ms',
      action: { do: 'delay', message: id, ticks: DELAY_TICKS, forTicks },
      ...FAULT,
      ...availability,
    },
    {
      key: 'u',
      label: 'Duplicate',
      action: { do: 'duplicate', message: id, forTicks },
      ...FAULT,
      ...availability,
    },
  ];
}

/**
 * Returns the position at which to apply an action. This is the cursor, unless the action targets a
 * message that has already arrived; then it is just after the send.
 */
export function beforeActing(
  { network: { messages } }: RaftState,
  cursor: number,
  action: RaftAction,
): number {
  if (!('message' in action)) return cursor;
  const message = messages.find(({ id }) => id === action.message);
  return message && message.fate !== 'flying' ? message.entry + 1 : cursor;
}

/** Lists the actions for the selection. There are none once a violation has stopped the world. */
export function buttonsFor(
  state: RaftState,
  selected: Selection | undefined,
  forTicks: number,
): KeyedButton[] {
  const buttons = allButtonsFor(state, selected, forTicks);
  return state.violation
    ? buttons.map((button) => ({ ...button, unavailable: VIOLATED }))
    : buttons;
}

function allButtonsFor(
  state: RaftState,
  selected: Selection | undefined,
  forTicks: number,
): KeyedButton[] {
  if (selected?.kind === 'node') {
    const node = nodeOf(state, selected.id);
    return node ? nodeButtons(node, forTicks) : [];
  }
  const message = state.network.messages.find(({ id }) => id === selected?.id);
  return message ? messageButtons(message, forTicks) : [];
}
