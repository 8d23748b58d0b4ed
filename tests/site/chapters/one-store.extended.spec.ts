// Checks the rule that every drawing of a store follows: nothing inside Disk is dashed, because a
// dashed outline means that a power cut can take the data.

import { expect, test } from '@playwright/test';
import { type Hooked, startFigure } from '../../support/browser/figure.ts';

/** The figures that draw a disk, by page. */
const FIGURES: Record<string, readonly string[]> = {
  'durability/files-sync-crash': ['disk'],
  'durability/acknowledged-writes': ['promise'],
  'durability/log-bytes': ['log-bytes'],
  'durability/group-commit': ['group-commit'],
  'durability/recovery': ['crash-anywhere', 'recovery-steps', 'flush-crash'],
  'tree/memtable': ['memtable'],
  'tree/page-recovery': ['overwrite', 'rollback-journal', 'page-log'],
  'sql/rows': ['rows'],
  'tree/manifest': ['manifest'],
};

/** Visits every event of the run, and returns the text of each dashed element over a disk. */
async function dashedOnDisk(figure: Element): Promise<string[]> {
  const player = (figure as Hooked).ferrisFigure;
  const found = new Set<string>();
  for (let cursor = player.start; cursor <= player.length; cursor++) {
    player.seek(cursor);
    await new Promise((done) => setTimeout(done));
    const disks = [...figure.querySelectorAll('.figure-stage [data-medium="disk"]')];
    const frames = disks.map((disk) => disk.getBoundingClientRect());
    if (disks.length === 0) found.add(`no disk at event ${cursor}`);
    for (const one of figure.querySelectorAll('.figure-stage *')) {
      if (getComputedStyle(one).borderTopStyle !== 'dashed') continue;
      if (!one.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const { x, y, width, height } = one.getBoundingClientRect();
      const [middleX, middleY] = [x + width / 2, y + height / 2];
      const isOver = ({ left, right, top, bottom }: DOMRect) =>
        left < middleX && middleX < right && top < middleY && middleY < bottom;
      if (frames.some(isOver)) found.add(`${one.className}: ${one.textContent}`);
    }
  }
  return [...found];
}

for (const [path, ids] of Object.entries(FIGURES))
  for (const id of ids)
    test(`${path}: ${id} never draws unsynced data on its disk`, async ({ page }) => {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto(`${path}/`);
      const figure = await startFigure(page, id);
      expect(await figure.evaluate(dashedOnDisk)).toEqual([]);
      await page.reload();
      await startFigure(page, id);
      await figure.locator('[data-primary]').first().click();
      await expect(figure).not.toHaveAttribute('data-preloading');
      expect(await figure.evaluate(dashedOnDisk)).toEqual([]);
    });
