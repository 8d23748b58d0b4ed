/**
 * SVG paths for two symbols that CSS cannot draw: the torn edge of corrupt data and the
 * strikethrough of lost data. They are pure functions of a box, so drawings stay stable during
 * scrubbing. The shape of the tear depends only on the height.
 */

/** A box in the units of the drawing's viewBox. */
export type Box = { x: number; y: number; width: number; height: number };

const toothHeight = 6;
const toothDepths = [0, 6, 1, 7, 0, 5, 2, 6];

/** The outline of a box whose right edge is torn off, for `<path d>`. */
export function tornPath({ x, y, width, height }: Box): string {
  const right = x + width;
  const teethCount = Math.max(2, Math.round(height / toothHeight));
  let path = `M${x} ${y}H${right}`;
  for (let tooth = 1; tooth <= teethCount; tooth++) {
    const depth = toothDepths[tooth % toothDepths.length] ?? 0;
    path += `L${right - depth} ${y + (height * tooth) / teethCount}`;
  }
  return `${path}H${x}Z`;
}

/** A diagonal line through a box, for `<path d>`. */
export function strikePath({ x, y, width, height }: Box): string {
  return `M${x} ${y + height}L${x + width} ${y}`;
}
