// Refuses the arguments that a call in the console would ignore. The engine checks options and ranges.

import { forgetWarnings } from '../api/arguments.ts';
import { Database } from '../api/database.ts';
import { FerrisConsole } from './console.ts';
import { count, invalid } from './messages.ts';
import { exampleOn, type Subject } from './mistakes.ts';

/** The calls with default or rest parameters, which the `length` of a function omits. */
const PARAMETERS: Readonly<Record<string, number>> = {
  add: 3,
  drain: 2,
  events: 1,
  has: 1,
  run: 1,
  scan: 1,
  scanSync: 1,
  subscribe: 3,
  watch: 2,
  partition: Number.POSITIVE_INFINITY,
  sql: Number.POSITIVE_INFINITY,
};

/** @throws FERRIS_INVALID_ARGUMENT */
export function refuseSurplus(subject: Subject, call: string, given: readonly unknown[]): void {
  // The engine prints a warning only once, but a person may repeat a mistake much later.
  forgetWarnings();
  // `ferrisdb` forwards calls to its database, and a database's handle forwards some to `ferrisdb`.
  const inherited: object = Object.getPrototypeOf(subject.methods);
  const method = [subject.methods, inherited, Database.prototype, FerrisConsole.prototype]
    .map((methods) => Object.getOwnPropertyDescriptor(methods, call)?.value as unknown)
    .find((one) => typeof one === 'function');
  if (method === undefined) return;
  // `has` accepts the options of `get`, which the engine checks.
  const isHasOptions = call === 'has' && typeof given[1] === 'object';
  const max = isHasOptions ? 2 : (PARAMETERS[call] ?? method.length);
  const name = `${subject.name}.${call}`;
  if (call === 'watch' && typeof given[1] === 'function')
    throw invalid(`${name} takes no callback; type ${name}(key).then(callback), or use subscribe`);
  if (/^(get|has|delete)$/.test(call)) warnOfPattern(subject, call, given[0]);
  if (given.slice(max).every((one) => one === undefined)) return;
  const limit = max === 0 ? 'no arguments' : `at most ${count(max, 'argument')}`;
  throw invalid(`${name} takes ${limit}${remedyOf(subject, call, given)}`);
}

/** This is not an error, because a key can end with an asterisk. */
function warnOfPattern({ name, members }: Subject, call: string, key: unknown): void {
  const ranged = call === 'delete' ? 'deleteRange' : 'scan';
  if (typeof key !== 'string' || !key.endsWith('*') || !members.includes(ranged)) return;
  const prefix = JSON.stringify(key.slice(0, -1));
  console.warn(
    `${name}.${call} takes one key, in which * is not a wildcard; for a prefix, type ${name}.${ranged}({ prefix: ${prefix} }).`,
  );
}

function remedyOf(subject: Subject, call: string, [first, second]: readonly unknown[]): string {
  const { name, topic } = subject;
  if (call === 'scan' && typeof first === 'string')
    return typeof second === 'string'
      ? `; for a range, type ${name}.scan({ gte: ${JSON.stringify(first)}, lt: ${JSON.stringify(second)} })`
      : `; type ${name}.scan({ prefix: ${JSON.stringify(first)}, limit: 10 })`;
  if (call === 'open') return "; type ferrisdb.open({ name: 'pets', files: 'memory' })";
  if (call === 'crash' && topic === 'ferrisdb')
    return "; to crash a server, type c = await ferrisdb.cluster(), and then c.crash('A')";
  const example = exampleOn(subject, call);
  return example === undefined ? '' : `; its form is ${example}`;
}
