// Hit testing for crossing lines. Their wide touch targets overlap, so this picks the line nearest
// to the pointer instead of the topmost one.

/** Returns the nearest of the straight paths under the pointer that match `selector`. */
export function nearestLine(
  { clientX, clientY }: MouseEvent,
  selector: string,
): SVGPathElement | undefined {
  const [nearest] = document
    .elementsFromPoint(clientX, clientY)
    .filter((one): one is SVGPathElement => one.matches(selector))
    .map((line) => ({ line, px: distancePx(line, clientX, clientY) }))
    .sort((a, b) => a.px - b.px);
  return nearest?.line;
}

function distancePx(line: SVGPathElement, x: number, y: number): number {
  const onScreen = line.getScreenCTM() ?? undefined;
  const end = (length: number) =>
    DOMPoint.fromPoint(line.getPointAtLength(length)).matrixTransform(onScreen);
  const from = end(0);
  const to = end(line.getTotalLength());
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const part = ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1);
  const at = Math.min(Math.max(part, 0), 1);
  return Math.hypot(from.x + dx * at - x, from.y + dy * at - y);
}
