// The other tests of this directory, on the commit path `log-servers`. Select a file with `-t NAME`.

import { describeOnLogServers } from '../commit-path.ts';

describeOnLogServers(
  import.meta.glob(['./*.test.ts', '!./*log-servers*'], { query: '?log-servers' }),
);
