// The load generator's settings: operation mix, key distribution, concurrency and rate.

/** The distribution from which keys are chosen. */
export type KeyOrder = 'uniform' | 'zipfian' | 'sequential';
export const KEY_ORDERS: readonly KeyOrder[] = ['uniform', 'zipfian', 'sequential'];

export type OperationName = 'put' | 'get' | 'scan' | 'delete';
export const OPERATIONS: readonly OperationName[] = ['put', 'get', 'scan', 'delete'];

/** The relative frequency of each operation. */
export type Mix = Readonly<Record<OperationName, number>>;

export interface LoadSettings {
  readonly mix: Mix;
  /** The number of distinct keys. */
  readonly keys: number;
  readonly valueBytes: number;
  /** The share of each value that is one repeated byte. The rest is random. */
  readonly compressiblePercent: number;
  readonly order: KeyOrder;
  /** The number of puts or deletes per batch. */
  readonly batch: number;
  /** The number of entries per scan. */
  readonly scanEntries: number;
  /** The number of concurrent operations. */
  readonly clients: number;
  /** The target rate in operations per second. 0 means unlimited. */
  readonly rate: number;
}

export const LOAD_DEFAULT: LoadSettings = {
  mix: { put: 50, get: 45, scan: 5, delete: 0 },
  keys: 100_000,
  valueBytes: 100,
  compressiblePercent: 50,
  order: 'uniform',
  batch: 1,
  scanEntries: 10,
  clients: 8,
  rate: 0,
};

/** Describes the form field of a numeric setting. */
export interface Knob {
  readonly name: Exclude<keyof LoadSettings, 'mix' | 'order'>;
  readonly label: string;
  readonly low: number;
  readonly high: number;
  readonly unit: string;
  readonly doc: string;
}

export const KNOBS: readonly Knob[] = [
  knob('keys', 'Keys', [1, 1_000_000], '', 'Number of distinct keys.'),
  knob('valueBytes', 'Value size', [8, 65_536], 'bytes', 'Size of each value.'),
  knob(
    'compressiblePercent',
    'Compressible',
    [0, 100],
    '%',
    'Share of each value that repeats one byte.',
  ),
  knob('batch', 'Batch', [1, 1000], 'writes', 'Writes per atomic batch.'),
  knob('scanEntries', 'Scan length', [1, 1000], 'entries', 'Entries read per scan.'),
  knob('clients', 'Clients', [1, 256], '', 'Requests in flight.'),
  knob('rate', 'Target rate', [0, 1_000_000], 'per second', '0 means unlimited.'),
];

function knob(
  name: Knob['name'],
  label: string,
  [low, high]: [number, number],
  unit: string,
  doc: string,
): Knob {
  return { name, label, low, high, unit, doc };
}

/** Preset workloads. */
export const PRESETS: readonly { readonly name: string; readonly load: Partial<LoadSettings> }[] = [
  { name: 'Half reads', load: LOAD_DEFAULT },
  { name: 'Sequential fill', load: preset([100, 0, 0, 0], { order: 'sequential', batch: 100 }) },
  { name: 'Random overwrites', load: preset([100, 0, 0, 0], { order: 'uniform', batch: 100 }) },
  { name: 'Read hot keys', load: preset([5, 95, 0, 0], { order: 'zipfian', batch: 1 }) },
  { name: 'Scan', load: preset([5, 0, 95, 0], { order: 'uniform', batch: 1, scanEntries: 100 }) },
];

function preset(
  [put, get, scan, remove]: [number, number, number, number],
  load: Partial<LoadSettings>,
): Partial<LoadSettings> {
  return { mix: { put, get, scan, delete: remove }, ...load };
}

/** The limit on a workload's total key and value size, because it uses the reader's disk. */
const LOGICAL_BYTES_MAX = 256 << 20;

/** Validates the settings. Returns an error message, or undefined if they are valid. */
export function validateLoad(load: LoadSettings): string | undefined {
  for (const { name, label, low, high } of KNOBS) {
    const value = load[name];
    if (!Number.isInteger(value) || value < low || value > high)
      return `${label} must be an integer from ${low} to ${high}.`;
  }
  const shares = Object.values(load.mix);
  if (shares.some((share) => !Number.isInteger(share) || share < 0 || share > 1000))
    return 'Each weight in the mix must be an integer from 0 to 1000.';
  if (shares.every((share) => share === 0))
    return 'The mix is empty. Give at least one operation a weight.';
  if (load.keys * load.valueBytes > LOGICAL_BYTES_MAX)
    return `The number of keys times the value size can’t exceed ${LOGICAL_BYTES_MAX >> 20} MiB.`;
  return undefined;
}
