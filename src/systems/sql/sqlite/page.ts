// Decodes a page of a SQLite table (https://www.sqlite.org/fileformat2.html#b_tree_pages).
//
//     page          type:u8  …  cell count:u16  …  [last child:u32]  cell offset:u16 …  cells
//     branch cell   child:u32  key:varint          the child holds the keys up to this one
//     leaf cell     size:varint  key:varint  record
//     record        header size:varint  column type:varint …  values
//
// Integers are big-endian. The figures' rows fit in a page, so overflow pages are not supported.

export interface Page {
  /** Pages count from 1. Page 1 holds the file's header and the schema, which are not decoded. */
  readonly number: number;
  readonly kind: 'header' | 'branch' | 'leaf' | 'corrupt';
  readonly keys: readonly number[];
  /** The page numbers in a branch, which has one more child than it has keys. */
  readonly children: readonly number[];
  /** The text and integer columns of each row in a leaf. */
  readonly rows: readonly (readonly (string | number)[])[];
}

const BRANCH = 5;
const LEAF = 13;
const AT = {
  freeList: 1,
  cellCount: 3,
  content: 5,
  fragmentBytes: 7,
  lastChild: 8,
  leafCells: 8,
  branchCells: 12,
};
/** The sizes of the column types below 12. Larger types are blobs (even) and text (odd). */
const FIXED_BYTES = [0, 1, 2, 3, 4, 6, 8, 8, 0, 0, 0, 0];

/** Decodes a page of a database file. */
export function pageOf(file: Uint8Array, number: number): Page {
  const size = pageBytesOf(file);
  return decodePage(file.subarray((number - 1) * size, number * size), number);
}

export function pageBytesOf(file: Uint8Array): number {
  return new Reader(file, 16).unsigned(2);
}

/** Accepts any bytes. A page that does not follow the format has the kind `corrupt`. */
export function decodePage(bytes: Uint8Array, number: number): Page {
  const blank = { number, keys: [], children: [], rows: [] };
  if (number === 1) return { ...blank, kind: 'header' };
  try {
    return { ...blank, ...decodeCells(bytes) };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { ...blank, kind: 'corrupt' };
  }
}

function decodeCells(bytes: Uint8Array): Pick<Page, 'kind'> & Partial<Page> {
  const [type] = bytes;
  if (type !== LEAF && type !== BRANCH) throw new RangeError('unknown page type');
  const offsets = new Reader(bytes, type === LEAF ? AT.leafCells : AT.branchCells);
  const length = new Reader(bytes, AT.cellCount).unsigned(2);
  const cells = Array.from({ length }, () => new Reader(bytes, offsets.unsigned(2)));
  if (type === BRANCH) {
    const children = [...cells, new Reader(bytes, AT.lastChild)].map((cell) => cell.unsigned(4));
    return { kind: 'branch', children, keys: cells.map((cell) => cell.varint()) };
  }
  const starts = cells.map(({ offset }) => offset);
  const sizes = cells.map((cell) => cell.varint());
  const keys = cells.map((cell) => cell.varint());
  if (keys.some((key, index) => key <= (keys[index - 1] ?? -1)))
    throw new RangeError('the keys are out of order');
  const rows = cells.map((cell, index) => decodeRecord(cell.take(sizes[index]!)));
  const cellBytes = cells.reduce((sum, { offset }, index) => sum + offset - starts[index]!, 0);
  if (cellBytes !== declaredCellBytes(bytes))
    throw new RangeError('the cells do not match the header');
  return { kind: 'leaf', keys, rows };
}

/** Returns the size of the content area without its gaps, which form an ascending linked list. */
function declaredCellBytes(bytes: Uint8Array): number {
  const at = (offset: number): number => new Reader(bytes, offset).unsigned(2);
  let used = bytes.length - at(AT.content) - bytes[AT.fragmentBytes]!;
  for (let link = AT.freeList; at(link) > link; link = at(link)) used -= at(at(link) + 2);
  return used;
}

function decodeRecord(record: Uint8Array): (string | number)[] {
  const header = new Reader(record);
  const headerBytes = header.varint();
  const body = new Reader(record, headerBytes);
  const values: (string | number)[] = [];
  while (header.offset < headerBytes) {
    const type = header.varint();
    const size = FIXED_BYTES[type] ?? Math.floor((type - 12) / 2);
    if (type >= 1 && type <= 6)
      values.push(Number(BigInt.asIntN(8 * size, BigInt(body.unsigned(size)))));
    else if (type === 8 || type === 9) values.push(type - 8);
    else if (type > 12 && type % 2 === 1) values.push(new TextDecoder().decode(body.take(size)));
    else body.take(size);
  }
  if (body.offset !== record.length) throw new RangeError('the columns do not fill the record');
  return values;
}

/** Reads consecutive fields, and throws a RangeError at the end of the bytes. */
class Reader {
  readonly #bytes: Uint8Array;
  offset: number;

  constructor(bytes: Uint8Array, offset = 0) {
    this.#bytes = bytes;
    this.offset = offset;
  }

  take(length: number): Uint8Array {
    this.offset += length;
    if (this.offset > this.#bytes.length) throw new RangeError('a field is truncated');
    return this.#bytes.subarray(this.offset - length, this.offset);
  }

  unsigned(length: number): number {
    return this.take(length).reduce((value, byte) => value * 256 + byte, 0);
  }

  /** Seven bits per byte, most significant first. The high bit is set if another byte follows. */
  varint(): number {
    for (let value = 0; ;) {
      const byte = this.unsigned(1);
      value = value * 128 + (byte & 127);
      if (byte < 128) return value;
    }
  }
}
