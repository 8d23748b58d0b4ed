// Loads the metadata that an open table keeps in memory: everything between the data blocks and the
// footer. These blocks are contiguous, so one read fetches them all.
//
//    header   data blocks ...   filter | index | properties | range deletes   footer
//    1st read                   3rd read                                      2nd read

import type { File } from '../../env/files.ts';
import { decodeHeader, HEADER_BYTES } from '../../env/header.ts';
import { openBlock, readExactly } from './block-source.ts';
import { Bloom } from './bloom.ts';
import { decodeFooter } from './footer.ts';
import { corruptTable, FOOTER_BYTES, TABLE_FORMAT } from './format.ts';
import { decodeProperties, type Properties } from './properties.ts';
import { TableIndex } from './table-index.ts';

/**
 * A table's metadata. The filter is verified and decoded lazily, and range deletes are decoded
 * lazily.
 */
export interface Directory {
  /** Verifies and decodes the filter, which is the largest part. @throws FERRIS_CORRUPTION */
  readonly readBloom: () => Bloom;
  readonly index: TableIndex;
  readonly properties: Properties;
  /** The contents and offset of the range delete block, if there is one. */
  readonly rangeDeletes: { readonly contents: Uint8Array; readonly offset: number } | undefined;
}

/**
 * Reads the header, footer and metadata of table `number`.
 * @throws FERRIS_CORRUPTION if they are corrupt or belong to another table, FERRIS_UNSUPPORTED if a
 *   newer release wrote the file
 */
export function readDirectory(file: File, number: number): Directory {
  checkHeader(file, number);
  const { name, size } = file;
  const footer = decodeFooter(readExactly(file, size - FOOTER_BYTES, FOOTER_BYTES), size, name);
  const { filterOffset: start, indexOffset, propertiesOffset } = footer;
  const bytes = readExactly(file, start, size - FOOTER_BYTES - start);
  const contentsOf = (offset: number, blockBytes: number) =>
    openBlock(bytes.subarray(offset - start, offset - start + blockBytes), number, name, offset);
  const readBloom = () => {
    const filter = contentsOf(start, footer.filterBytes);
    if (filter.length < 2) throw corruptTable(name, start, 'has an empty filter');
    return new Bloom(filter);
  };
  const index = contentsOf(indexOffset, footer.indexBytes);
  const properties = contentsOf(propertiesOffset, footer.propertiesBytes);
  const offset = propertiesOffset + footer.propertiesBytes;
  const { rangeDeletesBytes } = footer;
  return {
    readBloom,
    index: new TableIndex(index, start, name, indexOffset),
    properties: decodeProperties(properties, name, propertiesOffset),
    rangeDeletes:
      rangeDeletesBytes === 0
        ? undefined
        : { contents: contentsOf(offset, rangeDeletesBytes), offset },
  };
}

function checkHeader(file: File, number: number): void {
  if (file.size < HEADER_BYTES + FOOTER_BYTES) {
    throw corruptTable(file.name, 0, `is too short for ${TABLE_FORMAT.noun}`);
  }
  const bytes = readExactly(file, 0, HEADER_BYTES);
  const header = decodeHeader(TABLE_FORMAT, bytes, file.name);
  if (header.fileNumber !== number) {
    throw corruptTable(file.name, 0, `holds table ${header.fileNumber} instead of table ${number}`);
  }
}
