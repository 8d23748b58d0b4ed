// The shorter tests of this directory, on the commit path `log-servers`. Select one with `-t NAME`.

import { describeOnLogServers } from '../../support/commit-path.ts';

describeOnLogServers(import.meta.glob(['./*.test.ts', '!./*.long.*'], { query: '?log-servers' }));
