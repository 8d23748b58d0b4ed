// Explains two leaders in one term. Any two majorities overlap, so either one server supported both
// leaders, or a leader counted support that it did not have.

import type { ClusterEvent } from '../sim/events.ts';
import type { EventOf, Explanation, Note, Story } from './explain-story.ts';
import { namesText, nodeName } from './explain-text.ts';

interface Campaign {
  readonly leads: EventOf<'leads'>;
  /** The leader's last timeout that sent messages. */
  readonly timeout: ClusterEvent | undefined;
  /** The last message that each server sent to the leader, and that arrived during the campaign. */
  readonly support: ReadonlyMap<number, EventOf<'send'>>;
}

export function explainElection(
  story: Story,
  first: EventOf<'leads'>,
  second: EventOf<'leads'>,
): Explanation {
  const [a, b] = [campaignOf(story, first), campaignOf(story, second)];
  const cause =
    staleSupport(story, b) ??
    staleSupport(story, a) ??
    minority(story, b) ??
    minority(story, a) ??
    doubleSupport(story, a, b);
  const both = namesText([first.node, second.node].sort());
  const say = `Election safety is violated: ${both} are both leaders of term ${first.term}.`;
  if (!cause) return { say, notes: [], divergence: second };
  return { ...cause, say: `${say} ${cause.say}` };
}

export function campaignOf(story: Story, leads: EventOf<'leads'>): Campaign {
  const { node } = leads;
  const timeout = story
    .all('fire', { node, before: leads })
    .findLast((fire) => story.handlerOf(fire).some(({ type }) => type === 'send'));
  const support = new Map<number, EventOf<'send'>>();
  for (const { message } of story.heard({ node, after: timeout, before: leads })) {
    const send = story.sendOf(message);
    if (send && message.from !== node) support.set(message.from, send);
  }
  return { leads, timeout, support };
}

/** Finds a response to a message that the leader sent before its last timeout. */
function staleSupport(
  story: Story,
  { leads, timeout, support }: Campaign,
): Explanation | undefined {
  const leader = nodeName(leads.node);
  for (const [voter, response] of support) {
    const [cause] = story.handlerOf(response);
    if (!timeout || cause?.type !== 'receive' || cause.message.from !== leads.node) continue;
    const request = story.sendOf(cause.message);
    if (!request || story.compare(request, timeout) > 0) continue;
    const old = `a response from ${nodeName(voter)} that belongs to an earlier election`;
    const notes = [
      { event: response, say: `${nodeName(voter)} responds to this election of ${leader}.` },
      {
        event: timeout,
        say: `${leader} times out again before ${nodeName(voter)}’s response arrives.`,
      },
      { event: leads, say: `${leader} claims term ${leads.term} after receiving ${old}.` },
    ];
    const isInOrder = story.compare(response, timeout) < 0;
    return {
      say: `${leader} won after receiving ${old}.`,
      notes: isInOrder ? notes : notes.slice(2),
      divergence: leads,
    };
  }
  return undefined;
}

function minority(story: Story, { leads, timeout, support }: Campaign): Explanation | undefined {
  const count = support.size + 1;
  if (story.isMajority(count)) return undefined;
  const leader = nodeName(leads.node);
  const heard = story.heard({ node: leads.node, after: timeout, before: leads });
  const repeats = heard.filter(({ message }, index) =>
    heard
      .slice(0, index)
      .some((other) => other.message.from === message.from && other.message.json === message.json),
  );
  const from = support.size === 0 ? 'no other server' : `only ${namesText([...support.keys()])}`;
  const say =
    `${leader} claims term ${leads.term} after hearing from ${from}. ` +
    `With its own vote, that is ${count} of ${story.servers} servers, which is not a majority.`;
  const notes = repeats.map((event) => ({
    event,
    say: `${leader} has already received this message from ${nodeName(event.message.from)}.`,
  }));
  return { say, notes: [...notes, { event: leads, say }], divergence: leads };
}

/** Finds a server in both majorities. A candidate supports itself from its timeout on. */
function doubleSupport(story: Story, a: Campaign, b: Campaign): Explanation | undefined {
  const supportOf = ({ leads, timeout, support }: Campaign, node: number) =>
    node === leads.node ? timeout : support.get(node);
  const causes = [...a.support.keys(), a.leads.node].flatMap((node) => {
    const [forA, forB] = [supportOf(a, node), supportOf(b, node)];
    if (!forA || !forB) return [];
    const votes: [Vote, Vote] = [
      { event: forA, leads: a.leads },
      { event: forB, leads: b.leads },
    ];
    return [twoVotes(story, ...votes.sort((x, y) => story.compare(x.event, y.event)))];
  });
  return causes.sort((x, y) => y.notes.length - x.notes.length)[0];
}

interface Vote {
  readonly event: ClusterEvent;
  readonly leads: EventOf<'leads'>;
}

function twoVotes(story: Story, first: Vote, second: Vote): Explanation {
  const { node } = first.event;
  const { term } = first.leads;
  const voter = nodeName(node);
  const [one, other] = [first, second].map(({ leads }) =>
    leads.node === node ? 'itself' : nodeName(leads.node),
  );
  const restart = story.restartNotes({ node, after: first.event, before: second.event });
  const why = restart.length > 0 ? ' It forgot its first vote when it restarted.' : '';
  const notes: Note[] = [
    { event: first.event, say: `${voter} votes for ${one} in term ${term}.` },
    ...restart,
    { event: second.event, say: `${voter} votes for ${other}, also in term ${term}.${why}` },
  ];
  const between = restart.length > 0 ? ', restarted,' : '';
  const say = `${voter} voted for ${one}${between} and then voted for ${other} in the same term.`;
  const sent = story.handlerOf(second.event).find(({ type }) => type === 'send');
  return { say, notes, divergence: second.event.type === 'send' ? second.event : sent };
}
