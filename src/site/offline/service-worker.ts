// The service worker, which serves the site from the offline cache (shelf.ts) when necessary.
//
//   Pages            network first, so an online reader gets the newest version
//   Page assets      cache first, because their names are content-hashed
//   Other requests   left to the network: `ferrisdb.js` for third-party pages, and the types
//
// A page refers to its scripts and engine by content hash (engine-copy.mjs), so an old page never
// loads newer code. Each build has a new worker, which finishes installing only after it has cached
// its own version of everything the reader had. Until then, the old worker serves the old cache.

import type { Edition } from './edition.ts';
import type { OfflineRequest, OfflineResponse } from './messages.ts';
import { OfflineCache } from './shelf.ts';

declare const EDITION: Edition; // injected by integration.mjs

/**
 * The service worker globals used here. TypeScript's own types for them conflict with the DOM's.
 */
interface Worker {
  readonly clients: {
    claim(): Promise<void>;
    matchAll(options: object): Promise<readonly Client[]>;
  };
  skipWaiting(): Promise<void>;
  addEventListener(
    type: 'install' | 'activate',
    listener: (event: ExtendableEventLike) => void,
  ): void;
  addEventListener(type: 'fetch', listener: (event: FetchEventLike) => void): void;
  addEventListener(
    type: 'message',
    listener: (event: ExtendableEventLike & MessageEvent) => void,
  ): void;
}
interface Client {
  readonly url: string;
}
interface ExtendableEventLike {
  waitUntil(work: Promise<unknown>): void;
}
interface FetchEventLike {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

/** Network timeout for a page that has a cached copy. */
const PAGE_WAIT_MS = 3000;
/** The page that lists the cache's contents. It is served offline in place of an uncached page. */
const OFFLINE_PAGE = 'start/offline/';
const ENGINE = 'ferrisdb.js';

const worker = globalThis as unknown as Worker;
const { base, engine, files } = EDITION;
const shelf = new OfflineCache(EDITION);
const paths = new Set(files.map(({ path }) => path));
/** The edition tag of each page, by path. */
const marks = new Map(files.flatMap(({ path, mark }) => (mark ? [[path, mark]] : [])));

worker.addEventListener('install', (event) => {
  const install = async () => {
    const open = await worker.clients.matchAll({ includeUncontrolled: true, type: 'window' });
    const pages = open.flatMap(({ url }) => pageAt(url) ?? []);
    await shelf.renew([OFFLINE_PAGE, ...pages]);
    await worker.skipWaiting();
  };
  event.waitUntil(install());
});

worker.addEventListener('activate', (event) => {
  event.waitUntil(shelf.forgetOldest().then(() => worker.clients.claim()));
});

worker.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = pathOf(request.url);
  if (request.method !== 'GET' || path === undefined) return;
  if (request.mode === 'navigate') event.respondWith(page(request));
  else if (path === ENGINE) event.respondWith(fetch(request).catch(sameEngine));
  else if (marks.has(path)) event.respondWith(fetch(request).catch(noContent));
  else if (paths.has(path) || path.startsWith('_astro/')) event.respondWith(file(request, path));
});

worker.addEventListener('message', (event) => {
  const [port] = event.ports;
  const reply = (answer: OfflineResponse) => port?.postMessage(answer);
  const fail = (error: Error) => reply({ failed: error.name });
  event.waitUntil(
    handleRequest(event.data, (event.source as unknown as Client).url).then(reply, fail),
  );
});

/** Returns the path relative to the base, or undefined for a URL outside the site. */
function pathOf(url: string): string | undefined {
  const { origin, pathname } = new URL(url);
  const isOurs = origin === location.origin && pathname.startsWith(base);
  return isOurs ? pathname.slice(base.length) : undefined;
}

/** Normalizes a URL to a page path. Returns undefined if the book has no such page. */
function pageAt(url: string): string | undefined {
  const path = pathOf(url)?.replace(/(^|\/)index\.html$/, '$1');
  return [path, `${path}/`].find((name) => name !== undefined && marks.get(name));
}

async function page(request: Request): Promise<Response> {
  // A copy in the HTTP cache may name scripts that a deployment has removed.
  const online = fetch(request, { cache: 'no-cache' });
  const waited = new Promise<undefined>((resolve) => setTimeout(resolve, PAGE_WAIT_MS));
  const first = await Promise.race([online.catch(() => undefined), waited]);
  if (first && first.status < 500) return first;
  const name = pageAt(request.url);
  const kept = name === undefined ? undefined : await shelf.find(name);
  if (kept) return kept;
  return online.catch(async (error) => {
    const instead = await shelf.find(OFFLINE_PAGE);
    if (instead) return instead;
    throw error;
  });
}

const file = async (request: Request, path: string) => (await shelf.find(path)) ?? fetch(request);

/** Answers Revalidate.astro while offline, so that the console shows no error. */
const noContent = () => new Response(null, { status: 204 });

/** Answers an import of the engine's stable URL by re-exporting the cached, hashed copy. */
const sameEngine = () =>
  new Response(`export * from '${base}${engine}';`, {
    headers: { 'Content-Type': 'text/javascript' },
  });

async function handleRequest(question: OfflineRequest, from: string): Promise<OfflineResponse> {
  switch (question.ask) {
    case 'reading': {
      const name = pageAt(from);
      if (name === undefined) return {};
      // If storage is full or the network is down, the page simply stays uncached.
      await shelf.keep([name]).catch(() => {});
      return { isCurrent: marks.get(name) === question.edition };
    }
    case 'keep':
      await shelf.keep([question.part]);
      break;
    case 'forget':
      await shelf.forget();
      break;
  }
  return { shelf: await shelf.state() };
}
