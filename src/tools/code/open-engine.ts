// Opens the instrumented engine in a browser (docs/decisions/0057).
//
//     page ──► sandboxed frame ──► worker from a data: URL
//       └──────── message port ────────┘
//
// The frame gives the worker an opaque origin, so that edited code cannot reach the site's storage,
// locks or channels, and its policy denies the worker the network.

import { connect } from './connect.ts';
import type { CodeEngine } from './protocol.ts';

const NOT_LOADED =
  'The engine’s code could not be loaded. It is not part of the offline copy, so check your connection and try again.';

/** Runs the first message as a script, which then talks to the page through the message's port. */
const WORKER = `onmessage = ({ data, ports: [port] }) => {
  self.postMessage = (message) => port.postMessage(message);
  new Function(data)();
  port.onmessage = (event) => self.onmessage(event);
}`;

const FRAME = `<meta http-equiv="Content-Security-Policy"
  content="default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' data:; worker-src data:">
<script>onmessage = ({ data, ports }) => {
  onmessage = null;
  self.worker = new Worker("data:text/javascript,${encodeURIComponent(WORKER)}");
  worker.onerror = () => parent.postMessage('failed', '*');
  worker.postMessage(data, [...ports]);
}</script>`;

/** Each edit opens an engine, which needs the same files again. */
const downloads = new Map<string, Promise<string>>();

/**
 * @param editedText replaces the function that the scenario's trial makes editable
 * @throws (rejects) `EditRejected`, or an `Error` with a message for the reader
 */
export function openEngine(scenarioId: string, editedText?: string): Promise<CodeEngine> {
  return connect({ read, start }, scenarioId, editedText);
}

/** Returns the text of a file in `_code/`. */
export function read(name: string): Promise<string> {
  const text = downloads.get(name) ?? download(name);
  downloads.set(name, text);
  return text;
}

/** Only an index has no hash in its name. */
async function download(name: string): Promise<string> {
  try {
    const cache = name.endsWith('.json') && !name.includes('/') ? 'no-cache' : 'default';
    const response = await fetch(`${import.meta.env.BASE_URL}_code/${name}`, { cache });
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await response.text();
  } catch (cause) {
    downloads.clear(); // a deployment may have replaced the files that the index names
    throw new Error(NOT_LOADED, { cause });
  }
}

/** Returns a port that stands for the worker. Removing the frame terminates the worker. */
function start(script: string): Worker {
  const { port1, port2 } = new MessageChannel();
  const frame = Object.assign(document.createElement('iframe'), { hidden: true, srcdoc: FRAME });
  frame.sandbox.add('allow-scripts');
  frame.onload = () => frame.contentWindow?.postMessage(script, '*', [port2]);
  const onFailure = ({ source }: MessageEvent): void => {
    if (source === frame.contentWindow)
      worker.onerror?.(new ErrorEvent('error', { message: NOT_LOADED }));
  };
  const terminate = (): void => {
    removeEventListener('message', onFailure);
    port1.close();
    frame.remove();
  };
  const worker = Object.assign(port1, { terminate }) as unknown as Worker;
  addEventListener('message', onFailure);
  document.body.append(frame);
  return worker;
}
