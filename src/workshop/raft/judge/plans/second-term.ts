// A server leads two terms, and whatever remains of the first must not count in the second: its
// variables, its pending calls, its messages, and the late responses to those messages.

import type { Message } from '../../sim/events.ts';
import type { Director } from '../director.ts';
import { depose } from '../tactics.ts';
import { ALL_KINDS } from '../workload.ts';
import { directed } from './log.ts';

export const secondTerm = directed((director, a, b, others) => {
  const { run, workload } = director;
  const { random } = run;
  const voters = director.quorum(others);
  const minority = director.except(a, b, ...voters);
  const old = firstTerm(director, a, minority);

  if (random.chance(1, 3)) depose(director, a, voters);
  else if (director.elect(b, voters)) {
    director.commit(b, [a, ...voters.slice(1)], workload.call('put', 'x'));
    if (random.chance(1, 2)) director.restart([a]);
  }
  if (!director.elect(a, director.except(a))) return;

  if (random.chance(1, 2)) director.replicate(a, director.except(a));
  const isChosen = random.pick<(message: Message) => boolean>([
    () => false,
    ({ to }) => to === a,
    ({ from }) => from === a,
    ({ from }) => from === a,
  ]);
  const chosen = old.filter(isChosen);
  const late = [...chosen, ...director.provoke(chosen.filter(({ from }) => from === a))].filter(
    ({ to }) => to === a,
  );
  if (random.chance(1, 2)) director.release(late.splice(0));
  director.ask(a, workload.call(random.pick(['get', 'put']), 'x'));
  director.release(late);
  director.talk(a, voters.slice(1));
  if (random.chance(1, 2)) director.hold();
  for (const client of [...run.pending.keys()]) director.retry(client, a);
  director.replicate(a, director.quorum([...minority, ...voters]));
});

/** Finishes some calls and leaves others pending. Returns the term's messages, which are all held. */
function firstTerm(director: Director, leader: number, minority: readonly number[]): Message[] {
  const { random } = director.run;
  const call = () => director.workload.call(random.pick([...ALL_KINDS, 'get']), 'x');
  director.keepsCopies = true;
  director.replicate(leader, director.except(leader));
  for (let count = random.below(3); count > 0; count--)
    director.commit(leader, director.except(leader), call());
  for (let count = random.between(1, 5); count > 0; count--) director.ask(leader, call());
  if (random.chance(1, 2)) director.talk(leader, minority);
  director.keepsCopies = false;
  director.hold();
  return director.held.filter(({ kind }) => kind === 'peer');
}
