import { SOLUTION, START } from '../../../../src/chapters/durability/recovery/exercises/answers.ts';
import { harness } from '../../../../src/chapters/durability/recovery/exercises/harness.ts';
import { answers, byCode } from './table.ts';

const ADD =
  'state.balances[record.account] = (state.balances[record.account] ?? 0) + record.amount;';

export const replaysTwice = answers({
  id: 'recovery/replay-twice',
  judge: byCode(harness),
  right: {
    'the solution': SOLUTION,
    'a set of offsets': `function apply(state, record) {
      state.seen ??= {};
      if (state.seen[record.offset]) return;
      state.seen[record.offset] = true;
      ${ADD}
    }`,
    'a new state, with types': `
      interface State { balances: Record<string, number>; upTo?: number }
      interface Payment { offset: number; account: string; amount: number }
      export const apply = (state: State, { offset, account, amount }: Payment): State =>
        offset <= (state.upTo ?? -1) ? state : {
          balances: { ...state.balances, [account]: (state.balances[account] ?? 0) + amount },
          upTo: offset,
        };`,
  },
  wrong: {
    'what is there': [
      START,
      'With a crash after 1 record and another recovery, Ada has 350 but should have 345.',
    ],
    'the offset is kept in a variable': [
      `let last = -1;
       function apply(state, record) {
         if (record.offset <= last) return;
         last = record.offset;
         ${ADD}
       }`,
      'Ada has 350 but should have 345.',
    ],
    'in a variable that is forgotten when there are no balances': [
      `let last = -1;
       function apply(state, record) {
         if (Object.keys(state.balances).length === 0) last = -1;
         if (record.offset <= last) return;
         last = record.offset;
         ${ADD}
       }`,
      'Ada has 350 but should have 345.',
    ],
    'two payments alike taken for one': [
      `function apply(state, record) {
         const key = record.account + record.amount;
         state.seen ??= {};
         if (state.seen[key]) return;
         state.seen[key] = true;
         ${ADD}
       }`,
      'After one recovery, Ada has 5 but should have 10.',
    ],
    'records counted, not named': [
      `function apply(state, record) {
         state.count = (state.count ?? 0) + 1;
         if (state.count <= 6) ${ADD}
       }`,
      'and another recovery',
    ],
    'only the last ten offsets are remembered': [
      `function apply(state, record) {
         state.recent ??= [];
         if (state.recent.includes(record.offset)) return;
         state.recent = [...state.recent, record.offset].slice(-10);
         ${ADD}
       }`,
      'but should have',
    ],
    'it is async': [
      SOLUTION.replace('function', 'async function'),
      'apply returned a promise, but it must be synchronous',
    ],
    'it does nothing': ['function apply() {}', 'After one recovery, Ada has nothing'],
    'it deletes the balances': [
      'function apply(state) { delete state.balances; }',
      'After one recovery, Ada has nothing',
    ],
    'the offset is stored among the balances': [
      SOLUTION.replaceAll('state.appliedOffset', 'state.balances.last'),
      'an account "last" that received no payment',
    ],
  },
});
