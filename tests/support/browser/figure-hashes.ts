/**
 * Starts each figure in a page, as a reader would, and returns its trace hash. The function is sent
 * to browsers as text, so it must be self-contained.
 */
export async function figureHashes(): Promise<[id: string, hash: string][]> {
  const hashes: [string, string][] = [];
  for (const figure of document.querySelectorAll<HTMLElement>('[data-figure]')) {
    figure.scrollIntoView({ behavior: 'instant' });
    for (let waits = 0; figure.dataset.state !== 'ready' && waits < 400; waits++) {
      // Some start when they are seen, some when they are first used.
      figure.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    const { ferrisFigure } = figure as unknown as { ferrisFigure?: { hash: string } };
    hashes.push([figure.dataset.figure ?? '', ferrisFigure?.hash ?? 'not started']);
  }
  return hashes;
}
