// Measures FerrisDB's bundle size, minified and gzipped.
//
// Bundlers drop unused exports, so each entry point is measured separately. The target applies to
// the engine itself: the synchronous store over OPFS with its codec, as used in your own worker.
// `open` adds the promise API and the in-page engine for pages that cannot start a worker. Its
// worker is a second file that also contains the engine. All of index.ts adds the tools that this
// site uses: file inspection, simulated disks and the console.

import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { build, type Plugin } from 'vite';

export interface BundleResult {
  readonly name: string;
  /** The names that are imported from engine/index.ts. */
  readonly imports: string;
  readonly bytes: number;
  readonly gzippedBytes: number;
}

/** The size target applies to the first entry. */
const ENTRIES = [
  {
    name: 'the engine: the store over OPFS, with its codec',
    imports: '{ Store, Batch, opfsFiles, useDeflate }',
  },
  { name: 'the same without the codec', imports: '{ Store, Batch, opfsFiles }' },
  { name: 'the promised interface', imports: '{ open, opfsFiles }' },
  { name: 'all that there is', imports: '*' },
];

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const INDEX = `${ROOT}engine/index.ts`;
const ENTRY = 'virtual:entry';

export async function measureBundles(): Promise<BundleResult[]> {
  const results: BundleResult[] = [];
  let worker: BundleResult | undefined;
  for (const { name, imports } of ENTRIES) {
    for (const { isWorker, code } of await bundle(imports)) {
      const bytes = Buffer.from(code);
      const gzippedBytes = gzipSync(bytes, { level: 9 }).length;
      const sizes = { bytes: bytes.length, gzippedBytes };
      if (isWorker) worker = { name: 'the worker that `open` starts', imports: '', ...sizes };
      else results.push({ name, imports, ...sizes });
    }
  }
  return worker ? [...results, worker] : results;
}

async function bundle(imports: string): Promise<{ isWorker: boolean; code: string }[]> {
  const built = await build({
    configFile: false,
    root: ROOT,
    publicDir: false,
    logLevel: 'error',
    worker: { format: 'es' },
    plugins: [entryOf(imports)],
    build: {
      write: false,
      minify: true,
      target: 'es2022',
      rolldownOptions: {
        input: ENTRY,
        preserveEntrySignatures: 'strict',
        output: { format: 'es' },
        // Engine modules have no side effects, so bundlers may drop unused ones.
        treeshake: { moduleSideEffects: [{ test: /[\\/]engine[\\/]/, sideEffects: false }] },
      },
    },
  });
  const { output } = (Array.isArray(built) ? built[0] : built) as unknown as {
    output: { fileName: string; type: string; code?: string; source?: string }[];
  };
  return output
    .filter(({ fileName }) => fileName.endsWith('.js'))
    .map(({ type, code, source }) => ({
      isWorker: type === 'asset',
      code: String(code ?? source),
    }));
}

function entryOf(imports: string): Plugin {
  return {
    name: 'entry',
    resolveId: (id) => (id === ENTRY ? id : null),
    load: (id) => (id === ENTRY ? `export ${imports} from ${JSON.stringify(INDEX)};` : null),
  };
}
