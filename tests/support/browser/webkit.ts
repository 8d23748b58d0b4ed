// Drives WebKitGTK, which uses Safari's engine, over WebDriver. It needs three programs from Linux
// packages and no npm dependency. Each session has its own browser on a virtual display.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Readable } from 'node:stream';
import { findWebKit } from '../../../scripts/programs.mjs';

const found = findWebKit();
export const hasWebKit = found !== undefined;

export const noWebKit = 'WebKitGTK is not installed; on Debian, install webkit2gtk-driver and xvfb';

/** WebDriver's name for an element in JSON. */
const ELEMENT = 'element-6066-11e4-a52e-4f735466cecf';
const SCRIPT_MS_MAX = 100_000;

export class WebKit {
  readonly #programs: readonly ChildProcess[];
  readonly #session: string;

  private constructor(programs: readonly ChildProcess[], session: string) {
    this.#programs = programs;
    this.#session = session;
  }

  static async launch(): Promise<WebKit> {
    if (!found) throw new Error(noWebKit);
    const size = ['-screen', '0', '1500x1100x24', '-nolisten', 'tcp', '-displayfd', '3'];
    const xvfb = spawn(found.display, size, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
    const [display] = await once(xvfb.stdio[3] as Readable, 'data');
    const port = await freePort();
    const env = { ...process.env, DISPLAY: `:${String(display).trim()}`, GDK_BACKEND: 'x11' };
    const driver = spawn(found.driver, [`--port=${port}`], { env, stdio: 'ignore' });
    const programs = [driver, xvfb];
    const options = { binary: found.browser, args: ['--automation'] };
    const asked = { capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': options } } };
    try {
      const root = `http://127.0.0.1:${port}/session`;
      const { sessionId } = (await withRetries(() => post(root, asked))) as { sessionId: string };
      await post(`${root}/${sessionId}/timeouts`, { script: SCRIPT_MS_MAX });
      return new WebKit(programs, `${root}/${sessionId}`);
    } catch (error) {
      for (const program of programs) program.kill();
      throw error;
    }
  }

  async goto(url: string): Promise<void> {
    await post(`${this.#session}/url`, { url });
    // The driver may respond before DOMContentLoaded, when the islands do not yet listen for input.
    await this.evaluate(async () => {
      if (document.readyState !== 'complete')
        await new Promise((resolve) => addEventListener('load', resolve));
    });
  }

  async back(): Promise<void> {
    await post(`${this.#session}/back`, {});
  }

  async resize(width: number, height: number): Promise<void> {
    await post(`${this.#session}/window/rect`, { width, height });
  }

  /** Runs a function in the page. The function cannot use variables from outside it. */
  async evaluate<T, A extends readonly unknown[]>(
    run: (...given: A) => T | Promise<T>,
    ...given: A
  ): Promise<T> {
    const script = `const [done, ...given] = [...arguments].reverse();
      Promise.resolve((${run})(...given.reverse())).then(
        (value) => done({ value }), (error) => done({ error: String(error) }));`;
    const answer = await post(`${this.#session}/execute/async`, { script, args: given });
    const { value, error } = answer as { value: T; error?: string };
    if (error !== undefined) throw new Error(error);
    return value;
  }

  /** Presses as a person does: the page may then use the clipboard. */
  async click(selector: string): Promise<void> {
    const asked = { using: 'css selector', value: selector };
    const element = (await post(`${this.#session}/element`, asked)) as Record<string, string>;
    await post(`${this.#session}/element/${element[ELEMENT]}/click`, {});
  }

  async close(): Promise<void> {
    await fetch(this.#session, { method: 'DELETE' }).catch(() => undefined);
    for (const program of this.#programs) program.kill();
  }
}

async function post(url: string, body: object): Promise<unknown> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: unknown };
  if (!response.ok) throw new Error(`WebDriver: ${JSON.stringify(value)}`);
  return value;
}

/** Retries until the driver listens. `fetch` reports a refused connection as a TypeError. */
async function withRetries<T>(work: () => Promise<T>): Promise<T> {
  for (let tries = 0; ; tries++) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof TypeError) || tries > 100) throw error;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  server.close();
  return port;
}
