// node scripts/run.mjs SCRIPT [ARGUMENT ...]
//
// The launcher of the npm scripts. Installs missing packages, then runs SCRIPT on the pinned Node.

import { ensureToolchain, runNode } from './toolchain.mjs';

await runNode(process.argv.slice(2), ensureToolchain());
