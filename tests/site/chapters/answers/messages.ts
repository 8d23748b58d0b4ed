import { TICKS_PER_MS } from '../../../../engine/index.ts';
import type { MessagesAction } from '../../../../src/chapters/distribution/messages/actions.ts';
import {
  DROPPED,
  disagree,
  SOLUTION,
  SOLUTION_DISAGREE,
  suspectsLiveServer,
} from '../../../../src/chapters/distribution/messages/check.ts';
import {
  falseSuspicion,
  twoOpinions,
} from '../../../../src/chapters/distribution/messages/scenario.ts';
import { answers, byRun } from './table.ts';

const ms = (count: number) => count * TICKS_PER_MS;
const run = (count: number): MessagesAction => ({ do: 'run', ticks: ms(count) });
const sever = (from: number, to: number, forMs = 300): MessagesAction => ({
  do: 'sever',
  from,
  to,
  forTicks: ms(forMs),
});
const [A, B, C] = [1, 2, 3] as const;

const suspecting = byRun(falseSuspicion, suspectsLiveServer);

export const suspects = answers<readonly MessagesAction[]>({
  id: 'messages/false-suspicion',
  judge: (actions) => suspecting([...falseSuspicion.script, ...actions]),
  right: {
    'the solution': SOLUTION.slice(falseSuspicion.script.length),
    'a slow server': [{ do: 'slow', node: A, stepTicks: ms(60), forTicks: ms(600) }],
    'two heartbeats dropped': SOLUTION_DISAGREE.slice(falseSuspicion.script.length),
    'a link that is cut': [sever(C, A)],
    'paused, and going on again': [
      { do: 'pause', node: B, forTicks: ms(300) },
      { do: 'resume', node: B, forTicks: ms(300) },
    ],
  },
  wrong: {
    'time alone': [[run(1000)], 'No server was suspected.'],
    'a crash': [[{ do: 'crash', node: C, forTicks: ms(400) }], 'Do it without a crash.'],
    'a short pause': [
      [
        { do: 'pause', node: C, forTicks: ms(60) },
        { do: 'resume', node: C, forTicks: ms(100) },
      ],
      'No server was suspected.',
    ],
    'one heartbeat dropped': [
      [run(49), { do: 'drop', message: DROPPED[0], forTicks: ms(100) }],
      'No server was suspected.',
    ],
    'another timeout': [
      [{ do: 'timeout', timeoutTicks: ms(51), forTicks: ms(400) }],
      'The timeout must stay at 120',
    ],
  },
});

const disagreeing = byRun(twoOpinions, disagree);

export const disagrees = answers<readonly MessagesAction[]>({
  id: 'messages/disagree',
  judge: (actions) => disagreeing([...twoOpinions.script, ...actions]),
  right: {
    'the solution': SOLUTION_DISAGREE.slice(twoOpinions.script.length),
    'a link that is cut': [sever(C, A)],
    'and later the other one agrees': [sever(C, A), sever(C, B)],
    'the other way round': [sever(B, C)],
  },
  wrong: {
    'time alone': [[run(500)], 'No server is suspected.'],
    'a pause': [
      [{ do: 'pause', node: C, forTicks: ms(300) }],
      'This time, leave the servers alone',
    ],
    'one heartbeat dropped': [
      [run(49), { do: 'drop', message: DROPPED[0], forTicks: ms(100) }],
      'No server is suspected. Dropped so far: C to A.',
    ],
    'every message lost': [
      [{ do: 'network', options: { lossPpm: 1_000_000 }, forTicks: ms(300) }],
      'so they agree.',
    ],
  },
});
