// The interface of a figure that shows the `replay` of a failed case. An exercise supplies both the
// harness that records the replay and the figure that draws it, so the runner never inspects one.

import type { Component } from 'svelte';

interface ReplayProps {
  // biome-ignore lint/suspicious/noExplicitAny: each exercise defines its own replay type
  replay: any;
  /** The code that was run. */
  code: string;
  /** Called with the line that caused the current event. */
  onselectline: (line: number | undefined) => void;
}

export type ReplayLoader = () => Promise<{ readonly default: Component<ReplayProps> }>;
