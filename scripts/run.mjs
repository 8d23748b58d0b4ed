// node scripts/run.mjs SCRIPT [ARGUMENT ...]
//
// The launcher of the npm scripts. Installs missing packages, then runs SCRIPT on the pinned Node.

import { runNode } from './processes.mjs';
import { ensureToolchain } from './toolchain.mjs';

await runNode(process.argv.slice(2), await ensureToolchain());
