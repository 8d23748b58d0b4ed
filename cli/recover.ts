// `ferrisdb recover DIR... --output FILE` builds a backup from the stopped servers of a cluster that
// has permanently lost its majority. engine/distributed/recovery/ does the work.

import { Command } from 'commander';
import { FerrisError } from '../engine/base/errors.ts';
import { Recovery } from '../engine/distributed/recovery/recover.ts';
import { checkOutput, isStandardOutput, writeOutput } from './output.ts';
import { formatRecovery, isComplete, recoveryJson } from './recover-report.ts';
import { isInside, withSurvivors } from './recover-sources.ts';
import type { Answer } from './session.ts';
import { write } from './terminal.ts';
import { withProgress } from './with-progress.ts';

const DESCRIPTION = `Builds a backup from the surviving directories of a cluster that has permanently lost the majority of its coordinators, and reports what may be missing. The servers must be stopped. Their directories are not modified.`;

const EXAMPLES = `
Example:
  ferrisdb recover a d --output rescued.backup
  ferrisdb --cluster 4601 restore rescued.backup    load it into a new cluster

Exit codes: 0 every range was recovered, 1 the backup was written but surviving
data is known to be incomplete, 2 error.`;

interface Options {
  readonly output: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

export function recoverCommand(answer: Answer): Command {
  return new Command('ferrisdb recover')
    .argument('<dir...>', 'the directory of every surviving server, including the log servers')
    .description(DESCRIPTION)
    .requiredOption('--output <file>', 'the backup file to write')
    .option('--force', 'replace the file')
    .option('--json', 'report as JSON')
    .addHelpText('after', EXAMPLES)
    .configureOutput({ outputError: () => {} }) // call.ts prints errors
    .exitOverride()
    .action(async (directories, options) => answer(await recover(directories, options)));
}

/** Resolves with whether the recovery is complete. */
async function recover(directories: readonly string[], options: Options): Promise<boolean> {
  const { output, force } = options;
  if (isStandardOutput(output)) {
    const message = 'recover prints its report on standard output; pass a file name to --output';
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
  }
  checkOutput(output, force);
  return withSurvivors(directories, async (survivors) => {
    const owner = directories.find((directory) => isInside(output, directory));
    if (owner !== undefined) {
      const message = `${output} is inside ${owner}, which must not be modified; write the backup elsewhere`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
    const recovery = new Recovery(survivors);
    const chunks = withProgress(recovery.backup({ nowMs: Date.now }), 'recover');
    const bytes = await writeOutput(output, chunks, force);
    const result = { ...recovery.report, entries: recovery.entries, bytes };
    await write(options.json ? recoveryJson(result) : formatRecovery(result, output));
    return isComplete(result);
  });
}
