// Turns a failing run into what the reader sees: a sentence, a line of code and a short replay.

import type { Failure, Program } from '../../../tools/runner/harness.ts';
import type { ClusterEvent } from '../sim/events.ts';
import type { Run } from '../sim/moves.ts';
import { explain, withRestarts } from './explain/explain.ts';
import { explainFlood, floodEvidence } from './explain/flood.ts';
import { markedLine } from './explain/lines.ts';
import { causeOfStall } from './explain/stall.ts';
import { type Explanation, type Note, Story } from './explain/story.ts';
import { verdictText } from './explain/text.ts';
import type { Replay, Violation } from './replay.ts';
import { Safety } from './safety.ts';
import { shrink } from './shrink/shrink.ts';
import { causeView, shrunkView, stalledView, type View } from './shrink/view.ts';

/** A shorter gap in a replay has only the routine messages of other servers. */
const GAP_MESSAGES_MIN = 8;
/** If shrinking leaves more messages or clients than this, the replay is an excerpt. */
const SHRUNK_MESSAGES_MAX = 100;
const SHRUNK_CLIENTS_MAX = 5;

type ReplayedFailure = Failure & { readonly replay: Replay };

/** Shrinks and explains a violation that `Safety` detects. Any other violation is shown as it is. */
export function failureOf(program: Program, run: Run, violation: Violation): ReplayedFailure {
  if (violation.message !== undefined) return stalledFailure(new Story(program, run), violation, 0);
  const short = shrink(program, run, violation.property);
  const failure = short && safetyFailure(program, short);
  return failure ?? stalledFailure(new Story(program, run), unrepeatable(violation), 0);
}

/** Describes a violation that did not occur again when its run was repeated. */
function unrepeatable({ property, evidence: [event] }: Violation): Violation {
  const what = event?.type === 'error' ? event.text : 'A run failed.';
  const why = 'Check that your code keeps no state on globalThis or on built-in objects.';
  return {
    property,
    evidence: [],
    message: `${what} Repeating the run gave another result. ${why}`,
  };
}

function safetyFailure(program: Program, run: Run): ReplayedFailure | undefined {
  const story = new Story(program, run);
  const safety = new Safety(run.options);
  for (const event of story.events) safety.observe(event);
  const violation = safety.verdict();
  if (!violation) return undefined;
  story.findLines(story.events);
  const explanation = withRestarts(story, explain(story, violation));
  const needed = neededEvents(violation, explanation);
  const [messages, clients] = [story.all('receive').length, story.cluster.clients.size];
  if (messages <= SHRUNK_MESSAGES_MAX && clients <= SHRUNK_CLIENTS_MAX)
    return assemble(story, shrunkView(story, new Set(needed)), violation, explanation);
  const view = causeView(story, 0, needed);
  const size = `${messages.toLocaleString('en-US')} messages${clients > 1 ? ` and ${clients} clients` : ''}`;
  const message = `The shortest failing run that was found has ${size}, so only a part is shown.`;
  const opening = view.events.slice(0, 1).map((event) => ({ event, message }));
  const notes = [...opening, ...explanation.notes, ...gapNotes(story, view)];
  return assemble(story, view, violation, { ...explanation, notes });
}

/** Explains a violation that has its own message. The first `faultMoves` moves precede the ending. */
export function stalledFailure(
  story: Story,
  found: Violation,
  faultMoves: number,
): ReplayedFailure {
  const signs = found.isFlood ? floodEvidence(story) : story.ownEvents(found.evidence);
  const violation = { ...found, evidence: found.isFlood ? signs.slice(0, 1) : signs };
  const cause = causeOfStall(story, found);
  const view = cause
    ? causeView(story, faultMoves, neededEvents(violation, cause))
    : stalledView(story, faultMoves, violation.evidence);
  story.findLines([...view.events, ...signs]);
  const symptom = found.isFlood
    ? explainFlood(story, signs, found.message ?? '')
    : explain(story, violation);
  const explanation = cause
    ? {
        ...cause,
        message: `${found.stall?.summary} ${cause.message}`,
        notes: [...symptom.notes, ...cause.notes],
      }
    : symptom;
  const faultEvents = story.handlers.slice(0, faultMoves).flat().length;
  const timedFrom = view.events.findIndex((event) => story.indexOf(event) >= faultEvents);
  const notes = [
    ...explanation.notes,
    ...endingNotes(story, view, timedFrom),
    ...(cause ? gapNotes(story, view) : []),
  ];
  const failure = assemble(story, view, violation, { ...explanation, notes });
  return timedFrom < 0 ? failure : { ...failure, replay: { ...failure.replay, timedFrom } };
}

function neededEvents(
  { evidence }: Violation,
  { notes, divergence, context = [] }: Explanation,
): ClusterEvent[] {
  return [
    ...evidence,
    ...notes.map(({ event }) => event),
    ...context,
    ...(divergence ? [divergence] : []),
  ];
}

function gapNotes(story: Story, { events }: View): Note[] {
  return events.slice(0, -1).flatMap((event, index) => {
    const { length } = story.all('receive', { after: event, before: events[index + 1] });
    const message = `The next ${length.toLocaleString('en-US')} messages are not shown.`;
    return length >= GAP_MESSAGES_MIN ? { event, message } : [];
  });
}

function endingNotes(story: Story, { events }: View, timedFrom: number): Note[] {
  const notes: Note[] = [];
  const lastFault = events[timedFrom - 1];
  if (lastFault) notes.push({ event: lastFault, message: 'No new faults occur after this point.' });
  const last = events.at(-1);
  const message = last && continuation(story, last);
  return message ? [...notes, { event: last, message }] : notes;
}

/** Summarizes the part of a run that follows the last event shown. */
function continuation(story: Story, after: ClusterEvent): string | undefined {
  const messages = story.all('send', { after }).length;
  const ms = Math.round((story.events.at(-1)?.atMs ?? 0) - after.atMs);
  if (messages < 2 || ms === 0) return undefined;
  const [time, count] = [ms, messages].map((number) => number.toLocaleString('en-US'));
  const message = `The run continues for ${time} ms and ${count} more messages.`;
  if (story.all('leads').length === 0) return message;
  const wins = story.all('leads', { after }).length;
  const elections = wins > 1 ? `${wins} elections are` : `${wins ? 'One' : 'No'} election is`;
  return `${message} ${elections} won in that time.`;
}

function assemble(
  story: Story,
  { earlier, events }: View,
  { property, evidence }: Violation,
  explanation: Explanation,
): ReplayedFailure {
  const { notes, divergence } = explanation;
  const message = verdictText(explanation.message);
  if (divergence) Object.assign(divergence, { line: markedLine(story, explanation) });
  const states = story.states.shownAt(
    events,
    events[0] && story.events[story.indexOf(events[0]) - 1],
  );
  const replay: Replay = {
    servers: story.servers,
    earlier,
    events,
    property,
    message,
    evidence: evidence.map((event) => events.indexOf(event)).filter((index) => index >= 0),
    notes: events.flatMap((event, index) => {
      const own = notes.filter((note) => note.event === event);
      return own.length > 0
        ? { event: index, message: own.map((note) => note.message).join(' ') }
        : [];
    }),
    ...(states.length > 0 && { states }),
    ...(divergence && events.includes(divergence) && { divergence: events.indexOf(divergence) }),
  };
  return { message, replay, ...(divergence?.line !== undefined && { line: divergence.line }) };
}
