// Opens the instrumented engine in Node, as src/tools/code/open-engine.ts does in a browser.

import { Worker as Thread } from 'node:worker_threads';
import { prebuilt } from '../../src/build/prebuild.mjs';
import { connect } from '../../src/tools/code/connect.ts';
import type { CodeEngine } from '../../src/tools/code/protocol.ts';

/** Gives a thread the globals of a web worker. */
const PRELUDE = `const { parentPort, workerData } = require('node:worker_threads');
  globalThis.self = globalThis;
  self.postMessage = (message) => parentPort.postMessage(message);
  new Function(workerData)();
  parentPort.on('message', (data) => self.onmessage({ data }));`;

let files: Map<string, Uint8Array> | undefined;

/** The caller must close the engine. The first call builds it, unless the build is cached. */
export function openEngine(
  id: string,
  editedText?: string,
  silenceMsMax = 120_000,
): Promise<CodeEngine> {
  return connect({ read, start, silenceMsMax }, id, editedText);
}

async function read(name: string): Promise<string> {
  files ??= new Map(prebuilt('code'));
  const contents = files.get(`./${name}`);
  if (!contents) throw new Error(`the instrumented engine has no file ${name}`);
  return new TextDecoder().decode(contents);
}

function start(script: string): Worker {
  const thread = new Thread(PRELUDE, { eval: true, workerData: script });
  const worker = {
    postMessage: (message: unknown) => thread.postMessage(message),
    terminate: () => void thread.terminate(),
  } as Worker;
  thread.on('message', (data) => worker.onmessage?.(new MessageEvent('message', { data })));
  thread.on('error', (error) =>
    worker.onerror?.(new ErrorEvent('error', { message: String(error) })),
  );
  return worker;
}
