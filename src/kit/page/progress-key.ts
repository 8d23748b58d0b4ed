// The storage key and change event for progress. They are separate from progress.ts because every
// page checks whether progress exists, but few pages need to parse it.

/** The `localStorage` key. */
export const PROGRESS_KEY = 'ferrisdb.progress';
/** Dispatched on the document when a component on this page changes the progress. */
export const PROGRESS_EVENT = 'ferrisdb-progress';
