// The runs that the workshop's pages draw. Each one uses the solution of its own step, so it shows
// only the rules that the reader has met.

import { programOf } from '../../../tools/runner/program-in-node.ts';
import { raftSolutionOf } from '../solutions.ts';
import { type NarratedRun, Script } from './script.ts';

export interface Example extends NarratedRun {
  readonly id: string;
  readonly question: string;
  readonly opening: string;
  readonly button: string;
}

const EXAMPLES = {
  election: {
    step: 6,
    run: election,
    question: 'Which of two candidates wins?',
    opening:
      'Time runs downward in this run of the solution. The candidates’ requests to each other are lost, and are not drawn.',
    button: 'Play the election',
  },
  repair: {
    step: 8,
    run: repair,
    question: 'How does a leader repair a log?',
    opening:
      'S1 led term 2 and was cut off with two uncommitted entries. S2 now leads term 4, and can reach S1 again.',
    button: 'Play the repair',
  },
} as const;

export type ExampleName = keyof typeof EXAMPLES;

export async function exampleOf(name: ExampleName): Promise<Example> {
  const { step, run, ...text } = EXAMPLES[name];
  const program = await programOf(raftSolutionOf(step), 'start');
  if ('message' in program) throw new Error(program.message);
  const script = new Script(program);
  run(script);
  return { id: `workshop-${name}`, ...text, ...script.finish() };
}

function election(script: Script): void {
  script.begin();
  script.fire(1, 'election');
  script.fire(3, 'election');
  script.say(
    1,
    'S1 and S3 time out together. Each becomes a candidate in term 1, votes for itself and requests votes.',
  );
  script.deliver(1, 2);
  script.say(2, 'The request from S1 reaches S2 first. S2 adopts term 1 and grants its vote.');
  script.exchange(3, 2);
  script.say(2, 'S2 has already voted in term 1, so it denies its vote to S3.');
  script.deliver(2, 1);
  script.say(
    1,
    'S1 has two of the three votes, counting its own, so it becomes the leader and sends heartbeats.',
  );
  script.deliver(1, 2);
  script.deliver(1, 3);
  script.say(
    3,
    'The heartbeat, named AppendEntries, makes S3 a follower. S3 keeps its vote, because the term hasn’t changed.',
  );
}

function repair(script: Script): void {
  divergeLogs(script);
  script.begin();
  script.fire(2, 'heartbeat');
  script.deliver(2, 1);
  script.say(
    1,
    'S2 guesses a nextIndex of 3, so its heartbeat names entry 2 of term 3. S1 sees term 4 and steps down.',
  );
  script.deliver(1, 2);
  script.say(
    2,
    'Entry 2 on S1 has term 2, so S1 rejects the message. S2 lowers nextIndex to 2 and tries again.',
  );
  script.deliver(2, 1);
  script.say(
    1,
    'Entry 1 matches. The terms of entry 2 differ, so S1 deletes entries 2 and 3 and appends the leader’s entry.',
  );
  script.deliver(1, 2);
  script.say(
    2,
    'S1 acknowledges index 2, so S2 sets matchIndex to 2 and nextIndex to 3. The three logs now match.',
  );
}

/** Leaves S1 with entries of the terms 1, 2, 2, and the other servers with 1, 3. */
function divergeLogs(script: Script): void {
  const elect = (candidate: number, ...voters: number[]): void => {
    script.fire(candidate, 'election');
    for (const voter of voters) script.exchange(candidate, voter);
  };
  const commit = (leader: number, value: string, ...followers: number[]): void => {
    script.put(leader, value);
    for (const follower of followers) script.exchange(leader, follower);
    script.fire(leader, 'heartbeat');
    for (const follower of followers) script.exchange(leader, follower);
  };
  elect(2, 1, 3);
  commit(2, 'a', 1, 3);
  elect(1, 2, 3);
  script.put(1, 'b');
  script.put(1, 'c');
  elect(3, 2);
  commit(3, 'd', 2);
  elect(2, 3);
}
