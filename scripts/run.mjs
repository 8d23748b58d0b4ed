// node scripts/run.mjs SCRIPT [ARGUMENT ...]
//
// The launcher of the npm scripts. Installs missing packages, then runs SCRIPT.

import { fail, ROOT, runNode } from './processes.mjs';
import { ensureToolchain } from './toolchain.mjs';

// Vite takes these characters for the end of a path in a URL, and then fails or never responds.
const [delimiter] = /[#?]/.exec(ROOT) ?? [];
if (delimiter && /\b(check|site|test|vitest|record)\.(mjs|ts)$/.test(process.argv[2]))
  fail(`Vite cannot run in ${ROOT}, because the path contains "${delimiter}". Move the project.`);

await ensureToolchain();
await runNode(process.argv.slice(2));
