// Downloads PGlite from the site and runs it, in memory. The page stops a runaway statement by
// terminating this worker, because PGlite cannot cancel one.

import { progressPoster, serveCalls } from '../../../kit/page/worker-calls.ts';
import { type BINARIES, EXTENSION, GZIPPED } from './download.ts';
import { SETTINGS } from './heap.ts';
import { Session } from './session.ts';

/** Reports the number of bytes that have been downloaded. */
const report = progressPoster<number>();
let receivedBytes = 0;
let session: Session;

async function download(url: string): Promise<Blob> {
  const { ok, status, body } = await fetch(url);
  if (!ok || !body) throw new Error(`the server responded with status ${status}`);
  const counter = new TransformStream({
    transform(chunk, controller) {
      receivedBytes += chunk.length;
      report(receivedBytes);
      controller.enqueue(chunk);
    },
  });
  return new Response(
    body.pipeThrough(counter).pipeThrough(new DecompressionStream('gzip')),
  ).blob();
}

const compile = async (file: Promise<Blob>): Promise<WebAssembly.Module> =>
  WebAssembly.compile(await (await file).arrayBuffer());

/** @param directory the URL of PGlite's files @param statements the SQL to run first */
async function start({
  directory,
  statements,
}: {
  directory: string;
  statements: readonly string[];
}): Promise<void> {
  const file = (name: (typeof BINARIES)[number]): Promise<Blob> =>
    download(directory + name + GZIPPED);
  const [{ PGlite, protocol }, pgliteWasmModule, initdbWasmModule, fsBundle] = await Promise.all([
    import(/* @vite-ignore */ `${directory}index.js`) as Promise<
      typeof import('@electric-sql/pglite')
    >,
    compile(file('pglite.wasm')),
    compile(file('initdb.wasm')),
    file('pglite.data'),
  ]);
  const extensions = { pageinspect: new URL(directory + EXTENSION) };
  const db = await PGlite.create({
    ...SETTINGS,
    pgliteWasmModule,
    initdbWasmModule,
    fsBundle,
    extensions,
  });
  for (const statement of ['CREATE EXTENSION pageinspect', ...statements]) await db.exec(statement);
  session = new Session(db, protocol.serialize);
}

const calls = {
  start,
  run: (text: string) => session.run(text),
  survey: (shownPage: number) => session.survey(shownPage),
  inspect: (page: number) => session.inspect(page),
};
export type Calls = typeof calls;
serveCalls(calls);
