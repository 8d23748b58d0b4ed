// Runs of the transaction lab, from a short notation or at random.

import { Fold, ISOLATIONS, type Isolation, Random } from '../../../src/kit/engine.ts';
import { run, scriptOf } from '../../../src/kit/play/history.ts';
import { CLIENTS, type Client, operationsOf } from '../../../src/labs/transactions/operations.ts';
import { transactionLab } from '../../../src/labs/transactions/scenario.ts';
import { type LabAction, START } from '../../../src/labs/transactions/world.ts';

/** Parses a script such as `Ann put likes 11, Ann commit`. */
export function actionsOf(script: string, isolation: Isolation = 'serializable'): LabAction[] {
  const operations = script.split(', ').map((line) => {
    const [client, verb, key = '', value = ''] = line.split(' ');
    const made = Reflect.get(operationsOf(client as Client), verb!);
    return typeof made === 'function' ? made(key, value) : made;
  });
  return [{ ...START, isolation }, ...operations];
}

export function played(actions: readonly LabAction[], seed = 1) {
  const result = run(transactionLab, { ...scriptOf(transactionLab), seed, actions });
  if (result.error) throw new Error(result.error.message);
  const fold = new Fold(transactionLab.initial, transactionLab.project, result.entries);
  return { result, fold, state: fold.at(result.entries.length) };
}

/** The last two keys sort differently as UTF-8 and as UTF-16. */
const KEYS = ['likes', 'likes', 'stock', 'm', 'list/a/rather/long/key', '\uff5e', '🦀'];
const RANGES = ['', 'li', 'x', 'b..n', 'm..', '..m', '🦀'];
const VALUES = ['1', '10', '-3', '', 'on leave', 'a rather long value of text'];

/** Few keys and short transactions make conflicts common. */
export function randomActions(seed: number, length = 30): LabAction[] {
  const random = new Random(seed);
  const operations = Array.from({ length }, () => {
    const by = operationsOf(random.pick(CLIENTS));
    const key = random.pick(KEYS);
    const common = [
      by.get(key),
      by.scan(random.pick(RANGES)),
      by.put(key, random.pick(VALUES)),
      by.commit,
    ];
    return random.pick([
      ...common,
      ...common,
      ...common,
      by.add(key, '2'),
      by.delete(key),
      by.rollback,
      by.commitWithCrash,
    ]);
  });
  const isolation = ISOLATIONS[seed % ISOLATIONS.length]!;
  return [
    { ...START, isolation },
    ...operations,
    ...CLIENTS.map((one) => operationsOf(one).commit),
  ];
}
