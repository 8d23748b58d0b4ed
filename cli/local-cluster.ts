// `ferrisdb cluster DIR` runs three `ferrisdb serve` processes in one terminal.
//
// 1. A server that exits is not restarted, so that the user can watch the cluster tolerate it.
// 2. Each server shuts down when its standard input closes. The operating system closes that pipe
//    however this process exits, so even SIGKILL leaves no orphans.

import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { FerrisError } from '../engine/base/errors.ts';
import { type PlannedServer, planCluster, withMonitoring } from './local-cluster-plan.ts';
import { integerIn } from './serve.ts';
import { formatTable } from './table.ts';
import { shellQuoted, tell, write } from './terminal.ts';

/** scripts/package.mjs rewrites the extension in the compiled package. */
const MAIN = fileURLToPath(new URL('./main.ts', import.meta.url));
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** Without a majority no server becomes ready, so the instructions are printed after this long. */
const READY_TIMEOUT_MS = 10_000;
/** A server that takes longer than this to shut down is killed. */
const SHUTDOWN_TIMEOUT_MS = 10_000;
/** Windows has no signals, so a killed process reports an exit code. A server's errors exit with 2. */
const KILLED_EXIT_CODE = process.platform === 'win32' ? 1 : undefined;

interface Options {
  readonly port?: number;
  readonly http?: number;
}

export function localClusterCommand(): Command {
  return new Command('ferrisdb cluster')
    .argument('<dir>', 'directory for the data of all three servers, created if it does not exist')
    .description(
      'Starts or restarts a three-server cluster on this machine. Press Ctrl+C to stop it.',
    )
    .option(
      '--port <port>',
      'first of three consecutive ports for a new cluster; default: 4501 if available',
      integerIn(1, 65_533),
    )
    .option(
      '--http <port>',
      'first of three consecutive ports on which to serve /health and /metrics',
      integerIn(1, 65_533),
    )
    .configureOutput({ outputError: () => {} }) // call.ts prints errors
    .exitOverride()
    .action(run);
}

async function run(directory: string, { port, http }: Options): Promise<void> {
  const planned = await planCluster(directory, port === undefined ? undefined : [port]);
  const plans = http === undefined ? planned : await withMonitoring(planned, http);
  const addresses = plans.map(({ address }) => address).join();
  const servers = plans.map((plan) => new ServerProcess(plan, addresses));
  let isStopping = false;
  const stop = (): void => {
    isStopping = true;
    for (const server of servers) server.stop();
  };
  for (const signal of SIGNALS) process.on(signal, stop);
  const exits = servers.map(async ({ exited, plan }) => {
    const { outcome, isError } = await exited;
    if (isStopping) return;
    const command = ['ferrisdb serve', shellQuoted(plan.directory), ...httpOption(plan)].join(' ');
    const advice = isError
      ? `See its last [${plan.name}] line above.`
      : `To restart it, run in another terminal: ${command}`;
    tell(`Server ${plan.name} ${outcome}. ${advice}`);
  });

  // The instructions follow the startup messages, which would otherwise scroll them out of view.
  const started = Promise.all(servers.map(({ ready, exited }) => Promise.race([ready, exited])));
  await Promise.race([started, sleep(READY_TIMEOUT_MS, undefined, { ref: false })]);
  const running = servers.filter(({ isRunning }) => isRunning);
  if (!isStopping && running.length > 0) await write(instructions(running, addresses));
  await Promise.all(exits);
  if (!isStopping)
    throw new FerrisError('FERRIS_NO_QUORUM', 'all three servers have exited; see the log above');
  const words = `${shellQuoted(directory)}${http === undefined ? '' : ` --http ${http}`}`;
  tell(`Stopped. To restart the cluster, run: ferrisdb cluster ${words}`);
}

function httpOption({ http }: PlannedServer): string[] {
  return http === undefined ? [] : ['--http', http];
}

function instructions(servers: readonly ServerProcess[], addresses: string): string {
  const rows = servers.map(({ plan, pid }) => [plan.name, `${pid}`, plan.address, plan.directory]);
  const ports = addresses.replaceAll('127.0.0.1:', '');
  const kill = process.platform === 'win32' ? 'taskkill /F /PID' : 'kill -9';
  const http = servers[0]?.plan.http;
  const metrics = http === undefined ? '' : `\nRead metrics:    curl http://${http}/metrics`;
  return `
${formatTable([['SERVER', 'PID', 'ADDRESS', 'DIRECTORY'], ...rows])}
Write a key:     ferrisdb --cluster ${ports} put greeting hello
Check health:    ferrisdb --cluster ${ports} status${metrics}
From a program:  await connect('${ports}')
Crash a server:  ${kill} ${servers[0]?.pid}
Press Ctrl+C to stop the cluster.

`;
}

/** A child process whose log lines are forwarded with the server's name as a prefix. */
class ServerProcess {
  readonly plan: PlannedServer;
  /** Resolves when the server logs that it is ready, which may never happen. */
  readonly ready: Promise<void>;
  /** `outcome` is a phrase such as "exited with code 2". */
  readonly exited: Promise<{ readonly outcome: string; readonly isError: boolean }>;
  readonly #child: ChildProcessWithoutNullStreams;

  constructor(plan: PlannedServer, addresses: string) {
    const bootstrap = plan.isNew ? ['--listen', plan.address, '--cluster', addresses] : [];
    const words = [
      MAIN,
      'serve',
      '--supervised',
      ...bootstrap,
      ...httpOption(plan),
      '--',
      plan.directory,
    ];
    const child = spawn(process.execPath, words);
    this.plan = plan;
    this.#child = child;
    this.ready = new Promise((resolve) => {
      createInterface({ input: child.stderr }).on('line', (line) => {
        tell(`[${plan.name}] ${line}`);
        if (line.endsWith('server is ready')) resolve();
      });
    });
    this.exited = new Promise((resolve) => {
      child.on('error', (error) => resolve({ outcome: `failed: ${error.message}`, isError: true }));
      child.once('close', (code, signal) =>
        resolve({
          outcome: signal === null ? `exited with code ${code}` : `was killed by ${signal}`,
          isError: signal === null && code !== 0 && code !== KILLED_EXIT_CODE,
        }),
      );
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  stop(): void {
    this.#child.stdin.destroy();
    // The user may have paused the server with SIGSTOP.
    if (process.platform !== 'win32') this.#child.kill('SIGCONT');
    setTimeout(() => this.#child.kill('SIGKILL'), SHUTDOWN_TIMEOUT_MS).unref();
  }
}
