// Things that wait for a time. A client may have thousands, one for each watch, and asks for the
// earliest after every message.

export interface Alarm {
  /** A unique number, which determines the order of the alarms that are due together. */
  readonly order: number;
  /** Constant while the alarm is in the set. */
  readonly atTicks: number;
}

export const byOrder = (a: Alarm, b: Alarm): number => a.order - b.order;

export class Alarms<T extends Alarm> {
  /** Sorted by time and then by order, with the earliest last. */
  readonly #sorted: T[] = [];

  get nextTicks(): number {
    return this.#sorted.at(-1)?.atTicks ?? Number.POSITIVE_INFINITY;
  }

  add(alarm: T): void {
    this.#sorted.splice(this.#countAfter(alarm), 0, alarm);
  }

  /** Has no effect if the alarm is not in the set. */
  delete(alarm: T): void {
    const index = this.#countAfter(alarm);
    if (this.#sorted[index] === alarm) this.#sorted.splice(index, 1);
  }

  takeDue(nowTicks: number): T[] {
    const index = this.#countAfter({ atTicks: nowTicks, order: Number.POSITIVE_INFINITY });
    return this.#sorted.splice(index).sort(byOrder);
  }

  #countAfter({ atTicks, order }: Alarm): number {
    let [low, high] = [0, this.#sorted.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = this.#sorted[middle] as T;
      if (other.atTicks === atTicks ? other.order > order : other.atTicks > atTicks)
        low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
