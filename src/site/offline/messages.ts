// The protocol between a page and the service worker: one response per request, on its own port.

export type OfflineRequest =
  /** A page has opened. `edition` is its edition tag. */
  | { readonly ask: 'reading'; readonly edition: string }
  | { readonly ask: 'shelf' }
  /** Caches one part of the book. Parts are requested singly because browsers end long tasks. */
  | { readonly ask: 'keep'; readonly part: string }
  | { readonly ask: 'forget' };

/** The state of this browser's offline cache. */
export interface OfflineCacheState {
  readonly pages: readonly { readonly path: string; readonly title: string }[];
  readonly pagesOfBook: number;
  /** Names of the parts that are not fully cached. */
  readonly missing: readonly string[];
  readonly missingBytes: number;
}

export interface OfflineResponse {
  readonly shelf?: OfflineCacheState;
  /** For 'reading': whether the page belongs to this worker's edition. */
  readonly isCurrent?: boolean;
  /** The name of the error, if the request failed. */
  readonly failed?: string;
}
