// The links of the challenges' solutions, for the tests that replay them in other browsers.

import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { encodeLink } from '../../../src/kit/play/link.ts';
import { CHALLENGES } from '../../../src/labs/challenges/challenges.ts';
import { challengeScenario } from '../../../src/labs/challenges/scenario.ts';

/** Returns the address of each link, relative to the base, and the hash of its run in Node. */
export function challengeLinks() {
  return CHALLENGES.map((challenge) => {
    const scenario = challengeScenario(challenge);
    const history = { ...scriptOf(scenario), actions: challenge.solution.moves };
    const path = `challenges/${challenge.id}/${encodeLink(scenario.id, { history, cursor: 1 })}`;
    return { path, hash: run(scenario, history).hash };
  });
}

/** Runs in the page. Moves to the end of the linked run, and returns its hash once it is a win. */
export async function hashOfWin(): Promise<string> {
  const found = async (selector: string) => {
    while (!document.querySelector(selector)) await new Promise((done) => setTimeout(done, 50));
    return document.querySelector(selector) as unknown as import('./figure.ts').Hooked;
  };
  const { ferrisFigure } = await found('[data-figure][data-state="ready"]');
  ferrisFigure.seek(ferrisFigure.length);
  await found('.card');
  return ferrisFigure.hash;
}
