// Recognizes binary files that are mistaken for CSV.

const WORKBOOK = 'is a workbook or ZIP archive; save it as "CSV UTF-8", or extract it';

/** Each signature is long enough that no supported file starts with it. */
const UNSUPPORTED: readonly (readonly [signature: string, problem: string])[] = [
  ['FDB_BAK\0', 'is a backup: ferrisdb DIR restore FILE'],
  ['PK\x03\x04', WORKBOOK],
  ['\xd0\xcf\x11\xe0', WORKBOOK],
  ['\xfd7zXZ\0', 'is compressed with xz; decompress it first'],
  ['\x28\xb5\x2f\xfd', 'is compressed with zstd; decompress it first'],
  ['BZh91AY&SY', 'is compressed with bzip2; decompress it first'],
  ['SQLite format 3\0', 'is a SQLite database: ferrisdb DIR load FILE'],
  ['\x1f\x8b\x08', 'is compressed with gzip; decompress it first'],
  ['\xff\xfe\0\0', 'is UTF-32 text; save it as UTF-8'],
  ['\0\0\xfe\xff', 'is UTF-32 text; save it as UTF-8'],
  ['PAR1\x15', 'is a Parquet file; convert it to CSV or JSON first'],
];

/** Describes a file in a known binary format, in words that follow the file's name. */
export function binaryProblem(head: Uint8Array): string | undefined {
  const start = String.fromCharCode(...head.subarray(0, 16));
  return UNSUPPORTED.find(([signature]) => start.startsWith(signature))?.[1];
}
