// The narration of a fault, of the recovery, and of the read that shows what has become of the put.

import type { StepDrafts } from '../../../kit/play/steps.ts';
import { LOST } from '../../../kit/text/concepts.ts';
import { letterOf, lettersText } from '../../../kit/text/nodes.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { msText } from '../../../kit/text/time.ts';
import { COORDINATORS } from './events.ts';
import { copyOn, hasMajority, isDiverged, isPutting, type PutState } from './projection.ts';
import { type PutPassage, type Stage, stepsOf } from './stages.ts';
import type { Fault } from './world.ts';

/** The stage of a cluster that can do nothing until the reader restarts a coordinator. */
export function stalled({ down }: PutState): Stage {
  const stopped = COORDINATORS.filter((node) => down.includes(node));
  return {
    name: 'Wait',
    phrase: 'No majority of the coordinators is running',
    caption: `Without a majority, no put can commit and no read can start. Press ${letterOf(stopped[0] ?? 0)} to restart it.`,
    focus: stopped.map((node) => `node-${node}`),
    code: 'stalled',
    lastsWhile: (state) => !hasMajority(state),
  };
}

export function narrateFault(passage: PutPassage, fault: Fault): StepDrafts {
  const { after } = passage;
  const put = code(after.key);
  const isRetried = passage.find('put.send', ({ event }) => event.cargo === 'request');
  const answer = passage.find('put.answer');
  const outcome = answer?.event.isOk ? `is told OK after ${msText(after.began.done!)}` : 'gives up';
  const isKept = copyOn(after, after.leader) !== undefined;
  const page = passage.all('put.send').findLast(({ event }) => /value|nothing/.test(event.cargo));
  const wait = stalled(after);
  return stepsOf(passage, [
    faultStage(passage, fault),
    { ...wait, lastsWhile: (state) => fault.do !== 'blackout' && wait.lastsWhile(state) },
    electionStage(passage, fault),
    {
      name: isRetried ? 'Retry' : 'Reply',
      phrase: isRetried ? 'The client times out and retries' : 'The put continues',
      caption: isRetried
        ? sentence`The client has heard nothing, so it sends ${put} again. It ${outcome}.`
        : `A majority of the coordinators is running, so the client ${outcome}.`,
      focus: 'client',
      code: answer ? { name: 'done', at: answer } : 'summary',
      motionMsMax: 4000,
      lastsWhile: isPutting,
    },
    {
      name: 'Catch up',
      phrase: 'The servers catch up with the leader',
      caption: isKept
        ? sentence`The leader’s log has ${put}, so every running server gets a copy.`
        : sentence`The leader’s log lacks ${put}, so it replaces the uncommitted copy.`,
      focus: 'memtable',
      motionMsMax: 2400,
      code: 'summary',
      lastsWhile: (state) =>
        state.client !== 'reading' &&
        (isDiverged(state) || state.copies.some(({ status }) => status === 'volatile')),
    },
    {
      name: 'Read',
      phrase: sentence`The client reads ${put}`,
      caption: resultOf(after),
      from: passage.find('put.get'),
      focus: 'client',
      code: page ? { name: 'read', at: page } : 'summary',
      lastsWhile: ({ client }) => client === 'reading',
    },
  ]);
}

/** If the leader has stopped, this stage lasts until the messages in flight have arrived. */
function faultStage(passage: PutPassage, fault: Fault): Stage {
  const { before, entries } = passage;
  const faultTicks = entries[0]?.timeTicks;
  const struck = entries.findLast(({ timeTicks }) => timeTicks === faultTicks);
  const who = fault.do === 'blackout' ? 'Every machine' : letterOf(fault.node);
  const put = code(before.key);
  const unsynced = new Set(
    before.copies.flatMap(({ node, status }) => (status === 'volatile' ? node : [])),
  );
  const after = struck ? passage.stateAfter(struck) : before;
  const stopped = after.down.filter((node) => unsynced.has(node));
  const lost = stopped.filter((node) => !copyOn(after, node));
  const kept = stopped.filter((node) => copyOn(after, node)?.layer === 'Raft log');
  const effect =
    lost.length > 0
      ? sentence` ${lettersText(lost)} had not synced ${put}, and ${lost.length > 1 ? 'lose' : 'loses'} it.`
      : kept.length > 0
        ? sentence` ${lettersText(kept)} had not finished syncing ${put}, but by chance it is on disk.`
        : [];
  const isRestart = fault.do === 'restart';
  return {
    name: isRestart ? 'Restart' : 'Crash',
    phrase: `${who} ${isRestart ? 'restarts' : 'loses power'}`,
    caption: isRestart
      ? `${who} restarts, with only the data on its disk.`
      : [`${who} loses power, which erases its memory.`, ...effect],
    from: struck,
    focus: fault.do === 'blackout' ? 'forecast' : `node-${fault.node}`,
    code: isRestart ? 'node.start' : 'node.crash',
    lastsWhile: ({ leader, flights }) =>
      !leader && flights.some(({ timeTicks }) => timeTicks < faultTicks!),
  };
}

function electionStage(passage: PutPassage, fault: Fault): Stage {
  const elected = passage.find('put.role', ({ event }) => event.role === 'leader');
  const state = elected ? passage.stateAfter(elected) : passage.after;
  const isBlackout = fault.do === 'blackout';
  const late = isBlackout && state.down[0] ? `${letterOf(state.down[0])} starts late. ` : '';
  const won = `${late}${letterOf(elected?.node ?? 0)}’s timer expires, and it wins the election.`;
  const has = copyOn(state, elected?.node) ? 'has' : 'does not have';
  return {
    name: 'Elect',
    phrase: `The coordinators ${isBlackout ? 'must restart, and then vote' : 'hold an election'}`,
    caption: state.key ? sentence`${won} Its log ${has} ${code(state.key)}.` : won,
    motionMsMax: 4500,
    code: elected ? { name: 'elected', at: elected } : 'summary',
    lastsWhile: ({ leader, key, flights }) => !leader || (!key && flights.length > 0),
  };
}

function resultOf({ key, client, began, down }: PutState): Stage['caption'] {
  const put = code(key);
  const advice = down[0] ? ` Press ${letterOf(down.at(-1)!)} to restart it.` : '';
  if (client === 'not found')
    return sentence`${put} is ${LOST}. That breaks no promise, because the client was never told OK.`;
  if (client !== 'found') return `No storage server is running, so the read waits.${advice}`;
  return began.done === undefined
    ? sentence`The read finds ${put}, although the client was never told OK. A put without a reply may still have succeeded.`
    : sentence`The read finds ${put}, as the OK promised.${advice}`;
}
