// The judge's multi-version model of the store's expected contents.
//
//     version   0    1          2          3
//     ada            "5"                   "7"
//     bo                        "2"
//
// After a power cut, several versions may be valid. The judge finds the one that matches the
// reader's store, and discards all later versions.

interface Written {
  readonly version: number;
  /** Undefined for a delete. */
  readonly value: string | undefined;
}

export type Writes = ReadonlyMap<string, string | undefined>;

export class Timeline {
  readonly #keys = new Map<string, Written[]>();
  #now = 0;

  /** The newest version; 0 is the empty store. */
  get now(): number {
    return this.#now;
  }

  /** Every key that was ever written, sorted. */
  get keys(): readonly string[] {
    return [...this.#keys.keys()].sort();
  }

  /** Applies the writes as one new version. */
  write(writes: Writes): void {
    this.#now += 1;
    for (const [key, value] of writes) {
      const written = this.#keys.get(key) ?? [];
      written.push({ version: this.#now, value });
      this.#keys.set(key, written);
    }
  }

  read(key: string, version = this.#now): string | undefined {
    return this.#keys.get(key)?.findLast((written) => written.version <= version)?.value;
  }

  /** Returns the entries in `[from, to)`, in key order. */
  scan(from = '', to?: string, version = this.#now): [key: string, value: string][] {
    const found: [string, string][] = [];
    for (const key of this.keys) {
      const value = this.read(key, version);
      if (value !== undefined && key >= from && (to === undefined || key < to))
        found.push([key, value]);
    }
    return found;
  }

  /** Every key that was written after `version`, sorted. */
  writtenAfter(version: number): readonly string[] {
    return this.keys.filter((key) => (this.#keys.get(key)?.at(-1)?.version ?? 0) > version);
  }

  /** Returns the keys written in this version, sorted. */
  writtenAs(version: number): readonly string[] {
    return this.keys.filter((key) =>
      this.#keys.get(key)?.some((written) => written.version === version),
    );
  }

  /** Returns the newest version from `from` to `to` whose contents equal `found`, if any. */
  match(found: Writes, from: number, to: number): number | undefined {
    for (let version = to; version >= from; version--)
      if ([...found].every(([key, value]) => this.read(key, version) === value)) return version;
    return undefined;
  }

  /** Discards all writes after `version`. */
  forgetAfter(version: number): void {
    for (const written of this.#keys.values())
      while ((written.at(-1)?.version ?? 0) > version) written.pop();
    this.#now = version;
  }
}
