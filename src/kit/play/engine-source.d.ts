// Types for the virtual module that vite-engine-source.mjs generates at build time.
declare module 'virtual:engine-source' {
  /** The source location that emits each event type. `line` is 1-based. */
  export const emitters: Readonly<Record<string, { readonly file: string; readonly line: number }>>;
  /** Lazy loaders for each file's lines, as HTML. */
  export const files: Readonly<
    Record<string, () => Promise<{ readonly default: readonly string[] }>>
  >;
}
