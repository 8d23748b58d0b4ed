// The short benchmark that the page runs. astro.config.mjs resolves it to bench/page-run.ts.
declare module 'virtual:page-benchmark' {
  export const RECORDS: number;
  export const ROUNDS: number;
  export const STEPS: number;
  export function run(
    onStep: (step: { workload: string; peer: string; round: number }) => void,
    signal: AbortSignal,
  ): Promise<import('./results.ts').PageBenchmarkRow[]>;
}
