// Opens pages and starts figures for the scripts that take screenshots.

/**
 * Opens a page with reduced motion and without the site's fixed bars, which would cover a figure.
 * `serve`, if given, answers all requests.
 */
export async function openPage(browser, url, { widthPx, theme, serve, scale = 1 }) {
  const context = await browser.newContext({
    viewport: { width: widthPx, height: 1400 },
    deviceScaleFactor: scale,
    colorScheme: theme,
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  context.setDefaultTimeout(180_000); // the development server compiles a page on first use
  if (serve) await context.route('**', serve);
  const page = await context.newPage();
  // The development server reloads a page once it has bundled the page's dependencies.
  await page.goto(url, { waitUntil: serve ? 'load' : 'networkidle' });
  await page.addStyleTag({ content: 'header.header, mobile-starlight-toc { display: none; }' });
  await page.evaluate(() => {
    for (const details of document.querySelectorAll('main details:has(.figure)'))
      details.open = true;
  });
  return page;
}

/** Hydrates a figure, and returns it. */
export async function startFigure(figure) {
  await figure.scrollIntoViewIfNeeded();
  await figure.dispatchEvent('pointerover');
  await figure.and(figure.page().locator('[data-state="ready"]')).waitFor();
  return figure;
}

/** Presses a control, by default the suggested one. Pauses at each of its steps, and yields the caption. */
export async function* stepsOfPress(figure, control = figure.locator('[data-primary]')) {
  await control.first().click();
  const pause = figure.getByRole('button', { name: 'Pause', exact: true });
  const forward = figure.locator('[data-control="forward"]');
  for (;;) {
    await figure.page().waitForTimeout(250); // with reduced motion, a step shows its end at once
    if (await pause.count()) await pause.click();
    yield (await figure.locator('.figure-caption').textContent()).trim();
    // At the end of the run, Step would make the story's next press.
    if (await figure.evaluate((root) => root.ferrisFigure.isAtEnd ?? true)) return;
    await forward.click();
  }
}
