// The page's reactive state for the tabs lab: whether this tab is a server, the worker's latest
// report, and the reader's commands.

import { WorkerClient } from '../../kit/page/worker-client.ts';
import { deleteFiles, isDeletionInterrupted } from './delete-files.ts';
import type { Failure, Report } from './protocol.ts';
import { isServer, SERVERS, type Slot, takeSlot } from './slots.ts';
import type { Calls } from './worker.ts';

/** The tab's lifecycle. `waits` means that all slots are taken. */
export type Phase = 'out' | 'starts' | 'waits' | 'serves' | 'deletes';

/** A page with this fragment starts automatically, when another tab opens it or it is reloaded. */
export const SERVING = '#f=tabs.serve';
/** A standby takes over a server slot that has been free this long. A reload is faster. */
const TAKE_OVER_MS = 1_000;

class Tab {
  phase: Phase = $state('out');
  slot = $state(0);
  report: Report | undefined = $state.raw();
  /** The latest status message. */
  status = $state('');
  failed = $state(false);
  /** Incremented on every start and stop, to invalidate asynchronous work from before it. */
  #runs = 0;
  #lock: Slot | undefined;
  readonly #worker = new WorkerClient<Calls, Report>(
    () =>
      new Worker(new URL('./worker.ts', import.meta.url), {
        type: 'module',
        name: `tab ${this.slot}`,
      }),
    (report) => this.#onReport(report),
  );
  #channel: BroadcastChannel | undefined;
  /** The time since which a server slot has been free. */
  #freeSinceMs: number | undefined;

  /** Starts this tab's servers, unless they are already running. Resolves when they stop. */
  async start(): Promise<void> {
    if (this.phase !== 'out') return;
    const missing = missingHere();
    if (missing !== undefined) return this.#setStatus(missing, true);
    const run = ++this.#runs;
    this.#setStatus('');
    this.phase = 'starts';
    history.replaceState(history.state, '', SERVING);
    this.#channel = new BroadcastChannel('ferrisdb:tabs:orders');
    this.#channel.onmessage = () => this.#end('Another tab has deleted all files.');
    try {
      if (isDeletionInterrupted()) await deleteFiles(() => {});
      const lock = await takeSlot(() => (this.phase = 'waits'));
      if (run !== this.#runs) return lock.release();
      const failure = await this.#serve(lock);
      if (run === this.#runs) this.#end(sentenceOf(failure), true);
    } catch (error) {
      if (run === this.#runs) this.#end(refusalOf(error as Error), true);
    }
  }

  setSeen(isSeen: boolean): void {
    this.#notify('setSeen', isSeen);
  }

  setMoving(isMoving: boolean): void {
    this.#notify('setMoving', isMoving);
  }

  async deleteFiles(): Promise<void> {
    if (this.phase === 'deletes') return;
    const others = this.#channel;
    this.#channel = undefined;
    this.stop();
    this.phase = 'deletes';
    try {
      await deleteFiles(() => others?.postMessage('stop'));
      this.#end('All files have been deleted.');
    } catch (error) {
      this.#end(refusalOf(error as Error), true);
    } finally {
      others?.close();
    }
  }

  #serve(lock: Slot): Promise<Failure> {
    this.#lock = lock;
    this.slot = lock.number;
    this.phase = 'starts';
    this.#freeSinceMs = undefined;
    return this.#worker.call('serve', { slot: lock.number, isSeen: !document.hidden });
  }

  /** A failure of the worker also rejects `serve`, which reports it. */
  #notify(name: 'setSeen' | 'setMoving', value: boolean): void {
    if (this.#lock) this.#worker.call(name, value).catch(() => {});
  }

  #onReport(report: Report): void {
    this.report = report;
    this.phase = 'serves';
    const isNeeded = !isServer(this.slot) && !SERVERS.every((slot) => report.taken.includes(slot));
    if (!isNeeded) this.#freeSinceMs = undefined;
    else if (performance.now() - (this.#freeSinceMs ??= performance.now()) > TAKE_OVER_MS) {
      this.stop();
      void this.start();
    }
  }

  /** Stops the servers. An unloaded page must call this, because the browser may cache it. */
  stop(): void {
    this.#runs++;
    this.#worker.stop();
    this.#channel?.close();
    this.#channel = undefined;
    this.#lock?.release();
    this.#lock = undefined;
    this.phase = 'out';
  }

  /** Stops the servers and shows the reason. */
  #end(status: string, failed = false): void {
    this.stop();
    this.report = undefined;
    this.slot = 0;
    history.replaceState(history.state, '', location.pathname + location.search);
    this.#setStatus(status, failed);
  }

  #setStatus(status: string, failed = false): void {
    this.status = status;
    this.failed = failed;
  }
}

export const tab = new Tab();

const BLOCKED =
  'The browser is blocking storage for this site. Allow site data in its settings, and then reload the page.';

/** Describes a required feature that this browser or origin lacks. */
function missingHere(): string | undefined {
  if (!globalThis.localStorage) return BLOCKED; // see src/site/overrides/Head.astro
  if (!globalThis.isSecureContext)
    return 'Browsers provide file storage only to secure pages. Open this page over HTTPS or from localhost.';
  const { locks, storage } = navigator as Partial<Navigator>;
  if (locks && storage?.getDirectory && globalThis.BroadcastChannel) return undefined;
  return 'This browser lacks features that the servers need. Open the page in a newer browser.';
}

/** Explains the failure of one of the page's own browser API calls. */
function refusalOf({ name, message }: Error): string {
  return name === 'SecurityError' ? BLOCKED : message;
}

const SENTENCES: Partial<Record<string, string>> = {
  FERRIS_UNSUPPORTED:
    'This window can’t store files, probably because it is private. Open the page in a regular window.',
  FERRIS_LOCKED:
    'Another tab is still using this slot’s files. Close any unresponsive tabs and try again.',
  FERRIS_NO_SPACE: 'The disk or this site’s storage quota is full. Free some space and try again.',
};

function sentenceOf({ code, message }: Failure): string {
  return SENTENCES[code ?? ''] ?? `The server has stopped: ${message}`;
}
