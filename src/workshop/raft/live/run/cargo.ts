// Chooses the look and the label of a message on the live map.

import type { Cargo } from '../../../../labs/live/view/cargo.ts';
import { callText, messageText, resultText } from '../../judge/explain-text.ts';
import type { Message } from '../../sim/events.ts';

export function cargoOf(message: Message, leaders: readonly number[]): Cargo {
  const { kind, json, from, to } = message;
  if (kind === 'request') return { kind: 'pending', label: callText(JSON.parse(json).call) };
  if (kind === 'response') return { kind: 'committed', label: resultText(JSON.parse(json).result) };
  if (kind === 'refusal') return { kind: 'aborted', label: 'refused' };
  const { label } = messageText(message);
  const containsRequest = json.includes('"seq"');
  if (containsRequest) return { kind: 'pending', label };
  // In Raft, messages that involve no leader belong to an election.
  return { kind: leaders.includes(from) || leaders.includes(to) ? 'housekeeping' : 'vote', label };
}
