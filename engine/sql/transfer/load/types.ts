// The options and results of a load.

/** The handling of data that FerrisDB cannot store as it is. By default, the load fails. */
export interface LoadPolicy {
  /** Makes a column flexible if it has values of another type than its own. No value changes. */
  readonly flexibleTypes?: boolean | undefined;
  /** Omits the rows and constraints that cannot be stored, and reports them as warnings. */
  readonly skipUnsupported?: boolean | undefined;
}

export interface RunOptions extends LoadPolicy {
  /** Called after each batch of rows. Throw to cancel the load. */
  readonly onProgress?: ((progress: LoadProgress) => void | Promise<void>) | undefined;
}

/** The progress of a load. */
export interface LoadProgress {
  /** The table whose rows are being copied. */
  readonly table: string;
  /** The number of rows so far, in all tables. */
  readonly rows: number;
  readonly totalRows: number;
}

/** The result of a load. */
export interface LoadResult {
  /** The tables that were created, with the number of rows stored in each. */
  readonly tables: { readonly name: string; readonly rows: number }[];
  readonly views: string[];
  /** The number of rows stored in all tables. */
  readonly rows: number;
  /** Everything that was skipped or changed, and problems that the original already had. */
  readonly warnings: string[];
}
