// Drives a real Firefox over WebDriver BiDi. Playwright supports only its own patched Firefox,
// whereas puppeteer-core drives the release that readers use.

import { type Browser, launch } from 'puppeteer-core';
import { findFirefox } from '../../../scripts/programs.mjs';

/** Path of the Firefox to test in, or undefined: then skip, and say `noFirefox`. */
export const firefoxPath: string | undefined = findFirefox();

export const noFirefox = 'Firefox is not installed; put it on the PATH or set FIREFOX_PATH';

/** Starts a headless Firefox with a fresh profile. The caller closes it. */
export function launchFirefox(args: string[] = []): Promise<Browser> {
  if (!firefoxPath) throw new Error(noFirefox);
  return launch({ browser: 'firefox', executablePath: firefoxPath, headless: true, args });
}
