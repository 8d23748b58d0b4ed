// Installs Chromium and the system's packages. It never prompts for a password, because `npm test`
// sends its output to a file.

// @ts-check

import { spawnSync } from 'node:child_process';
import { downloadedChromium, testLaunchOptions } from '../chromium.mjs';
import { onPath } from '../executables.mjs';
import { ROOT } from '../processes.mjs';

const IS_ROOT = process.getuid?.() === 0;
const DOWNLOAD_TIMEOUT_MS = 300_000;

/** The command of each package manager that installs Chromium. Only apt is run automatically. */
const CHROMIUM_COMMANDS = {
  'apt-get': 'sh -c "apt-get update && apt-get install chromium"',
  apk: 'apk add chromium',
  dnf: 'dnf install chromium',
  pacman: 'pacman -S chromium',
  zypper: 'zypper install chromium',
};

/** @param {string} name */
const hasCommand = (name) => onPath([name]).length > 0;
const canUseApt = () =>
  hasCommand('apt-get') && (IS_ROOT || spawnSync('sudo', ['-n', 'apt-get', '-v']).status === 0);
const isDownloaded = async () => (await downloadedChromium()).browsers.length > 0;

/** Returns whether the command succeeded. @param {string} command @param {number} [timeout] */
function runShell(command, timeout) {
  console.error(`> ${command}`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  return (
    spawnSync(command, { cwd: ROOT, stdio: [0, 2, 2], shell: true, env, timeout }).status === 0
  );
}

let hasPackageLists = false;

/** @param {string[]} packages each a name, or alternatives such as `a | b` */
export function aptInstall(...packages) {
  if (!canUseApt()) return;
  const apt = IS_ROOT ? 'apt-get' : 'sudo -n apt-get';
  if (!hasPackageLists) hasPackageLists = runShell(`${apt} update -qq`);
  runShell(`${apt} satisfy -y -qq --no-install-recommends "${packages.join(', ')}"`);
}

/** Installs one thing after another until a Chromium works, and returns its path, if any. */
export async function ensureChromium() {
  const find = async () => (await testLaunchOptions()).executablePath;
  let path = await find();
  if (!path) {
    runShell('npx --no-install playwright install chromium', DOWNLOAD_TIMEOUT_MS);
    path = await find();
  }
  if (path || !canUseApt()) return path;
  // Playwright runs `sudo sh`, which would prompt a user who may run only apt without a password.
  const canUseShell = IS_ROOT || spawnSync('sudo', ['-n', 'sh', '-c', ':']).status === 0;
  if (canUseShell && (await isDownloaded())) {
    runShell('npx --no-install playwright install-deps chromium');
    path = await find();
  }
  if (path) return path;
  aptInstall('chromium');
  aptInstall('chromium-headless-shell'); // separately, because not every distribution has it
  return find();
}

/** Returns a command that installs what `ensureChromium` could not, if one is known. */
async function remainingCommand() {
  if (canUseApt()) return undefined;
  const [manager, command] =
    Object.entries(CHROMIUM_COMMANDS).find(([name]) => hasCommand(name)) ?? [];
  // Playwright asks for the password itself. `sudo npx` would not find a Node in the home directory.
  if (manager === 'apt-get' && (await isDownloaded()))
    return 'npx playwright install-deps chromium';
  if (!command || IS_ROOT) return command;
  return hasCommand('sudo') ? `sudo ${command}` : `su -c '${command}'`;
}

/** Tells the user how to get a browser after `ensureChromium` has failed. */
export async function chromiumRemedy() {
  const command = await remainingCommand();
  const remedy = command
    ? `Install what is missing with this command, which needs root privileges and may ask for a password:\n\n    ${command}`
    : 'Install Chrome, Edge or Chromium, or set CHROMIUM_PATH to the path of one.';
  return `No Chromium launches on this machine, so the browser tests cannot run.\n${remedy}`;
}
