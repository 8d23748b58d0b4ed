// The page's side of a `CodeEngine`. It downloads a scenario's chunks (src/build/build-code.mjs), joins
// them into one script, and calls the session (session.ts) that the script starts in a worker.

import { WorkerClient, WorkerError } from '../../kit/page/worker-client.ts';
import type { SymbolName } from '../../kit/play/breakpoint.ts';
import {
  type CodeEngine,
  type Editable,
  type EditError,
  EditRejected,
  type FunctionSource,
} from './protocol.ts';
import type { Progress, SessionCalls, Setup } from './session.ts';

/** An edited engine that is silent for this long is stopped. */
const SILENCE_MS_MAX = 10_000;
const STOPPED: EditError = {
  kind: 'endless loop',
  message: `The engine did not finish a run in ${SILENCE_MS_MAX / 1_000} seconds, so it was stopped. The edit may keep one of its callers in a loop.`,
};

/** The contents of `ID.json`. Each list of chunks starts with its entry point. */
export interface ScenarioIndex extends Pick<CodeEngine, 'breakpoints' | 'opening'> {
  readonly session: readonly string[];
  readonly compiler: readonly string[];
  readonly scenario: readonly string[];
  readonly trial?: readonly string[];
  readonly editable?: Editable;
  /** The name of the `SourceFile` of each instrumented path. */
  readonly sources: Readonly<Record<string, string>>;
}

export interface SourceFile {
  readonly text: string;
  /** The first and last line of each declaration. */
  readonly symbols: Readonly<Record<string, readonly [number, number]>>;
}

/** The operations that differ between a browser and Node. */
export interface Host {
  /** Returns a file of the build. */
  read(name: string): Promise<string>;
  /** Starts a worker that evaluates the script. */
  start(script: string): Worker;
  readonly silenceMsMax?: number;
}

/**
 * Returns a script that defines `load`, which evaluates a chunk once and returns its exports. They
 * are copied, because the engine's inner loops would otherwise call a getter for each import.
 */
export function loaderOf(chunks: Iterable<readonly [name: string, code: string]>): string {
  const factories = Array.from(
    chunks,
    ([name, code]) => `${JSON.stringify(name)}(exports, require) {${code}\n}`,
  );
  return `'use strict';
    const chunks = {${factories}}, loaded = {};
    function load(path) {
      const name = path.replace('./', ''), exports = {};
      if (!loaded[name]) chunks[name](exports, load);
      return loaded[name] ??= {...exports};
    }`;
}

export async function connect(host: Host, id: string, editedText?: string): Promise<CodeEngine> {
  const index: ScenarioIndex = JSON.parse(await host.read(`${id}.json`));
  const { editable, breakpoints, opening } = index;
  if (editedText !== undefined && !editable) throw new Error(`scenario ${id} has no trial`);
  const edited = editable && editedText !== undefined && { ...editable, text: editedText };
  const fileOf = async (path: string): Promise<SourceFile> => {
    const name = index.sources[path];
    if (!name) throw new Error(`${path} is not instrumented`);
    return JSON.parse(await host.read(name));
  };

  const modules = [index.scenario, ...(index.trial ? [index.trial] : [])];
  const names = new Set([index.session, edited ? index.compiler : [], ...modules].flat());
  const [file, ...chunks] = await Promise.all([
    edited && fileOf(edited.path),
    ...Array.from(names, async (name) => [name, await host.read(name)] as const),
  ]);
  const compiler = index.compiler[0] as string;
  const setup: Setup = {
    id,
    modules: modules.map(([entry]) => entry as string),
    ...(edited &&
      file && { edit: { compiler, file: file.text, original: editable, text: edited.text } }),
  };
  const script = `${loaderOf(chunks)} load('${index.session[0]}').serve(${JSON.stringify(setup)}, load);`;
  const sandbox = new Sandbox(
    () => host.start(script),
    edited ? (host.silenceMsMax ?? SILENCE_MS_MAX) : undefined,
  );

  try {
    const fault = await sandbox.call('open', undefined, () => STOPPED);
    if (fault) throw new EditRejected(fault);
  } catch (error) {
    sandbox.close();
    throw error;
  }
  return {
    editable,
    breakpoints,
    opening,
    async sourceOf({ path, symbol }: SymbolName): Promise<FunctionSource> {
      if (edited && edited.path === path && edited.symbol === symbol)
        return { path, symbol, text: edited.text, firstLine: edited.firstLine };
      const { text, symbols } = await fileOf(path);
      const [firstLine, lastLine] = symbols[symbol] ?? [];
      if (!firstLine) throw new Error(`${path} does not declare ${symbol}`);
      const lines = text.split('\n').slice(firstLine - 1, lastLine);
      return { path, symbol, text: lines.join('\n'), firstLine };
    },
    ...callsOf(sandbox),
  };
}

/** Each call says what it returns if the watchdog stops it. */
function callsOf(sandbox: Sandbox): Pick<CodeEngine, 'run' | 'replay' | 'search' | 'close'> {
  return {
    run: (history) =>
      sandbox.call('run', unproxied(history), () => ({
        run: { history, entries: [], spans: [], hash: '' },
        error: STOPPED,
      })),
    replay: (history, requests) =>
      sandbox.call('replay', { history: unproxied(history), requests }, () => ({
        hash: '',
        calls: [],
      })),
    search(history, onprogress, runsMax) {
      let runs = 0;
      return sandbox.call(
        'search',
        { history: unproxied(history), runsMax },
        () => ({ kind: 'error', runs, error: STOPPED }),
        (count) => {
          runs = count;
          onprogress(count);
        },
      );
    },
    close: () => sandbox.close(),
  };
}

/** A page's reactive proxies cannot be posted. */
function unproxied<T>(data: T): T {
  return JSON.parse(JSON.stringify(data));
}

type Result<Name extends keyof SessionCalls> = ReturnType<SessionCalls[Name]>;

/** Makes one call at a time, so that the watchdog knows which call to blame. */
class Sandbox {
  readonly #worker: WorkerClient<SessionCalls, Progress>;
  readonly #silenceMsMax: number | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #onprogress: ((runs: number) => void) | undefined;
  #watchdog: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  constructor(start: () => Worker, silenceMsMax: number | undefined) {
    this.#silenceMsMax = silenceMsMax;
    this.#worker = new WorkerClient(start, (runs) => {
      this.#restartWatchdog();
      if (typeof runs === 'number') this.#onprogress?.(runs);
    });
  }

  /** @param ifStopped returns the result of a call that the watchdog stops */
  call<Name extends keyof SessionCalls>(
    name: Name,
    request: Parameters<SessionCalls[Name]>[0],
    ifStopped: () => Result<Name>,
    onprogress?: (runs: number) => void,
  ): Promise<Result<Name>> {
    const result = this.#queue.then(async () => {
      try {
        if (this.#isClosed) throw new Error('closed');
        this.#onprogress = onprogress;
        this.#restartWatchdog();
        return await this.#worker.call(name, request);
      } catch (error) {
        if (this.#isClosed) throw new DOMException('The engine was closed.', 'AbortError');
        if (error instanceof WorkerError && error.kind === 'stopped') return ifStopped();
        throw error;
      } finally {
        clearTimeout(this.#watchdog);
      }
    });
    this.#queue = result.catch(() => {});
    return result as Promise<Result<Name>>;
  }

  close(): void {
    this.#isClosed = true;
    this.#worker.stop();
  }

  #restartWatchdog(): void {
    clearTimeout(this.#watchdog);
    if (this.#silenceMsMax !== undefined)
      this.#watchdog = setTimeout(() => this.#worker.stop(), this.#silenceMsMax);
  }
}
