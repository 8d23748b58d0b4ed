// Opens the store for a `TabBackend`, with which a test simulates a tab.

import * as inThread from '../../engine/api/in-thread.ts';
import { openFirstAvailable } from '../../engine/api/open-database.ts';
import type { OpenBackend } from '../../engine/api/open-options.ts';
import * as shared from '../../engine/api/shared/open-shared.ts';

export const openStore: OpenBackend = (options, owner) =>
  openFirstAvailable(
    { inThread: async () => inThread, shared: async () => shared },
    options,
    owner,
  );
