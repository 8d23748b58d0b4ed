// The progress of C's catch-up, and its narration.

import type { StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { slowMotionMs } from '../../../kit/text/time.ts';
import { eventSteps, narrateRaft, type RaftPassage } from '../../../systems/raft/narrate.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import { lastIndex } from '../../../systems/raft/projection/log.ts';
import type { MessageView } from '../../../systems/raft/projection/network.ts';
import type { NodeView } from '../../../systems/raft/projection/node.ts';
import { leadersOf, nodeOf, type RaftState } from '../../../systems/raft/projection/state.ts';
import { partsOf } from '../../../systems/raft/situation.ts';

/** The server that falls behind. */
export const LAGGARD = 3;

export interface CatchUp {
  /** The leader, or A if no other server leads. */
  readonly source: NodeView;
  readonly follower: NodeView;
  readonly isCut: boolean;
  /** Set if the source has discarded the next entry that C needs. */
  readonly needsSnapshot: boolean;
  /** Undefined unless a snapshot is being sent. */
  readonly transfer: { readonly receivedBytes: number; readonly totalBytes: number } | undefined;
}

/** Parses the note of a snapshot message. */
export function chunkOf({ name, note }: MessageView) {
  const match = name === 'snapshot' ? /to (\d+), bytes (\d+)\.\.(\d+) of (\d+)/.exec(note) : null;
  if (!match) return undefined;
  const [index = 0, from = 0, to = 0, total = 0] = match.slice(1).map(Number);
  return { index, from, to, total };
}

export function catchUpOf(state: RaftState): CatchUp {
  const follower = nodeOf(state, LAGGARD) as NodeView;
  const source = leadersOf(state).find(({ id }) => id !== LAGGARD) ?? (state.nodes[0] as NodeView);
  const { messages, severed } = state.network;
  const last = messages.findLast(({ name, to }) => name === 'snapshot' && to === LAGGARD);
  const chunk = last && chunkOf(last);
  const isPending = chunk && chunk.index > lastIndex(follower.log);
  return {
    source,
    follower,
    isCut: severed.some((link) => link.includes(LAGGARD) && link.includes(source.id)),
    needsSnapshot: lastIndex(follower.log) < source.log.base,
    transfer: isPending
      ? {
          receivedBytes: last.fate === 'delivered' ? chunk.to : chunk.from,
          totalBytes: chunk.total,
        }
      : undefined,
  };
}

export function narrate(passage: RaftPassage): StepDrafts {
  const { action, after } = passage;
  const { source } = catchUpOf(after);
  if (after.violation || source.role !== 'leader') return narrateRaft(passage);
  const isWrite = action.do === 'stage' && action.stage.startsWith('Write');
  const steps =
    transferSteps(passage) ?? (isWrite ? writeSteps(passage, source.id) : eventSteps(passage));
  return withPhrases(passage, [...steps, resultOf(catchUpOf(after))]);
}

/** Tells how the leader's log grew, and how a snapshot replaced part of it. */
function writeSteps(passage: RaftPassage, leader: number): StepDrafts {
  const compacted = passage.all('raft.compact').findLast(({ node }) => node === leader);
  const appended = passage.find('raft.append', ({ node }) => node === leader);
  const name = letterOf(leader);
  return [
    {
      name: 'Write',
      caption: `The client writes, and each write adds an entry to ${name}’s log.`,
      phrase: 'Each write adds a log entry',
      from: appended,
      at: compacted?.index ?? passage.end,
      motionMs: 2000,
      code: appended ?? 'summary',
      focus: partsOf([leader]),
    },
    compacted && {
      name: 'Compact',
      caption: `${name} saves its data in a snapshot, and discards the entries up to ${compacted.event.firstIndex - 1}.`,
      phrase: 'The oldest entries are now a snapshot',
      motionMs: 2000,
      at: passage.all('raft.commit').findLast((at) => at.index > compacted.index) ?? compacted,
      code: compacted,
      focus: `snapshot-${leader}`,
    },
  ];
}

/** Tells how a whole snapshot reached C, if one did. */
function transferSteps(passage: RaftPassage): StepDrafts | undefined {
  const install = passage.find('raft.snapshot.install', ({ node }) => node === LAGGARD);
  const chunks = passage
    .all('raft.snapshot.send')
    .filter(({ event }) => event.to === LAGGARD && event.index === install?.event.index);
  const [first] = chunks;
  if (!install || !first || first.index > install.index) return undefined;
  const name = letterOf(first.node);
  const count = new Set(chunks.map(({ event }) => event.offsetBytes)).size;
  const isLost = passage.find('net.drop', ({ event }) => event.reason === 'dropped by hand');
  const isBehind =
    lastIndex(catchUpOf(passage.stateAfter(install)).source.log) > install.event.index;
  const appended =
    isBehind &&
    passage.find('raft.append', ({ node, index }) => node === LAGGARD && index > install.index);
  const repeated =
    isLost &&
    chunks.find(({ event }, nth) => event.offsetBytes === chunks[nth - 1]?.event.offsetBytes);
  const resent = repeated && passage.find('net.send', ({ index }) => index > repeated.index);
  const confirmed = passage.find('raft.progress', ({ index }) => index > install.index);
  return [
    gapStep(passage, first),
    {
      name: 'Send',
      caption: `${name} sends its ${first.event.totalBytes}-byte snapshot instead${first.event.offsetBytes > 0 ? ', from where it left off' : `, in ${plural(count, 'chunk')}`}.`,
      phrase: `${name} sends its snapshot in chunks`,
      at: resent ? isLost : install.index,
      code: first,
      focus: `snapshot-${first.node}`,
      motionMs: slowMotionMs(first, (resent && isLost) ?? install),
    },
    resent && {
      name: 'Recover',
      caption: `A chunk was lost, so C hasn’t confirmed it. After a heartbeat, ${name} sends the same chunk again.`,
      phrase: `The chunk is lost, and ${name} waits`,
      motionMs: 1000,
      at: resent,
      code: { name: 'repeat', at: repeated },
      focus: 'gap',
    },
    {
      name: 'Install',
      caption: `C installs the complete snapshot, which replaces entries 1 to ${install.event.index}.`,
      phrase: resent ? 'The transfer resumes from that chunk' : 'C installs the complete snapshot',
      at: resent ? install : (confirmed ?? install),
      code: install,
      focus: `snapshot-${LAGGARD}`,
    },
    !resent &&
      appended && {
        name: 'Replicate',
        caption: `The later entries are still in ${name}’s log, so they need no snapshot.`,
        phrase: `The later entries come from ${name}’s log`,
        at: appended.index + 1,
        code: 'rest',
        focus: partsOf([first.node]),
        motionMs: 1500,
      },
  ];
}

/** Tells why the leader sends its `first` chunk. */
function gapStep(passage: RaftPassage, first: RaftPassage['entries'][number]): StepDraft {
  const { follower, source } = catchUpOf(passage.stateAfter(first));
  const wasSending = catchUpOf(passage.before).source.peers.some(
    ({ peer, state }) => peer === LAGGARD && state === 'snapshot',
  );
  return {
    name: 'Check',
    caption: `C needs entry ${lastIndex(follower.log) + 1} next, but ${letterOf(first.node)}’s log now starts after entry ${source.log.base}.`,
    phrase: `C needs entries that ${letterOf(first.node)} has discarded`,
    from: passage.find('net.send', ({ event }) => event.to === LAGGARD),
    at: first.index,
    code: wasSending ? 'summary' : { name: 'gap', at: first },
    focus: 'gap',
  };
}

function resultOf({ source, follower, isCut, needsSnapshot, transfer }: CatchUp): StepDraft {
  const leader = letterOf(source.id);
  const has = lastIndex(follower.log);
  const behind = lastIndex(source.log) - has;
  const step = (caption: string) => ({ caption, focus: partsOf([LAGGARD]), code: 'summary' });
  if (transfer && !isCut)
    return step(
      `C has ${transfer.receivedBytes} of the snapshot’s ${transfer.totalBytes} bytes, and can’t use it until it is complete.`,
    );
  if (needsSnapshot)
    return step(
      `C needs entry ${has + 1} next, but ${leader} has replaced entries 1 to ${source.log.base} with a snapshot, so the log alone can’t catch C up.`,
    );
  if (isCut)
    return step(
      `C is cut off and misses every new write. So far, ${leader} has kept every entry that C needs.`,
    );
  if (behind > 0)
    return step(
      `C is ${plural(behind, 'entry', 'entries')} behind, and ${leader}’s log still holds everything that C needs.`,
    );
  return step(
    follower.log.base > 0
      ? `C is up to date. Its snapshot takes the place of entries 1 to ${follower.log.base}, so only the later entries have to come from ${leader}’s log.`
      : `C is up to date, with the same log as ${leader}.`,
  );
}
