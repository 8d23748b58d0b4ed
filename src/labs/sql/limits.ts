// The largest files that the lab accepts.

import { grouped } from '../../kit/text/format.ts';

/** The store's files are in the tab's memory. */
export const STORE_BYTES_MAX = 200_000_000;
/** All three servers keep their disks in the tab's memory, and run on one thread. */
export const CLUSTER_BYTES_MAX = 10_000_000;
export const CLUSTER_ROWS_MAX = 100_000;
export const CLUSTER_LIMITS_TEXT = `${CLUSTER_BYTES_MAX / 1e6} MB and ${grouped(CLUSTER_ROWS_MAX)} rows`;
export const CSV_BYTES_MAX = 1_000_000;
export const CSV_ROWS_MAX = 20_000;
