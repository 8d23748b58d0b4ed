// `ferrisdb serve DIR` runs one server of a cluster until it receives SIGINT or SIGTERM.

import { readFileSync } from 'node:fs';
import { Command, InvalidArgumentError, Option } from 'commander';
import { FerrisError } from '../engine/base/errors.ts';
import { serve } from '../engine/drivers/tcp/serve.ts';
import { printable, tell } from './terminal.ts';

const EXAMPLES = `
An address is HOST:PORT, or a port on 127.0.0.1.

Create a three-server cluster (or run "ferrisdb cluster DIR"):
  ferrisdb serve a --listen 4501 --cluster 4501,4502,4503
  ferrisdb serve b --listen 4502 --cluster 4501,4502,4503
  ferrisdb serve c --listen 4503 --cluster 4501,4502,4503

Add a server:
  ferrisdb serve d --listen 4504 --cluster 4501

Restart a server, and repeat --secret if it has one:
  ferrisdb serve a`;

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;
const SIGNAL_GRACE_MS = 1_000;
const MIB = 1 << 20;
/** One tebibyte. A larger value is almost certainly a size in bytes. */
const CACHE_MIB_MAX = 1 << 20;

interface Options {
  readonly listen?: string;
  readonly advertise?: string;
  readonly cluster?: string;
  readonly coordinator?: boolean;
  readonly joinTimeout?: number;
  readonly secret?: string;
  readonly removeSecret?: boolean;
  readonly http?: string;
  readonly cacheSize?: number;
  readonly electionTimeout?: number;
  /** Set by `ferrisdb cluster`: shut down when standard input closes. */
  readonly supervised?: boolean;
}

export function serveCommand(): Command {
  return new Command('ferrisdb serve')
    .argument('<dir>', 'data directory, created if it does not exist')
    .description('Runs one server of a FerrisDB cluster. Press Ctrl+C to stop it.')
    .option('--listen <address>', 'address to listen on; default: the previous address, or 4500')
    .option('--advertise <address>', 'address that servers and clients dial; default: --listen')
    .option(
      '--cluster <addresses>',
      'on the first start: all initial coordinators, or any server of the cluster to join',
    )
    .option('--coordinator', 'let this joining server become a coordinator')
    .option(
      '--join-timeout <ms>',
      'time to wait for a member of the cluster to respond; default: no limit',
      integerIn(0),
    )
    .option('--secret <file>', 'file containing the secret shared by all servers and clients')
    .option('--remove-secret', 'let a server that had a secret start without one')
    .option('--http <address>', 'serve /health and /metrics, without authentication')
    .option('--cache-size <MiB>', 'size of the block cache', integerIn(1, CACHE_MIB_MAX))
    .option(
      '--election-timeout <ms>',
      'time without a heartbeat before an election; default: 1000',
      integerIn(10),
    )
    .addOption(new Option('--supervised').hideHelp())
    .addHelpText('after', EXAMPLES)
    .configureOutput({ outputError: () => {} }) // call.ts prints errors
    .exitOverride()
    .action(run);
}

async function run(directory: string, options: Options): Promise<void> {
  // A closed pipe or a full log disk must not crash the server.
  process.stderr.on('error', () => {});
  // Startup is crash-safe, so there is no need to wait for it.
  let stop: () => unknown = () => process.exit();
  if (options.supervised)
    process.stdin
      .once('close', () => stop())
      .resume()
      .unref();
  // During startup, a signal kills the process, even in a slow name lookup. The first process of a
  // container, however, ignores any signal that it has no handler for.
  if (process.pid === 1) for (const signal of SIGNALS) process.once(signal, () => stop());
  const server = await serve({
    directory,
    listen: options.listen,
    advertise: options.advertise,
    cluster: options.cluster?.split(','),
    coordinates: options.coordinator,
    joinTimeoutMs: options.joinTimeout ?? Number.POSITIVE_INFINITY,
    secret: secretIn(options.secret),
    removeSecret: options.removeSecret,
    http: options.http,
    cacheBytes: options.cacheSize && options.cacheSize * MIB,
    electionTimeoutMs: options.electionTimeout,
    log,
  });
  stop = () => server.stop();
  for (const signal of SIGNALS)
    process.on(signal, () => {
      stop();
      // A later signal kills the process. npx forwards signals, so one Ctrl+C can arrive twice.
      setTimeout(() => process.removeAllListeners(signal), SIGNAL_GRACE_MS).unref();
    });
  log(`server ${directory} listens at ${server.address} (PID ${process.pid})`);
  const error = await server.ended;
  if (error !== undefined) throw error;
  log('shutdown complete');
}

/** Messages can quote text sent by a peer, so control characters are escaped. */
function log(message: string): void {
  tell(`${new Date().toISOString()} ${printable(message)}`);
}

/** Reads the file given to `--secret`. @throws FERRIS_NOT_FOUND */
export function secretIn(path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const message = `could not read the secret file ${path}: ${(error as Error).message}`;
    throw new FerrisError('FERRIS_NOT_FOUND', message);
  }
}

/** Returns a parser for an integer option. Both bounds are inclusive. */
export function integerIn(min: number, max?: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (Number.isInteger(value) && value >= min && value <= (max ?? value)) return value;
    const bounds = max === undefined ? `of at least ${min}` : `from ${min} to ${max}`;
    throw new InvalidArgumentError(`It must be an integer ${bounds}.`);
  };
}
