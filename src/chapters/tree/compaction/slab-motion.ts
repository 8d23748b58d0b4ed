// The positions of a store's slabs between two states. Flushed tables drop in, and a compaction's
// inputs sink into its output level, where the outputs replace them.

import { easeCubicInOut } from 'd3';
import { mix, ramp } from '../../../kit/draw/ramp.ts';
import { type Slab, slabsOf, stacked } from './slabs.ts';
import type { SideState } from './trees-projection.ts';

/** The parts of a merge's progress: the inputs sink, the outputs appear, and their copies leave. */
const SINK = [0, 0.6];
const REPLACE = [0.55, 0.7];
export const COPY = [0.7, 1];

export interface MovingSlab extends Slab {
  /** The distance from the floor of the store. */
  readonly y: number;
  readonly opacity: number;
  /** Set if a compaction wrote the table between the two states. */
  readonly isRewritten?: boolean;
}

/** @param floorOf returns the height of a level's floor; that of level -1 is the ceiling */
export function slabsBetween(
  before: SideState,
  after: SideState,
  progress: number,
  floorOf: (level: number) => number,
): MovingSlab[] {
  const [earlier, later] = [slabsOf(before.tree), slabsOf(after.tree)];
  const outputs = after.outputs.slice(before.outputs.length);
  const isIn = (tables: readonly { number: number }[], { number }: Slab) =>
    tables.some((table) => table.number === number);
  const yOf = ({ level, bottom }: Slab) => floorOf(level) + bottom;
  const move = (from: number, to: number, span: readonly number[]) =>
    mix(from, to, easeCubicInOut(ramp(progress, span)));

  const inputs = earlier.filter((slab) => !isIn(later, slab) && progress < 1);
  const outputLevelOf = (input: Slab) =>
    outputs.find(({ level }) => level > input.level)?.level ?? input.level;
  const deepestFirst = inputs.toSorted((a, b) => b.level - a.level);
  const sinking = [...Map.groupBy(deepestFirst, outputLevelOf)].flatMap(([level, slabs]) =>
    stacked(slabs, 'input').map((slab, index) => ({
      ...slab,
      y: move(yOf(slabs[index]!), yOf({ ...slab, level }), SINK),
      opacity: 1 - ramp(progress, REPLACE),
    })),
  );

  const flushed = later.filter((slab) => !isIn(earlier, slab) && !isIn(outputs, slab));
  flushed.sort((a, b) => a.number - b.number);
  const staying = later.map((slab): MovingSlab => {
    if (isIn(outputs, slab))
      return { ...slab, y: yOf(slab), opacity: ramp(progress, REPLACE), isRewritten: true };
    const origin = earlier.find(({ number }) => number === slab.number);
    if (origin) return { ...slab, y: move(yOf(origin), yOf(slab), [0, 1]), opacity: 1 };
    const turn = [0, 1].map((edge) => (flushed.indexOf(slab) + edge) / flushed.length);
    const y = move(floorOf(-1) - slab.height, yOf(slab), turn);
    return { ...slab, y, opacity: Math.min(4 * ramp(progress, turn), 1) };
  });
  return [...sinking, ...staying];
}
