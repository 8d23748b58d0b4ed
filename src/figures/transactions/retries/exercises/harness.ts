// The test harness of the exactly-once exercise: twenty increments over a network that loses
// requests and responses.

import { memoryFiles, open } from '../../../../../engine/index.ts';
import type { Answer, Case, Harness } from '../../../../runner/harness.ts';
import { behindNetwork, type Db, type Fate } from './network.ts';

const CLICKS = 20;
const COUNTER = 'clicks';

interface Network {
  readonly title: string;
  /** The network's behavior for each call of `transact`. */
  readonly fates: readonly Fate[];
  /** The number of clicks that another client counts whenever a message is lost. */
  readonly others?: number;
}

const ANSWER: Fate = 'answer lost';
const REQUEST: Fate = 'request lost';
const FINE: Fate = 'arrives';

const NETWORKS: readonly Network[] = [
  { title: 'nothing is lost', fates: [] },
  { title: 'the third response is lost', fates: [FINE, FINE, ANSWER] },
  { title: 'the third request is lost', fates: [FINE, FINE, REQUEST] },
  {
    title: 'several responses and a request are lost in a row',
    fates: [ANSWER, ANSWER, ANSWER, FINE, FINE, ANSWER, REQUEST, ANSWER],
  },
  {
    title: 'other clients increment the counter while a message is lost',
    fates: [FINE, ANSWER, FINE, REQUEST, FINE, ANSWER],
    others: 2,
  },
];

function caseOf({ title, fates, others = 0 }: Network): Case {
  const run = async (count: Answer) => {
    const db = await open({ files: memoryFiles(), encoding: 'utf8' });
    try {
      let byOthers = 0;
      const far = behindNetwork(db, fates, async () => {
        byOthers += others;
        if (others > 0) await db.add(COUNTER, others);
      });
      for (let click = 1; click <= CLICKS; click++) await count(far, `click ${click}`);
      return await wrong(db, byOthers);
    } finally {
      await db.close();
    }
  };
  return { title, run };
}

async function wrong(db: Db, byOthers: number): Promise<string | undefined> {
  const counted = Number((await db.getNumber(COUNTER)) ?? 0n);
  const expected = CLICKS + byOthers;
  if (counted === expected) return undefined;
  const whose = byOthers === 0 ? '' : `, plus ${byOthers} from other clients`;
  const why = counted > expected ? 'A click was counted twice.' : 'A click was never counted.';
  return `There were ${CLICKS} clicks${whose}, but the counter is ${counted}. ${why}`;
}

export const harness: Harness = { functionName: 'count', cases: NETWORKS.map(caseOf) };
