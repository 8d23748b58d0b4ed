// The conformance suites for transactions and change streams, with
// the cluster on the commit path `log-servers`.

import { describeOnLogServers } from '../../support/commit-path.ts';

describeOnLogServers(
  import.meta.glob(['./transactions.test.ts', './changes.test.ts'], { query: '?log-servers' }),
);
