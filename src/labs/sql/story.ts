// Divides an action of the lab into steps.

import type { Recorded } from '../../kit/engine.ts';
import { type Passage, STEPS_MAX, type StepDraft } from '../../kit/play/steps.ts';
import { captionText, GLANCE_MS } from '../../kit/text/caption.ts';
import { counted, listText } from '../../kit/text/format.ts';
import { durationText } from './duration-text.ts';
import type { LabEvent } from './events.ts';
import type { LabState, StatementState } from './state.ts';

type LabPassage = Passage<unknown, LabState, LabEvent>;
type Draft = StepDraft | false | undefined;

/** The reader's names and error messages can have any length. The Result panel has the full text. */
const SENTENCE_LENGTH_MAX = 140;
/** A scan plays for longer the more keys it reads, up to a limit. */
const MOTION_MS_PER_KEY = 0.6;
const MOTION_MS_MAX = 6_000;

export function narrate(passage: LabPassage): StepDraft[] {
  return draftsOf(passage)
    .filter((draft) => typeof draft === 'object')
    .slice(-STEPS_MAX)
    .map((draft) => {
      const text = typeof draft.caption === 'string' ? draft.caption : captionText(draft.caption);
      const isLong = text.length > SENTENCE_LENGTH_MAX;
      return isLong ? { ...draft, caption: `${text.slice(0, SENTENCE_LENGTH_MAX - 1)}…` } : draft;
    });
}

function draftsOf(passage: LabPassage): Draft[] {
  const last = passage.entries.at(-1);
  if (last === undefined) return [];
  if (last.event.type === 'lab.trial') return trialSteps(passage, last);
  if (passage.find('lab.ready')) return [eventStep(passage, last)];
  if (passage.all('lab.result').length === 1) return statementSteps(passage);
  return passage.entries.filter(isNotable).map((entry) => eventStep(passage, entry));
}

function trialSteps(passage: LabPassage, last: Recorded<LabEvent>): Draft[] {
  const build = passage.all('lab.commit').find(({ event }) => event.purpose === 'publish index');
  return [
    build && {
      caption: 'The client builds the index, and then runs the statement again.',
      phrase: 'The client builds the index',
      at: build,
    },
    movingStep(passage, last, 'The statement runs again'),
  ];
}

function isNotable({ event }: Recorded<LabEvent>): boolean {
  return 'server' in event || event.type === 'lab.result' || event.type === 'lab.rejected';
}

function eventStep(passage: LabPassage, at: Recorded<LabEvent>): StepDraft {
  const focus = 'server' in at.event ? `node-${at.event.server}` : 'statement';
  return { caption: passage.describe(at), at, focus, motionMs: GLANCE_MS };
}

function movingStep(passage: LabPassage, at: Recorded<LabEvent>, phrase: string): StepDraft {
  return { caption: passage.describe(at), phrase, at, focus: 'statement' };
}

function statementSteps(passage: LabPassage): Draft[] {
  const statement = passage.after.statements.at(-1) as StatementState;
  const result = eventStep(passage, passage.find('lab.result') as Recorded<LabEvent>);
  const crash = passage.entries.find(({ event }) => event.type === 'lab.crash');
  const batches = passage
    .all('lab.commit')
    .filter(({ event }) => event.purpose === 'backfill index');
  const index = batches.at(-1)?.event.strips.find(({ kind }) => kind === 'unfinished index')?.name;
  if (index === undefined || statement.outcome?.failure) {
    const commits = passage.all('lab.commit');
    const commit = commits.at(-1);
    const committed =
      commit &&
      (commits.length > 2
        ? movingStep(passage, commit, 'The client commits one batch after another')
        : eventStep(passage, commit));
    const middle = crash
      ? [eventStep(passage, crash)]
      : [readStep(passage, statement), committed && { ...committed, focus: 'servers' }];
    return [...middle, result];
  }

  const entriesAt = ({ event }: Recorded<LabEvent>) =>
    counted(event.strips.find(({ name }) => name === index)?.keyCount ?? 0, 'entry', 'entries');
  const last = passage.entries.at(-1) as Recorded<LabEvent>;
  const focus = `strip-${index}`;
  const election = passage.entries.find(({ event }) => event.type === 'lab.leader');
  const copying = {
    caption: 'The build copies the rows into the index, one batch in each transaction.',
    phrase: 'Each transaction copies one batch of rows',
    at: crash?.index ?? batches.at(-1),
    focus,
  };
  const total = `The index is complete, with ${entriesAt(last)}.`;
  if (!crash || !election || election.index < crash.index)
    return [copying, { caption: total, focus, motionMs: GLANCE_MS }];
  const stall = durationText(election.event.nowMs - crash.event.nowMs);
  return [
    copying,
    {
      caption: `The leader, server ${passage.stateAfter(crash).down}, crashes. No batch can commit, so the build stalls at ${entriesAt(crash)}.`,
      at: crash,
      focus: [`node-${passage.stateAfter(crash).down}`, focus],
    },
    {
      ...eventStep(passage, election),
      caption: `After ${stall} without a leader, the other two servers elect server ${passage.stateAfter(election).leader}.`,
    },
    {
      caption: 'The client finds the new leader, and the build resumes from its saved position.',
      phrase: 'The build resumes from its saved position',
      at: Math.max(last.index, election.index + 1),
      focus,
    },
    {
      caption: `${total} The crash paused the build, but lost none of its committed batches.`,
      focus,
    },
  ];
}

function readStep(passage: LabPassage, { reads, keysRead }: StatementState): Draft {
  const last = passage.all('lab.read').at(-1);
  if (last === undefined) return undefined;
  const strips = reads.flatMap((read) => {
    const strip = last.event.strips.find(({ name }) => name === read.strip);
    return strip
      ? { ...strip, isWhole: strip.keyCount > 1 && read.keyCount >= strip.keyCount }
      : [];
  });
  const whole = strips.find(({ isWhole }) => isWhole);
  const index = strips.find(({ kind }) => kind === 'index');
  const table = strips.find(({ kind }) => kind === 'table');
  let caption = `The client reads ${listText(reads.map(({ keyCount, strip }) => `${counted(keyCount, 'key')} of ${strip}`))}.`;
  const route = passage.after.isOnStore ? 'from the store' : 'over the network';
  if (whole)
    caption = `The client scans the whole ${whole.kind} ${whole.name}, and fetches ${whole.keyCount > 1 ? 'all ' : ''}${counted(whole.keyCount, 'key')} ${route}.`;
  else if (index && table)
    caption = `The client reads entries of ${index.name}, and looks up only the rows that they point to.`;
  const motionMs = Math.min(keysRead * MOTION_MS_PER_KEY, MOTION_MS_MAX);
  const phrase = whole ? `The client scans the whole ${whole.kind}` : `The keys arrive ${route}`;
  return {
    caption,
    phrase: motionMs > GLANCE_MS ? phrase : undefined,
    at: last,
    focus: reads.map(({ strip }) => `strip-${strip}`),
    motionMs,
  };
}
