// Finds the browsers for the tests. setup.mjs installs them.
//
//   Chromium: CHROMIUM_PATH (or CHROME_PATH, CHROME_BIN, PUPPETEER_EXECUTABLE_PATH), Playwright's
//             own copy, the PATH, the usual places
//   Firefox:  FIREFOX_PATH, the PATH, the usual places; tests that need it are skipped without it
//   WebKit:   WebKitGTK's driver and its small browser, and Xvfb to show it on; the same

import { accessSync, constants, existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const windowsFolders = [
  process.env.ProgramFiles ?? 'C:\\Program Files',
  process.env['ProgramFiles(x86)'] ?? 'C:\\Program Files (x86)',
];

const CHROMIUM = {
  env: ['CHROMIUM_PATH', 'CHROME_PATH', 'CHROME_BIN', 'PUPPETEER_EXECUTABLE_PATH'],
  names: [
    'chromium',
    'chromium-browser',
    'google-chrome-stable',
    'google-chrome',
    'chrome',
    'microsoft-edge',
  ],
  places: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    ...windowsFolders.map((folder) => `${folder}\\Google\\Chrome\\Application\\chrome.exe`),
  ],
};

const FIREFOX = {
  env: ['FIREFOX_PATH'],
  names: ['firefox-esr', 'firefox'],
  places: [
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    ...windowsFolders.map((folder) => `${folder}\\Mozilla Firefox\\firefox.exe`),
  ],
};

function runs(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

const fromEnv = ({ env }) =>
  env.map((name) => process.env[name]).find((path) => path && runs(path));

function onPath({ names }) {
  const suffix = process.platform === 'win32' ? '.exe' : '';
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean);
  return folders.flatMap((dir) => names.map((name) => join(dir, name + suffix))).find(runs);
}

async function playwrightsOwn() {
  try {
    const { chromium } = await import('playwright');
    const path = chromium.executablePath();
    return path && existsSync(path) ? path : undefined;
  } catch {
    return undefined; // Playwright is not installed yet
  }
}

/** Path of a usable Chromium, or undefined. */
export async function findChromium() {
  return (
    fromEnv(CHROMIUM) ?? (await playwrightsOwn()) ?? onPath(CHROMIUM) ?? CHROMIUM.places.find(runs)
  );
}

/** Path of a usable Firefox, or undefined. */
export function findFirefox() {
  return fromEnv(FIREFOX) ?? onPath(FIREFOX) ?? FIREFOX.places.find(runs);
}

const machine = process.arch === 'arm64' ? 'aarch64' : 'x86_64';
const WEBKIT_PLACES = [`/usr/lib/${machine}-linux-gnu`, '/usr/libexec', '/usr/lib'].flatMap(
  (folder) => ['webkit2gtk-4.1', 'webkitgtk-6.0'].map((name) => `${folder}/${name}/MiniBrowser`),
);

/** Finds WebKitGTK's driver and browser, and Xvfb. Returns undefined if one is missing. */
export function findWebKit() {
  const [driver, display] = ['WebKitWebDriver', 'Xvfb'].map((name) => onPath({ names: [name] }));
  const browser = driver && display && WEBKIT_PLACES.find(runs);
  return browser ? { driver, display, browser } : undefined;
}

/** Playwright's launch options. Chromium's sandbox does not work for root. */
export async function launchOptions() {
  const executablePath = await findChromium();
  const isRoot = process.getuid?.() === 0;
  return {
    ...(executablePath ? { executablePath } : {}),
    args: isRoot || process.env.CI ? ['--no-sandbox'] : [],
  };
}

/** Returns the path of Debian's headless build of Chromium, or undefined. */
export function findHeadlessShell() {
  return onPath({ names: ['chromium-headless-shell'] });
}

/**
 * Launch options for tests. Unless the environment names a browser, they prefer the headless shell,
 * which has the same engine but no window UI and needs about a third less CPU time.
 */
export async function testLaunchOptions() {
  const options = await launchOptions();
  const shell = fromEnv(CHROMIUM) ? undefined : findHeadlessShell();
  return shell ? { ...options, executablePath: shell } : options;
}
