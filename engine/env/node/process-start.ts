// The start time of a process on macOS and Windows, which have no /proc.
//
// Both systems record the wall-clock time at process creation and never adjust it. The BSDs derive
// it from the boot time, which moves when the clock is set, so it cannot identify a process there.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

const TIMEOUT_MS = 5_000;

/**
 * Returns when a process started, in milliseconds since the epoch, or undefined if the system does
 * not report it. The result may be rounded down to a second. Each call runs a child process.
 */
export function processStartMs(pid: number): number | undefined {
  try {
    return Date.parse(queryStartTime(pid) ?? '') || undefined;
  } catch {
    return undefined; // the process has exited, access was denied, or the tool is missing
  }
}

function queryStartTime(pid: number): string | undefined {
  if (process.platform === 'darwin')
    return `${run('/bin/ps', ['-o', 'lstart=', '-p', `${pid}`], { LC_ALL: 'C', TZ: 'UTC' })} UTC`;
  if (process.platform !== 'win32') return undefined;
  const windows = process.env['SystemRoot'] ?? 'C:\\Windows';
  const powershell = join(windows, 'System32/WindowsPowerShell/v1.0/powershell.exe');
  const script = `(Get-Process -Id ${pid}).StartTime.ToUniversalTime().ToString('o')`;
  return run(powershell, ['-NoProfile', '-NonInteractive', '-Command', script], process.env);
}

function run(program: string, args: string[], env: NodeJS.ProcessEnv): string {
  return execFileSync(program, args, {
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: TIMEOUT_MS,
    windowsHide: true,
  }).trim();
}
