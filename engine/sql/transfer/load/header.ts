// The header of a database file (https://sqlite.org/fileformat2.html). SQLite rejects many different
// files as "malformed" or "not a database", and the header often shows the cause.

import { FerrisError } from '../../../base/errors.ts';
import { convertedToText } from './recognize.ts';
import { type ScratchFile, viewAt } from './scratch.ts';
import { type Staging, StagingError } from './staging.ts';

const HEADER_BYTES = 100;
const AT = { pageSize: 16, format: 19, reserved: 20, pages: 28, schemaFormat: 44, encoding: 56 };
/** The start of eight bytes that are zero in every header that is not encrypted. */
const UNUSED_AT = 72;
const WAL_FORMAT = 2;
const SCHEMA_FORMAT_MAX = 4;
const UTF16_ENCODINGS: readonly number[] = [2, 3];
/** A log's magic number without its last bit, and the offsets of its first page and that page's number. */
const WAL = { magic: 0x377f0682, pageNumber: 32, page: 56 };
/** U+FFFD is rare in a real file, but replaces many bytes if the file is decoded as UTF-8. */
const REPLACEMENT = '\xef\xbf\xbd';
const SAMPLE_BYTES = 8192;

/**
 * Rejects the files that SQLite would misread, and returns warnings about the write-ahead log.
 * @param isWalKnown false if the database may have a `-wal` file that was not supplied
 */
export function checkHeader(staging: Staging, isWalKnown: boolean): string[] {
  const [file, wal] = [staging.file(''), staging.file('-wal')];
  if (file.sizeBytes < HEADER_BYTES) throw new StagingError('its header is incomplete', true);
  const header = viewAt(file, 0, HEADER_BYTES);
  const logBytes = WAL.page + HEADER_BYTES;
  const log = wal.sizeBytes < logBytes ? undefined : viewAt(wal, 0, logBytes);
  let encoding = header.getUint32(AT.encoding);
  // Until its first checkpoint, a new database records its encoding only in the log.
  if (log?.getUint32(WAL.pageNumber) === 1) encoding ||= log.getUint32(WAL.page + AT.encoding);
  if (UTF16_ENCODINGS.includes(encoding)) {
    const message =
      'the database file stores text as UTF-16; load the output of "sqlite3 FILE .dump" instead';
    throw new FerrisError('FERRIS_UNSUPPORTED', message);
  }
  if (log !== undefined && (log.getUint32(0) & ~1) !== WAL.magic)
    return [
      'the -wal file is not a valid write-ahead log, so it was ignored, as SQLite ignores it',
    ];
  if (header.getUint8(AT.format) !== WAL_FORMAT || isWalKnown) return [];
  return [
    'the database is in WAL mode, and was read without its -wal file; if that file exists, the commits in it are missing, so load a copy made with: sqlite3 FILE ".backup copy.db"',
  ];
}

/** Returns an error that says why SQLite rejected a file, or `error` if the header shows no cause. */
export function explainRejection(file: ScratchFile, error: StagingError): FerrisError {
  const { sizeBytes } = file;
  if (sizeBytes < HEADER_BYTES) return error;
  const header = viewAt(file, 0, HEADER_BYTES);
  const storedSize = header.getUint16(AT.pageSize);
  const pageBytes = storedSize === 1 ? 65_536 : storedSize;
  const pages = header.getUint32(AT.pages);
  const [format, schemaFormat] = [header.getUint8(AT.format), header.getUint32(AT.schemaFormat)];
  const damaged = (reason: string): FerrisError => new StagingError(reason, true);
  const foreign = (problem: string): FerrisError => {
    const message = `${problem}; dump it with the program that wrote it, and load the dump`;
    return new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, error);
  };

  const sample = String.fromCharCode(...file.read(0, Math.min(sizeBytes, SAMPLE_BYTES)));
  if (sizeBytes % pageBytes !== 0 && sample.includes(REPLACEMENT)) return convertedToText();
  if (pageBytes < 512 || !Number.isInteger(Math.log2(pageBytes)))
    return damaged('its header has an invalid page size');
  if (header.getUint8(AT.reserved) > 0 && header.getBigUint64(UNUSED_AT) !== 0n)
    return foreign('the database appears to be encrypted, as by SQLCipher');
  if (format > WAL_FORMAT)
    return foreign(`the database has file format ${format}, from a variant of SQLite such as WAL2`);
  if (schemaFormat > SCHEMA_FORMAT_MAX)
    return foreign(`the database has schema format ${schemaFormat}, which SQLite does not know`);
  if (sizeBytes % pageBytes !== 0) return damaged('its last page is incomplete');
  if (sizeBytes < pages * pageBytes)
    return damaged(`it has ${sizeBytes / pageBytes} of its ${pages} pages`);
  if (!error.reason.startsWith('malformed database schema')) return error;
  const message = `SQLite reports a ${error.reason}, so that definition is damaged or needs a newer or modified SQLite; use another copy, or drop the definition with the program that wrote it`;
  return new FerrisError('FERRIS_INVALID_ARGUMENT', message, {}, error);
}
