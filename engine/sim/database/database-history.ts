// Builds a history for the serializability checker from the events of database clients, and checks
// that the outcomes reported to the clients match the log.

import { text } from '../../base/bytes.ts';
import type { Outcome } from '../../check/history.ts';
import type { Step, TransactionRecord } from '../../check/transaction-history.ts';
import type { NodeId } from '../../env/program.ts';
import { readBatch } from '../../lsm/batch.ts';
import { KIND_PUT } from '../../lsm/entry.ts';
import type { WorldEvent } from '../../trace/events.ts';
import type { Recorded } from '../../trace/recorder.ts';

interface Reported {
  readonly client: string;
  readonly beganOrder: number;
  endedOrder: number | undefined;
  outcome: Outcome;
  version: number;
  steps: readonly Step[];
}

/** A transaction as it appears in the log. */
interface Logged {
  readonly version: number;
  /** The version, plus a fraction that orders the transactions of one batch. */
  readonly order: number;
  /** Keyed by key, because every coordinator reports the same writes. */
  readonly writes: Map<string, Step>;
}

export class DatabaseHistory {
  /** Keyed by the tag that a transaction puts in its values: its node ID and its number. */
  readonly #reported = new Map<string, Reported>();
  readonly #logged = new Map<string, Logged>();
  #order = 0;

  get count(): number {
    return this.#reported.size;
  }

  see({ node, event }: Recorded<WorldEvent>): string | undefined {
    if (event.type === 'transaction.begin') this.#begin(node, event.id);
    else if (event.type === 'transaction.end') this.#end(node, event);
    else if (event.type === 'coordinator.apply' && event.writes !== undefined)
      return this.#commit(event.version, event.writes.batch);
    return undefined;
  }

  /** Describes the first reported outcome that the log contradicts, if any. */
  lie(): string | undefined {
    for (const { client, outcome, version, steps } of this.#reported.values()) {
      const tag = tagIn(steps);
      if (tag === undefined || outcome === 'unknown') continue;
      const at = this.#logged.get(tag)?.version;
      if (outcome === 'ok' && at !== version)
        return `client ${client} was told that ${tag} committed at ${version}, but ${at === undefined ? 'it is not in the log' : `the log has it at ${at}`}`;
      if (outcome === 'failed' && at !== undefined)
        return `client ${client} was told that ${tag} aborted, but the log has it at ${at}`;
    }
    return undefined;
  }

  /** Returns the history, using the log to resolve unknown and pending outcomes. */
  records(): TransactionRecord[] {
    return [...this.#reported].map(([tag, { outcome, version, steps, ...rest }], id) => {
      const logged = this.#logged.get(tag);
      if (outcome !== 'unknown')
        return { id, ...rest, outcome, steps, version: logged?.order ?? version };
      const known = steps.length > 0 ? steps : [...(logged?.writes.values() ?? [])];
      const resolved = logged === undefined ? 'failed' : 'ok';
      return { id, ...rest, steps: known, outcome: resolved, version: logged?.order };
    });
  }

  #begin(node: NodeId, id: number): void {
    this.#reported.set(nameOf(node, id), {
      client: `${node}`,
      beganOrder: this.#order++,
      endedOrder: undefined,
      outcome: 'unknown',
      version: 0,
      steps: [],
    });
  }

  #end(node: NodeId, event: Extract<WorldEvent, { type: 'transaction.end' }>): void {
    const reported = this.#reported.get(nameOf(node, event.id)) as Reported;
    const { outcome, version } = event;
    reported.steps = event.steps as readonly Step[];
    reported.version = version;
    if (outcome === 'unknown') return;
    reported.outcome = outcome === 'committed' ? 'ok' : 'failed';
    reported.endedOrder = this.#order++;
  }

  #commit(version: number, batch: Uint8Array): string | undefined {
    let twice: string | undefined;
    readBatch(batch, (kind, bytes, stored, index) => {
      if (kind !== KIND_PUT) return;
      const key = text(bytes);
      const value = text(stored);
      const tag = /\d+\.\d+$/.exec(value)?.[0];
      if (tag === undefined) return;
      const logged = this.#logged.get(tag) ?? {
        version,
        order: version + index / batch.length,
        writes: new Map(),
      };
      this.#logged.set(tag, logged);
      if (logged.version !== version)
        twice = `${tag} is committed at ${logged.version} and ${version}`;
      const isItem = !value.endsWith(`#${tag}`);
      const step: Step = isItem ? { do: 'append', key, value: tag } : { do: 'write', key, value };
      logged.writes.set(key, step);
    });
    return twice;
  }
}

function nameOf(node: NodeId, id: number): string {
  return `${node}.${id}`;
}

/** Returns the tag in a transaction's writes, or undefined if it wrote no value. */
function tagIn(steps: readonly Step[]): string | undefined {
  for (const step of steps)
    if ((step.do === 'write' || step.do === 'append') && step.value !== null)
      return /[\d.]+$/.exec(step.value)?.[0];
  return undefined;
}
