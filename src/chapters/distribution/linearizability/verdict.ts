// Checks a cluster's client history, and explains a verdict as a caption or as steps.

import {
  ClientHistory,
  checkLinearizable,
  type Operation,
  type Recorded,
  type Verdict,
  type WorldEvent,
} from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { StepDraft } from '../../../kit/play/steps.ts';
import { letterOf, msText } from '../../../kit/worlds/nodes.ts';

/** Runs the checker on the client history in a cluster's events. */
export function judge(entries: readonly Recorded<WorldEvent>[]) {
  const history = new ClientHistory();
  for (const entry of entries) history.see(entry);
  const operations = history.operations().map((one) => ({ ...one, client: lettered(one.client) }));
  return { operations, verdict: checkLinearizable(operations) };
}

/** Formats a client name. `100/2`, client 100 after a call without a response, becomes `k2`. */
function lettered(client: string): string {
  const [id = '', life = ''] = client.split('/');
  return `${letterOf(Number(id))}${life}`;
}

export function verdictCaption(verdict: Verdict, operations: readonly Operation[]): Caption {
  if (verdict.verdict === 'not linearizable')
    return sentence`${{ concept: 'corrupt', text: 'Not linearizable' }}: ${inMs(verdict.contradiction.reason)}`;
  if (verdict.verdict === 'unknown')
    return ['The checker gave up because there are too many orders to try.'];
  const points = verdict.witnesses.flatMap((witness) => witness.points);
  const order = points
    .flatMap(({ id }) => operations.filter((one) => one.id === id))
    .map((one) => `${one.call.kind === 'put' ? 'put' : 'get →'} ${shownBy(one)}`);
  return [
    { concept: 'committed', text: 'Linearizable' },
    `: the dots mark a valid order: ${order.join(', ')}.`,
  ];
}

/** Explains a verdict. Its last step shows it, and any earlier ones point at the evidence. */
export function verdictSteps(
  verdict: Verdict,
  operations: readonly Operation[],
  at?: Recorded<unknown>,
): StepDraft[] {
  if (verdict.verdict !== 'not linearizable')
    return [{ caption: verdictCaption(verdict, operations), focus: 'copy', code: 'order' }];
  const { core, coreLongest } = verdict.contradiction;
  const read = (coreLongest[0]?.stuck[0] ?? core.at(-1)) as Operation;
  const old = shownBy(read);
  const witness = core.findLast((one) => isBefore(one, read) && shownBy(one) !== old);
  const conclude = (text: string): StepDraft => ({
    caption: [{ concept: 'corrupt', text: 'Not linearizable' }, `: ${text}`],
    focus: [read, witness ?? []].flat().map(partOf),
    code: 'none',
  });
  if (!witness)
    return [conclude(`no order of the operations lets ${read.client}’s read return ${old}.`)];
  const seen = shownBy(witness);
  const writersOf = (value: string) =>
    operations.filter((one) => one.call.kind === 'put' && shownBy(one) === value);
  const isReplaced = writersOf(old).every(
    (write) => isBefore(write, witness) || writersOf(seen).every((later) => isBefore(write, later)),
  );
  return [
    {
      caption: `${witness.client}’s ${witness.call.kind === 'get' ? 'read returns' : 'write of'} ${seen}${witness.call.kind === 'get' ? '' : ' is acknowledged'} at ${msOf(witness.returnedTicks)}, so x must have become ${seen} by then.`,
      focus: partOf(witness),
      code: { name: 'witness', at },
    },
    {
      caption: `${read.client}’s read starts later, at ${msOf(read.invokedTicks)}, but returns ${old}.`,
      focus: partOf(read),
      code: { name: 'misfit', at },
    },
    conclude(
      isReplaced
        ? `no write sets x back to ${old} after it has become ${seen}, so ${read.client}’s read can’t return ${old}.`
        : `the write of ${old} would have to follow the write of ${seen}, which the other results rule out.`,
    ),
  ];
}

const partOf = ({ id }: Operation) => `operation-${id}`;
const msOf = (ticks = 0) => `${ticks / 1000} ms`;

/** Returns the value that an operation wrote or read. */
function shownBy({ call, result }: Operation): string {
  return String((call.kind === 'put' ? call.value : result) ?? 'nothing');
}

function isBefore(a: Operation, b: Operation): boolean {
  return a.returnedOrder !== undefined && a.returnedOrder < b.invokedOrder;
}

/** Converts the ticks in the checker's message to milliseconds. */
export function inMs(reason: string): string {
  return reason
    .replace(
      /ticks (\d+) to (\d+)/g,
      (_, from, to) => `${msText(Number(from))} to ${msText(Number(to))}`,
    )
    .replace(/from tick (\d+)/g, (_, from) => `from ${msText(Number(from))}`);
}
