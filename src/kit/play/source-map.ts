// Maps an event type to the engine line that emits it, and loads source files on demand.

import { emitters, files } from 'virtual:engine-source';

/** A location in the engine's source. `line` is 1-based. */
export interface SourcePlace {
  readonly file: string;
  readonly line: number;
}

/** Returns the emitter of an event type, or undefined for a figure's own events. */
export function emitterOf(type: string): SourcePlace | undefined {
  return emitters[type];
}

/** The lines of a file as highlighted HTML. */
export async function linesOf(file: string): Promise<readonly string[]> {
  const module = await files[file]?.();
  return module?.default ?? [];
}
