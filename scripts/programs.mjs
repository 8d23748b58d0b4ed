// The browsers and servers that only the slower tiers need. Their tests use the same functions to
// find a program, and are skipped if it is missing.

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fromEnv, isExecutable, onPath, PATH, WINDOWS_FOLDERS } from './executables.mjs';

const DEBIAN_POSTGRES = '/usr/lib/postgresql';
const FIREFOX_PLACES = [
  '/Applications/Firefox.app/Contents/MacOS/firefox',
  ...WINDOWS_FOLDERS.map((folder) => join(folder, 'Mozilla Firefox/firefox.exe')),
];
const MACHINE = process.arch === 'arm64' ? 'aarch64' : 'x86_64';
const WEBKIT_PLACES = [`/usr/lib/${MACHINE}-linux-gnu`, '/usr/libexec', '/usr/lib'].flatMap(
  (folder) => ['webkit2gtk-4.1', 'webkitgtk-6.0'].map((name) => `${folder}/${name}/MiniBrowser`),
);

/** @param {string} name */
const findOnPath = (name) => onPath([name])[0];

/** Returns the path of Firefox, or undefined. */
export function findFirefox() {
  const [path] = [...fromEnv(['FIREFOX_PATH']), ...onPath(['firefox-esr', 'firefox'])];
  return path ?? FIREFOX_PLACES.find(isExecutable);
}

/** Finds WebKitGTK's driver and browser, and Xvfb. Returns undefined if one is missing. */
export function findWebKit() {
  const [driver, display] = ['WebKitWebDriver', 'Xvfb'].map(findOnPath);
  const browser = WEBKIT_PLACES.find(isExecutable);
  return driver && display && browser ? { driver, display, browser } : undefined;
}

/** Returns the directory of PostgreSQL's server programs, or undefined. */
export function findPostgres() {
  const versions = existsSync(DEBIAN_POSTGRES) ? readdirSync(DEBIAN_POSTGRES) : [];
  const newestFirst = versions.sort((a, b) => Number(b) - Number(a));
  return [
    process.env.POSTGRES_BIN,
    ...newestFirst.map((version) => join(DEBIAN_POSTGRES, version, 'bin')),
    ...PATH,
  ].find((directory) => directory && existsSync(join(directory, 'initdb')));
}

/** Returns the path of Prometheus's promtool, or undefined. */
export function findPromtool() {
  return findOnPath('promtool');
}

/** Returns the path of SQLite's shell, or undefined. */
export function findSqlite() {
  return findOnPath('sqlite3');
}

/** Each key is an option of setup.mjs. `packages` are Debian's names, with alternatives after `|`. */
export const PROGRAMS = {
  firefox: { name: 'Firefox', find: findFirefox, packages: ['firefox-esr'] },
  webkit: {
    name: 'WebKitGTK',
    find: findWebKit,
    packages: ['webkit2gtk-driver | webkitgtk-webdriver', 'xvfb'],
  },
  postgres: { name: 'PostgreSQL', find: findPostgres, packages: ['postgresql'] },
  sqlite: { name: 'sqlite3', find: findSqlite, packages: ['sqlite3'] },
};
