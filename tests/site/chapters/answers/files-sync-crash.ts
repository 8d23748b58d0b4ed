import * as checks from '../../../../src/chapters/durability/acknowledged-writes/checks.ts';
import { prove } from '../../../../src/chapters/durability/acknowledged-writes/prove.ts';
import type { OrdersAction } from '../../../../src/chapters/durability/acknowledged-writes/world.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { answers, byRun, judged } from './table.ts';

const write = (sync: 'none' | 'normal' | 'full'): OrdersAction => ({ do: 'write', sync });
const [none, normal, full] = [write('none'), write('normal'), write('full')];
const lie: OrdersAction = { do: 'lie', lies: true };
const honest: OrdersAction = { do: 'lie', lies: false };
const cut: OrdersAction = { do: 'cut' };
const lost: OrdersAction = { do: 'restart', survive: 'nothing' };
const kept: OrdersAction = { do: 'restart', survive: 'everything' };
const torn: OrdersAction = { do: 'restart', survive: 'torn' };

export const losesUnsynced = answers<readonly OrdersAction[]>({
  id: 'files-sync-crash/lose-unsynced',
  judge: byRun(checks.noOrders, checks.losesUnsynced),
  right: {
    'the solution': checks.UNSYNCED,
    'sync normal': [normal, cut, lost],
    'after one that is safe': [full, none, cut, torn],
    'in the second life of the machine': [full, cut, kept, none, cut, lost],
    'the disk was let lie, and made honest before anything was written': [
      lie,
      honest,
      none,
      cut,
      lost,
    ],
  },
  wrong: {
    'not opened again': [[none, cut], 'Turn it on again to see which orders survive.'],
    'all got through': [[none, cut, kept], 'Every acknowledged order survived: 1.'],
    'it was synced': [[full, cut, lost], 'Every acknowledged order survived: 1.'],
    'no client was told': [[none, { do: 'cut', after: 2 }, lost], 'No order had been acknowledged'],
    'the disk lied': [[lie, none, cut, lost], 'The disk lied in this run.'],
  },
});

export const losesPromised = answers<readonly OrdersAction[]>({
  id: 'files-sync-crash/lose-promised',
  judge: byRun(checks.noOrders, checks.losesPromised),
  right: {
    'the solution': checks.LIED_TO,
    'after an honest one': [full, lie, full, cut, lost],
    'two lies': [lie, full, full, cut, lost],
  },
  wrong: {
    'it was only written': [[none, cut, lost], 'never acknowledged as durable'],
    'the lie comes too late': [[full, lie, cut, lost], 'Every acknowledged order survived: 1.'],
    'the sync fails, and the client is told': [
      [{ do: 'fail-sync' }, full, cut, lost],
      'No order had been acknowledged',
    ],
  },
});

/** The page tries more seeds. */
const SEEDS = 3;

export const losesNothing = answers<readonly OrdersAction[]>({
  id: 'files-sync-crash/prove-safe',
  judge(actions) {
    const runs = prove({ ...scriptOf(checks.noOrders), actions }, SEEDS);
    let step = runs.next();
    while (!step.done) step = runs.next();
    return judged(checks.losesNothing(step.value));
  },
  right: {
    'the solution': checks.SAFE,
    'one more': [full, full, full, full],
    'cut by hand as well': [full, full, full, cut, lost],
    'safe orders on both sides of a restart': [full, cut, lost, full, full],
    'an honest disk again': [lie, honest, full, full, full],
  },
  wrong: {
    'nothing is written': [[], 'Only 0 acknowledged orders: write at least 3'],
    'two orders': [[full, full], 'Only 2 acknowledged orders'],
    'one of them is not synced': [[full, none, full], 'first was order 2'],
    'an unsynced order after a restart': [[full, full, full, cut, lost, none], 'first was order 4'],
    'sync normal': [[normal, normal, normal], 'first was order 1'],
    'a lie in between': [[full, lie, full, full], 'first was order 2'],
  },
});
