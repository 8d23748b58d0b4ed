// Collects the events of an action, and adds the gauges to each.

import type { Gauges, LabEvent, LabStep, Tuning } from '../events.ts';
import type { KeySpace } from './key-space.ts';

export class EventLog {
  readonly keys: KeySpace;
  /** The index tuner's report, which accompanies every event. */
  tuningReport: Tuning | undefined;
  #events: LabEvent[] = [];

  constructor(keys: KeySpace) {
    this.keys = keys;
  }

  emit(step: LabStep): void {
    const { strips, schema } = this.keys;
    const tuning = this.tuningReport;
    this.#events.push({ ...step, ...this.network(), strips, schema, ...(tuning && { tuning }) });
  }

  /** Reports that an action has no effect. */
  reject(message: string): void {
    this.emit({ type: 'lab.rejected', message });
  }

  /** Sets the report as of the latest event. Another event would shift the cursors of share links. */
  attachToLastEvent(tuning: Tuning | undefined): void {
    this.tuningReport = tuning;
    if (tuning) this.#events.push({ ...(this.#events.pop() as LabEvent), tuning });
  }

  /** Returns the events since the previous call. */
  take(): LabEvent[] {
    return this.#events.splice(0);
  }

  /** Returns the gauges that only a cluster has. */
  protected network(): Pick<Gauges, 'nowMs' | 'requests'> {
    return { nowMs: 0, requests: [] };
  }
}
