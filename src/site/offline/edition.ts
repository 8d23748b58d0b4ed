// The manifest of one build (edition) of the site. edition-of.mjs generates it and it is embedded
// in the service worker, so a worker never confuses files from different builds.

/** A unit of caching: a page with all its dependencies, or the search index. */
export interface Part {
  /**
   * The page's path relative to the base ('' for the home page), or the name of the search part.
   */
  readonly name: string;
  /** Absent for the search. */
  readonly title?: string;
  /** Indexes into `files`. */
  readonly needs: readonly number[];
}

export interface BookFile {
  /** The path relative to the base. */
  readonly path: string;
  /** The compressed download size. */
  readonly bytes: number;
  /** A string that only this edition's version of the page contains. */
  readonly mark?: string;
  /** A subresource integrity hash, for a file whose name does not depend on its content. */
  readonly integrity?: string;
}

export interface Edition {
  readonly id: string;
  readonly base: string;
  readonly files: readonly BookFile[];
  readonly parts: readonly Part[];
  /** The path from which this edition's pages load the engine. */
  readonly engine: string;
}
