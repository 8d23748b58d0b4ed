// Chooses the look and the label of a message on the live map.

import type { Cargo } from '../../../../systems/database/draw/cargo.ts';
import { callText, clipped, messageText, resultText } from '../../judge/explain/text.ts';
import type { Message } from '../../sim/events.ts';

/** A message without a type name is labeled with the start of its content. */
const CONTENT_LENGTH_MAX = 18;

export function cargoOf(message: Message, leaders: readonly number[]): Cargo {
  const { kind, json, from, to } = message;
  if (kind === 'request') return { kind: 'pending', label: callText(JSON.parse(json).call) };
  if (kind === 'response') return { kind: 'committed', label: resultText(JSON.parse(json).result) };
  if (kind === 'refusal') return { kind: 'aborted', label: 'refused' };
  const text = messageText(message);
  const label = text.label === 'message' ? clipped(text.details, CONTENT_LENGTH_MAX) : text.label;
  const containsRequest = json.includes('"seq"');
  if (containsRequest) return { kind: 'pending', label };
  // In Raft, messages that involve no leader belong to an election.
  return { kind: leaders.includes(from) || leaders.includes(to) ? 'housekeeping' : 'vote', label };
}
