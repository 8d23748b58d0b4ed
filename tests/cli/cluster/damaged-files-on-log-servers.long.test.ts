// Every kind of damage to every file, on the commit path `log-servers`.

import { describeOnLogServers } from '../../support/commit-path.ts';

describeOnLogServers(import.meta.glob('./damaged-files.long.test.ts', { query: '?log-servers' }));
