// `open({ shared: true })`, which lets several openers use one database.

import type { BackendOptions, OpenedBackend } from '../open.ts';

/** Opens a database that other openers can use at the same time. @throws as `open` does */
export function openShared(
  options: BackendOptions,
  openBackend: (options: BackendOptions) => Promise<OpenedBackend>,
): Promise<OpenedBackend> {
  return openBackend(options);
}
