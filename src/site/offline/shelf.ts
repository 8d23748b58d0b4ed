// The offline cache of the book, stored with the Cache API.
//
// 1. Each edition has its own cache. A file is verified against the edition before it is stored.
// 2. Unchanged files are copied from an older edition's cache instead of being downloaded.
// 3. The previous edition is retained for tabs that still use it.
//
// No other site storage is touched: databases are in OPFS and IndexedDB.

import type { BookFile, Edition } from './edition.ts';
import type { OfflineCacheState } from './messages.ts';

const FETCHES_AT_ONCE = 6;
/** Ignores the `Vary` header, which is irrelevant for these files. */
const ANY: CacheQueryOptions = { ignoreVary: true };
/** A marker entry. If present, the next edition is also downloaded in full. */
const WHOLE = 'whole-book';

export class OfflineCache {
  private readonly edition: Edition;
  private readonly family: string;
  private readonly name: string;
  private readonly paths: ReadonlySet<string>;

  constructor(edition: Edition) {
    this.edition = edition;
    this.family = `book ${edition.base} `;
    this.name = this.family + edition.id;
    this.paths = new Set(edition.files.map(({ path }) => path));
  }

  /** Looks up a file in this edition's cache. Older caches serve only files that it lacks. */
  async find(path: string): Promise<Response | undefined> {
    const address = this.edition.base + path;
    try {
      const own = await (await caches.open(this.name)).match(address, ANY);
      return own ?? (this.paths.has(path) ? undefined : await caches.match(address, ANY));
    } catch {
      return undefined; // Storage is unavailable; the caller can still try the network.
    }
  }

  /** Downloads the missing files of these parts. Files stored before a failure are kept. */
  async keep(names: readonly string[]): Promise<void> {
    const { base, files, parts } = this.edition;
    const cache = await caches.open(this.name);
    const here = await this.pathsIn(this.name);
    const needs = new Set(parts.flatMap((part) => (names.includes(part.name) ? part.needs : [])));
    const queue = [...needs]
      .map((place) => files[place]!)
      .filter(({ path }) => !here.has(path))
      .values();
    const fetchQueued = async () => {
      for (const file of queue) await cache.put(base + file.path, await this.copyOf(file));
    };
    await Promise.all(Array.from({ length: FETCHES_AT_ONCE }, fetchQueued));
    if ((await this.state()).missing.length === 0) await cache.put(base + WHOLE, new Response());
  }

  /** Caches this edition's version of everything in the older caches, plus the given pages. */
  async renew(pages: readonly string[]): Promise<void> {
    const wanted = new Set(pages);
    for (const name of await this.olderCaches())
      for (const path of await this.pathsIn(name)) wanted.add(path);
    const names = this.edition.parts.map(({ name }) => name);
    await this.keep(wanted.has(WHOLE) ? names : names.filter((name) => wanted.has(name)));
  }

  async state(): Promise<OfflineCacheState> {
    const { files, parts } = this.edition;
    const here = await this.pathsIn(this.name);
    const isHere = (place: number) => here.has(files[place]!.path);
    const pages = parts.flatMap(({ name, title }) => (title ? [{ path: name, title }] : []));
    const missing = parts.filter(({ needs }) => !needs.every(isHere)).map(({ name }) => name);
    return {
      pages: pages.filter(({ path }) => !missing.includes(path)),
      pagesOfBook: pages.length,
      missing,
      missingBytes: files.reduce((sum, { bytes }, place) => sum + (isHere(place) ? 0 : bytes), 0),
    };
  }

  async forget(): Promise<void> {
    for (const name of [...(await this.olderCaches()), this.name]) await caches.delete(name);
  }

  /** Deletes all older caches but the newest. Call this once this edition is active. */
  async forgetOldest(): Promise<void> {
    for (const name of (await this.olderCaches()).slice(0, -1)) await caches.delete(name);
  }

  /** Returns the names of the older caches, in creation order. */
  private async olderCaches(): Promise<string[]> {
    const names = await caches.keys();
    return names.filter((name) => name.startsWith(this.family) && name !== this.name);
  }

  private async pathsIn(name: string): Promise<Set<string>> {
    const requests = await (await caches.open(name)).keys();
    const { base } = this.edition;
    return new Set(requests.map(({ url }) => new URL(url).pathname.slice(base.length)));
  }

  private async copyOf(file: BookFile): Promise<Response> {
    const address = this.edition.base + file.path;
    const { mark, integrity } = file;
    const isRight = async (copy: Response) =>
      mark === undefined || (await copy.clone().text()).includes(mark);
    const older = integrity ? undefined : await caches.match(address, ANY);
    if (older && (await isRight(older))) return older;
    // A content-hashed file can come from the HTTP cache without revalidation.
    const isNamedByContent = !mark && !integrity;
    const response = await fetch(address, {
      cache: isNamedByContent ? 'default' : 'no-cache',
      ...(integrity ? { integrity } : {}),
    });
    if (!response.ok || !(await isRight(response))) throw new OtherEdition(file.path);
    // Copy the response, because browsers reject a redirected response for a navigation.
    return new Response(response.body, { headers: response.headers });
  }
}

/** The server has a different build, or modifies pages in transit. */
class OtherEdition extends Error {
  override readonly name = 'OtherEdition';

  constructor(path: string) {
    super(`${path || 'the home page'} is not of this edition`);
  }
}
