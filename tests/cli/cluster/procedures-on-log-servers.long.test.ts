// The other long tests of this directory, on the commit path `log-servers`. Select one with `-t NAME`.

import { describeOnLogServers } from '../../support/commit-path.ts';

describeOnLogServers(
  import.meta.glob(['./*.long.test.ts', '!./*log-servers*', '!./damaged-files.*'], {
    query: '?log-servers',
  }),
);
