// Declares the commands that administer a cluster, and implements those that change it.

import { Argument, type Command, InvalidArgumentError } from 'commander';
import type { ClusterDatabase, CommitPath } from '../engine/api/cluster/cluster-database.ts';
import { Advice } from './advice.ts';
import type { Session } from './session.ts';
import { showStatus } from './status.ts';
import { commitPathOf } from './status-fields.ts';
import { formatTable } from './table.ts';
import { report, warn, write } from './terminal.ts';

interface ReportOptions {
  readonly json?: boolean;
}

/** Frames carry node IDs in 16 bits. */
const NODE_ID_MAX = 65_535;

const COMMIT_PATHS: Record<CommitPath, string> = {
  direct: 'the leader handles every commit (the default)',
  followers: 'followers send the log to the storage servers',
  proxies: 'commit proxies also batch commits and read versions',
  'log-servers': 'log servers also hold the values; for six or more servers',
};

const COMMIT_PATH_HELP = `
Each path takes one more job from the leader, and adds latency:
${formatTable(Object.entries(COMMIT_PATHS).map(([path, effect]) => [`  ${path}`, effect]))}
To leave direct for the first time, every server must be running.`;

export function addClusterCommands(program: Command, session: Session): void {
  const reporting = (name: string, description: string) =>
    program.command(name).description(description).option('--json', 'report as JSON');
  reporting('status', "show a cluster's members, health and fault tolerance").action((options) =>
    showStatus(session, options),
  );
  reporting('drain', 'move all replicas off a storage server')
    .argument('<node>', 'node ID of the storage server, as listed by status', nodeId)
    .option('--undo', 'let the server accept replicas again')
    .action((node, options) => drain(session, node, options));
  reporting('remove', 'remove a drained and stopped storage server from a cluster')
    .argument('<node>', 'node ID of the storage server, as listed by status', nodeId)
    .action((node, options) => removeServer(session, node, options));
  reporting('coordinate', "set a cluster's voting coordinators")
    .argument('<nodes>', 'node IDs of all voters, such as 2,3,24', nodeIds)
    .action((nodes, options) => coordinate(session, nodes, options));
  reporting('commit-path', "show or set the route of a cluster's commits")
    .addArgument(new Argument('[path]', 'the new commit path').choices(Object.keys(COMMIT_PATHS)))
    .addHelpText('after', COMMIT_PATH_HELP)
    .action((path, options) =>
      path === undefined ? showCommitPath(session, options) : setCommitPath(session, path, options),
    );
}

async function drain(
  session: Session,
  node: number,
  options: ReportOptions & { readonly undo?: boolean },
): Promise<void> {
  const isDraining = !options.undo;
  const check = (advice: Advice) => (isDraining ? advice.beforeDrain(node) : []);
  await change(session, options, check, (cluster) => cluster.drain(node, isDraining));
  const sentence = isDraining
    ? `draining storage server ${node}; status shows how many replicas remain`
    : `storage server ${node} accepts replicas again`;
  await report(options, { server: node, isDraining }, sentence);
}

async function removeServer(session: Session, node: number, options: ReportOptions): Promise<void> {
  const check = (advice: Advice) => advice.beforeRemove(node);
  await change(session, options, check, (cluster) => cluster.removeServer(node));
  await report(options, { server: node, isRemoved: true }, `removed storage server ${node}`);
}

async function coordinate(
  session: Session,
  nodes: readonly number[],
  options: ReportOptions,
): Promise<void> {
  const check = (advice: Advice) => advice.beforeCoordinate(nodes);
  await change(session, options, check, (cluster) => cluster.coordinate(nodes));
  const sentence = `the voting coordinators are now ${nodes.join(', ')}`;
  await report(options, { coordinators: nodes }, sentence);
}

async function showCommitPath(session: Session, options: ReportOptions): Promise<void> {
  const commitPath = commitPathOf(await (await session.cluster()).status({ failFast: true }));
  await write(`${options.json ? JSON.stringify({ commitPath }) : commitPath}\n`);
}

async function setCommitPath(
  session: Session,
  commitPath: CommitPath,
  options: ReportOptions,
): Promise<void> {
  const check = (advice: Advice) => advice.beforeCommitPath(commitPath);
  await change(session, options, check, (cluster) => cluster.setCommitPath(commitPath));
  await report(options, { commitPath }, `the commit path is now ${commitPath}`);
}

/**
 * Prints the warnings for a change, and then makes it. With `--json`, the warnings wait for the
 * change to succeed, because the error object of a failed command must be all of standard error.
 */
async function change(
  session: Session,
  options: ReportOptions,
  check: (advice: Advice) => string[],
  apply: (cluster: ClusterDatabase) => Promise<void>,
): Promise<void> {
  const cluster = await session.cluster();
  const warnings = check(new Advice(await cluster.status(), session.secretFile));
  if (!options.json) warnings.forEach(warn);
  await apply(cluster);
  if (options.json) warnings.forEach(warn);
}

function nodeId(text: string): number {
  const node = /^\s*\d+\s*$/.test(text) ? Number(text) : 0;
  if (node >= 1 && node <= NODE_ID_MAX) return node;
  throw new InvalidArgumentError(`A node ID is an integer from 1 to ${NODE_ID_MAX}.`);
}

function nodeIds(text: string): number[] {
  const nodes = text.split(',').map(nodeId);
  // A repeated ID is probably a typo, and would leave fewer voters than intended.
  if (new Set(nodes).size < nodes.length)
    throw new InvalidArgumentError('Each node ID must appear only once.');
  return nodes;
}
