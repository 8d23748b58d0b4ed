// `open({ shared: true })`, which lets any number of openers use one database.
//
//     open ──> Session ─┐                       ┌─ in Node or in memory: the store itself
//     open ──> Session ─┼─> one backend for ────┤
//     open ──> Session ─┘   this page, worker   └─ on OPFS or IndexedDB: a `TabBackend`, which runs
//                           or process             the store or reaches the tab that does
//
// The backend closes with its last session. Backends are registered on `globalThis`, because hot
// reloading can evaluate this module more than once. docs/decisions/0038 gives the reasons.

import { isFerrisError } from '../../base/errors.ts';
import type { FilesSource } from '../../env/files.ts';
import { layersOf } from '../../env/layers.ts';
import { canReachTabs } from '../../env/sharing-group.ts';
import { settingsOf } from '../../lsm/options.ts';
import {
  type BackendOptions,
  checkWorkerOptions,
  type OpenBackend,
  type OpenedBackend,
  runsInWorker,
} from '../open-options.ts';
import { readOnly } from '../read-only.ts';
import { notShared } from './errors.ts';
import { acceptTerms, noticeOf, type Terms, termsOf } from './link.ts';
import { Session, type SharedStore } from './session.ts';
import { TabBackend } from './tab-backend.ts';

interface RegisteredStore extends SharedStore {
  /** Every release must keep this field. */
  readonly terms: Terms;
  sessions: number;
}

/**
 * Holds the result of the latest open or close of each database: its store, or undefined if it is
 * closed. Each open or close waits for the previous one. The promises never reject.
 */
type Registry = Map<string, Promise<RegisteredStore | undefined>>;

const REGISTRY: unique symbol = Symbol.for('ferrisdb.shared');

/** Opens a database that other openers can use at the same time. @throws as `open` does */
export async function openShared(
  options: BackendOptions,
  openBackend: OpenBackend,
): Promise<OpenedBackend> {
  checkOptions(options);
  const key = keyOf(options.files);
  const store = await inTurn(key, async (registered) => {
    // The store of a destroyed database stays registered until its sessions are closed.
    const current = (registered?.backend as TabBackend)?.hasEnded ? undefined : registered;
    if (current !== undefined) acceptTerms(current.terms, options);
    current?.backend.reopenIfFailed?.();
    const joined = current ?? (await openStore(options, openBackend));
    joined.sessions++;
    return joined;
  });
  const session = new Session(store, options.sync, {
    close: () => leave(key, store),
    crash: () => crash(key, store),
  });
  const { files } = options;
  const refusal = `${files.name} was opened for reading only; open it without readOnly to change it`;
  const backend = layersOf(files).isReadOnly ? readOnly(session, refusal) : session;
  return { backend, notice: noticeOf(store.terms) };
}

/** Checks the options now, because an opener may not run the store until much later. */
function checkOptions(options: BackendOptions): void {
  settingsOf({ ...options, files: undefined as never }); // the files are not checked
  if (runsInWorker(options.files.kind)) checkWorkerOptions(options);
}

function keyOf({ kind, name }: FilesSource<string>): string {
  // A static import of node:path would break browser bundles.
  const path = kind === 'node' ? globalThis.process?.getBuiltinModule?.('node:path') : undefined;
  return `${kind}:${path?.resolve(name) ?? name}`;
}

/** Replaces a database's entry after all earlier changes. If `change` throws, it is kept. */
function inTurn<T extends RegisteredStore | undefined>(
  key: string,
  change: (current: RegisteredStore | undefined) => Promise<T>,
): Promise<T> {
  const scope = globalThis as { [REGISTRY]?: Registry };
  const registry = (scope[REGISTRY] ??= new Map());
  const previous = registry.get(key) ?? Promise.resolve(undefined);
  const result = previous.then(change);
  const entry = result.catch(() => previous);
  registry.set(key, entry);
  void entry.then((store: RegisteredStore | undefined) => {
    if (store === undefined && registry.get(key) === entry) registry.delete(key);
  });
  return result;
}

async function openStore(
  options: BackendOptions,
  openBackend: OpenBackend,
): Promise<RegisteredStore> {
  const { kind, name } = options.files;
  const isBrowserStorage = kind === 'opfs' || kind === 'idb';
  const openStorage: OpenBackend = (given, owner) =>
    openBackend(given, owner).catch((error: unknown) => {
      const isHeld = isBrowserStorage && isFerrisError(error, 'FERRIS_LOCKED');
      throw isHeld ? notShared(name, error) : error;
    });
  const opened =
    isBrowserStorage && (await canReachTabs())
      ? await TabBackend.open(options, openStorage)
      : await openStorage(options);
  return { backend: opened.backend, terms: termsOf(options, opened), lastWatchId: 0, sessions: 0 };
}

async function leave(key: string, store: RegisteredStore): Promise<void> {
  let closing: Promise<void> | undefined;
  await inTurn(key, async (current) => {
    if (current !== store || --store.sessions > 0) return current;
    closing = store.backend.close();
    return closing.catch(() => {}).then(() => undefined);
  });
  await closing;
}

/** Unregisters the store at once, although its other sessions have not been closed. */
async function crash(key: string, store: RegisteredStore): Promise<void> {
  const crashing = store.backend.crash();
  await inTurn(key, async (current) => {
    await crashing.catch(() => {});
    return current === store ? undefined : current;
  });
  await crashing;
}
