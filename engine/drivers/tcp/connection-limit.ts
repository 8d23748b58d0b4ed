// How many connections a server accepts. Each one takes a file descriptor, and a store that cannot
// open a file stops. Without a limit, leaked clients would stop every replica at the same time.
//
//     | clients: 3/8 | servers and handshakes: 1/8 | files: 1/2 |     of the descriptor limit

export interface ConnectionLimits {
  readonly clients: number;
  /** Incoming connections of any kind, including those that have not identified themselves. */
  readonly total: number;
}

/** Also the limit on Windows, which has none of its own. It keeps clients within the range of IDs. */
const DESCRIPTORS_MAX = 65_536;

interface Report {
  readonly userLimits?: { readonly open_files?: { readonly soft: number | 'unlimited' } };
}

let descriptors: number | undefined;

/** The limits that follow from `ulimit -n`. */
export function connectionLimits(): ConnectionLimits {
  descriptors ??= Math.min(descriptorLimit(), DESCRIPTORS_MAX);
  return { clients: Math.floor((3 * descriptors) / 8), total: Math.floor(descriptors / 2) };
}

/** Node exposes resource limits only in its diagnostic report. */
function descriptorLimit(): number {
  const report = process.report as NodeJS.ProcessReport & { excludeNetwork?: boolean | undefined };
  const { excludeNetwork = false } = report;
  report.excludeNetwork = true; // the report would look up the name of every socket's peer
  const soft = (report.getReport() as Report).userLimits?.open_files?.soft;
  report.excludeNetwork = excludeNetwork;
  return typeof soft === 'number' ? soft : Number.POSITIVE_INFINITY;
}
