// From what clients say of their transactions to a history that can be checked, and whether it was
// the truth: what a client was told, the log says too.

import { text } from '../../base/bytes.ts';
import type { Outcome } from '../../check/history.ts';
import type { Step, TransactionRecord } from '../../check/transaction-history.ts';
import type { NodeId } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { KIND_PUT } from '../../lsm/entry.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { Recorded } from '../../trace/recorder.ts';

interface Told {
  readonly client: string;
  readonly beganOrder: number;
  endedOrder: number | undefined;
  outcome: Outcome;
  version: number;
  steps: readonly Step[];
}

/** What the log says of a transaction. */
interface Logged {
  readonly version: number;
  /** What it wrote, by keys: each coordinator tells it anew. */
  readonly writes: Map<string, Step>;
}

export class DatabaseHistory {
  /** By the marks of transactions (workload/told-transaction.ts). */
  readonly #told = new Map<string, Told>();
  readonly #logged = new Map<string, Logged>();
  #order = 0;

  get count(): number {
    return this.#told.size;
  }

  see({ node, event }: Recorded<WorldEvent>): string | undefined {
    if (event.type === 'transaction.begin') this.#begin(node, event.id);
    else if (event.type === 'transaction.end') this.#end(node, event);
    else if (event.type === 'coordinator.apply' && event.writes !== undefined)
      return this.#commit(event.version, event.writes.batch);
    return undefined;
  }

  /** What a client was told and the log doesn't say. */
  lie(): string | undefined {
    for (const { client, outcome, version, steps } of this.#told.values()) {
      const mark = markIn(steps);
      if (mark === undefined || outcome === 'unknown') continue;
      const at = this.#logged.get(mark)?.version;
      if (outcome === 'ok' && at !== version)
        return `client ${client} was told that ${mark} is committed at ${version}; the log has it ${at === undefined ? 'nowhere' : `at ${at}`}`;
      if (outcome === 'failed' && at !== undefined)
        return `client ${client} was told that ${mark} isn't committed; the log has it at ${at}`;
    }
    return undefined;
  }

  /** What is unknown to its client, or not told yet, the log knows. */
  records(): TransactionRecord[] {
    return [...this.#told].map(([mark, { outcome, version, steps, ...rest }], id) => {
      const logged = this.#logged.get(mark);
      if (outcome !== 'unknown')
        return { id, ...rest, outcome, steps, version: logged?.version ?? version };
      const known = steps.length > 0 ? steps : [...(logged?.writes.values() ?? [])];
      const became = logged === undefined ? 'failed' : 'ok';
      return { id, ...rest, steps: known, outcome: became, version: logged?.version };
    });
  }

  #begin(node: NodeId, id: number): void {
    this.#told.set(nameOf(node, id), {
      client: `${node}`,
      beganOrder: this.#order++,
      endedOrder: undefined,
      outcome: 'unknown',
      version: 0,
      steps: [],
    });
  }

  #end(node: NodeId, event: Extract<WorldEvent, { type: 'transaction.end' }>): void {
    const told = this.#told.get(nameOf(node, event.id)) as Told;
    const { outcome, version } = event;
    told.steps = event.steps as readonly Step[];
    told.version = version;
    if (outcome === 'unknown') return;
    told.outcome = outcome === 'committed' ? 'ok' : 'failed';
    told.endedOrder = this.#order++;
  }

  #commit(version: number, batch: Uint8Array): string | undefined {
    let twice: string | undefined;
    readBatch(batch, (kind, bytes, stored) => {
      if (kind !== KIND_PUT) return;
      const key = text(bytes);
      const value = text(stored);
      const mark = /[\d.]+$/.exec(value)?.[0];
      if (!mark?.includes('.')) return;
      const logged = this.#logged.get(mark) ?? { version, writes: new Map() };
      this.#logged.set(mark, logged);
      if (logged.version !== version)
        twice = `${mark} is committed at ${logged.version} and ${version}`;
      const isItem = !value.endsWith(`#${mark}`);
      const step: Step = isItem ? { do: 'append', key, value: mark } : { do: 'write', key, value };
      logged.writes.set(key, step);
    });
    return twice;
  }
}

function nameOf(node: NodeId, id: number): string {
  return `${node}.${id}`;
}

/** Of what it wrote; undefined: nothing. */
function markIn(steps: readonly Step[]): string | undefined {
  for (const step of steps)
    if ((step.do === 'write' || step.do === 'append') && step.value !== null)
      return /[\d.]+$/.exec(step.value)?.[0];
  return undefined;
}
