// The scheduled faults of a simulated disk, and its call counters.

import type { ErrorCode } from '../../base/errors.ts';

/**
 * A disk operation that can fail. All but `read` modify the disk and can be cut by a power loss.
 */
export type DiskCall = 'create' | 'append' | 'read' | 'sync' | 'delete' | 'syncDirectory';

interface Planned {
  readonly call: DiskCall;
  readonly code: ErrorCode;
  skip: number;
}

/** A schedule of faults, each of which fires once. */
export class Faults {
  /** The number of calls of each kind, including failed ones. */
  readonly calls: Record<DiskCall, number> = {
    create: 0,
    append: 0,
    read: 0,
    sync: 0,
    delete: 0,
    syncDirectory: 0,
  };
  readonly #planned: Planned[] = [];
  #callsToCut = 0;

  cutAtCall(n: number): void {
    this.#callsToCut = n;
  }

  failNext(call: DiskCall, code: ErrorCode, skip: number): void {
    this.#planned.push({ call, code, skip });
  }

  /** Counts a call and returns the fault to inject into it, if any. */
  next(call: DiskCall): 'power cut' | ErrorCode | undefined {
    this.calls[call]++;
    if (call !== 'read' && this.#callsToCut > 0 && --this.#callsToCut === 0) return 'power cut';
    if (this.#planned.length === 0) return undefined;
    for (const [at, fault] of this.#planned.entries()) {
      if (fault.call !== call || fault.skip-- > 0) continue;
      this.#planned.splice(at, 1);
      return fault.code;
    }
    return undefined;
  }
}
