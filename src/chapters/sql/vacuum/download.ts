// The files of PGlite that the site publishes (src/build/postgres.mjs), for the SQL editor.

/** Relative to the site's base. The version keeps a browser from mixing cached files with new ones. */
export const DIRECTORY = '_postgres/0.6.4/';

/** The size of all files, compressed and rounded. */
export const DOWNLOAD_MB = 6;

/**
 * The large files are published gzipped, because a static host may not compress them. Their suffix
 * is not `.gz`, for which some servers send a header that makes the browser decompress the file.
 */
export const GZIPPED = '.bin';
export const BINARIES = ['pglite.wasm', 'initdb.wasm', 'pglite.data'] as const;
export const EXTENSION = 'pageinspect.tar.gz';
