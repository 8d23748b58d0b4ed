// The simulator's event queue: a binary heap ordered by time, and then by insertion order.
//
//     place   0        1        2   ...      heap order: a parent is never after its children
//     times   120      130      120
//     slots   4 ─┐     0        7
//                └──> kind, subject, place   indexed by slot, a stable handle for cancellation
//
// 1. Events with equal times are taken in insertion order, so a run never depends on the heap's
//    internal arrangement.
// 2. No operation allocates, except to grow the arrays or to list the events.
// 3. A slot is valid from `push` until its event is taken or canceled.
//
// The layout follows flatqueue: keys in typed arrays in heap order, and no objects.

const CAPACITY_MIN = 64;

/** A scheduled event. */
export interface Pending {
  /** The insertion number, which unlike a slot is never reused. */
  readonly sequence: number;
  readonly timeTicks: number;
  readonly kind: number;
  readonly subject: number;
}

/** A priority queue of (time, kind, subject). */
export class Heap {
  /** The event most recently removed by `take` or `takeSlot`. */
  timeTicks = 0;
  kind = 0;
  subject = 0;
  #size = 0;
  #nextSequence = 1;
  // Indexed by position in the heap.
  #times = new Float64Array(CAPACITY_MIN);
  #sequences = new Float64Array(CAPACITY_MIN);
  #slots = new Int32Array(CAPACITY_MIN);
  // Indexed by slot.
  #places = new Int32Array(CAPACITY_MIN);
  #kinds = new Uint8Array(CAPACITY_MIN);
  #subjects = new Int32Array(CAPACITY_MIN);
  /** The number of slots ever allocated. The free ones are kept in `#slots` after `#size`. */
  #slotsEver = 0;

  get size(): number {
    return this.#size;
  }

  /** The time of the next event, or Infinity if there is none. */
  get nextTicks(): number {
    return this.#size === 0 ? Number.POSITIVE_INFINITY : (this.#times[0] as number);
  }

  /** Schedules an event, and returns its slot. */
  push(timeTicks: number, kind: number, subject: number): number {
    if (this.#size === this.#times.length) this.#grow();
    const place = this.#size++;
    // Positions past the end of the heap hold freed slots.
    const slot = place < this.#slotsEver ? (this.#slots[place] as number) : this.#slotsEver++;
    this.#kinds[slot] = kind;
    this.#subjects[slot] = subject;
    this.#up(place, timeTicks, this.#nextSequence++, slot);
    return slot;
  }

  /** Removes the next event. Returns false if there is none. */
  take(): boolean {
    if (this.#size === 0) return false;
    this.takeSlot(this.#slots[0] as number);
    return true;
  }

  /** Removes a specific event, regardless of its position. */
  takeSlot(slot: number): void {
    this.timeTicks = asSmallInteger(this.timeOf(slot));
    this.kind = this.#kinds[slot] as number;
    this.subject = this.#subjects[slot] as number;
    this.cancel(slot);
  }

  cancel(slot: number): void {
    const place = this.#places[slot] as number;
    const last = --this.#size;
    const lastSlot = this.#slots[last] as number;
    const timeTicks = this.#times[last] as number;
    const sequence = this.#sequences[last] as number;
    this.#slots[last] = slot;
    if (place !== last) this.#put(place, timeTicks, sequence, lastSlot);
  }

  /** Reschedules an event, after all others that are already scheduled for the new time. */
  move(slot: number, timeTicks: number): void {
    this.#put(this.#places[slot] as number, timeTicks, this.#nextSequence++, slot);
  }

  timeOf(slot: number): number {
    return this.#times[this.#places[slot] as number] as number;
  }

  /** Returns all pending events in no particular order. */
  list(): Pending[] {
    return Array.from({ length: this.#size }, (_, place) => {
      const slot = this.#slots[place] as number;
      return {
        sequence: this.#sequences[place] as number,
        timeTicks: this.#times[place] as number,
        kind: this.#kinds[slot] as number,
        subject: this.#subjects[slot] as number,
      };
    });
  }

  /** Returns the slot of the event with this sequence number, or -1. */
  find(sequence: number): number {
    const place = this.#sequences.subarray(0, this.#size).indexOf(sequence);
    return place < 0 ? -1 : (this.#slots[place] as number);
  }

  /** Fills the hole at `place` with an entry, and sifts it up or down. */
  #put(place: number, timeTicks: number, sequence: number, slot: number): void {
    const parent = (place - 1) >> 1;
    if (place > 0 && this.#isAfter(parent, timeTicks, sequence))
      this.#up(place, timeTicks, sequence, slot);
    else this.#down(place, timeTicks, sequence, slot);
  }

  #up(place: number, timeTicks: number, sequence: number, slot: number): void {
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (!this.#isAfter(parent, timeTicks, sequence)) break;
      this.#copy(parent, place);
      place = parent;
    }
    this.#set(place, timeTicks, sequence, slot);
  }

  #down(place: number, timeTicks: number, sequence: number, slot: number): void {
    const size = this.#size;
    for (;;) {
      let child = 2 * place + 1;
      if (child >= size) break;
      const right = child + 1;
      if (
        right < size &&
        this.#isAfter(child, this.#times[right] as number, this.#sequences[right] as number)
      )
        child = right;
      if (this.#isAfter(child, timeTicks, sequence)) break;
      this.#copy(child, place);
      place = child;
    }
    this.#set(place, timeTicks, sequence, slot);
  }

  #isAfter(place: number, timeTicks: number, sequence: number): boolean {
    const at = this.#times[place] as number;
    return at > timeTicks || (at === timeTicks && (this.#sequences[place] as number) > sequence);
  }

  #copy(from: number, to: number): void {
    const slot = this.#slots[from] as number;
    this.#set(to, this.#times[from] as number, this.#sequences[from] as number, slot);
  }

  #set(place: number, timeTicks: number, sequence: number, slot: number): void {
    this.#times[place] = timeTicks;
    this.#sequences[place] = sequence;
    this.#slots[place] = slot;
    this.#places[slot] = place;
  }

  #grow(): void {
    const capacity = this.#times.length * 2;
    this.#times = copied(new Float64Array(capacity), this.#times);
    this.#sequences = copied(new Float64Array(capacity), this.#sequences);
    this.#slots = copied(new Int32Array(capacity), this.#slots);
    this.#places = copied(new Int32Array(capacity), this.#places);
    this.#kinds = copied(new Uint8Array(capacity), this.#kinds);
    this.#subjects = copied(new Int32Array(capacity), this.#subjects);
  }
}

/**
 * Returns the number as a small integer (Smi) if it fits. V8 boxes values that are read from a
 * `Float64Array`, and the times derived from them would be boxed in every recorded event.
 */
function asSmallInteger(ticks: number): number {
  const small = ticks | 0;
  return small === ticks ? small : ticks;
}

function copied<A extends Float64Array | Int32Array | Uint8Array>(into: A, from: A): A {
  into.set(from);
  return into;
}
