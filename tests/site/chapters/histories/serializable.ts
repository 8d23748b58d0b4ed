// Every read of the menu, with bookings inside and outside its range, at every time.

import { READ_NAMES } from '../../../../src/chapters/transactions/serializable/reads.ts';
import { TIMES } from '../../../../src/chapters/transactions/serializable/world.ts';

export default () =>
  READ_NAMES.flatMap((read) => [
    ...[[10], [], [11], [15]].map((others) => [{ do: 'run', read, others }]),
    ...TIMES.map((time) => [{ do: 'run', read, others: [15, 11], times: ['during', time] }]),
  ]);
