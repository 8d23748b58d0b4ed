// Decides how to read each column of a CSV file.
//
// 1. A column is numeric if each cell is a number, is empty, or marks a missing value, as n/a does.
// 2. Codes stay text: +4420 unless the column has a negative number, and versions such as 1.1, 1.10.
// 3. The cell 1.500 is 1.5 or 1500, depending on the file's decimal mark. Unless an option gives
//    the mark, it comes from the other cells, such as 9,50, or from a comma as the delimiter.
// 4. If nothing settles the mark of such a cell, the import fails and names the option. If the
//    file marks the cell as text with quotes, the column stays text instead.

import { FerrisError } from '../../base/errors.ts';
import {
  AMBIGUOUS,
  type CellFormat,
  type CellType,
  type DecimalMark,
  isCommonMarker,
  isNumeral,
  plainNumber,
  TypeSurvey,
} from './cells.ts';

/** The options that describe how a file writes its values. */
export interface CsvFormatOptions {
  /** The decimal mark: `'.'` for 1,234.5 or `','` for 1.234,5. By default, it is inferred. */
  readonly decimal?: DecimalMark | undefined;
  /**
   * The cells that stand for NULL in any column, except one that `types` makes TEXT. By default,
   * common markers such as `NA` and `n/a` do, but only in a column of numbers.
   */
  readonly missing?: readonly string[] | undefined;
  /** The file's delimiter, if it is known. If it is `','`, the decimal mark defaults to `'.'`. */
  readonly delimiter?: string | undefined;
}

/** Tells the user how to set an option, because the library, the CLI and the lab each differ. */
export interface Remedies {
  decimal(mark: DecimalMark): string;
  missing(cell: string): string;
  text(column: string): string;
}

/** The requirements on a column, from the caller or an existing table. */
export interface ColumnRule extends Pick<CellFormat, 'isEmptyNull'> {
  /** The spelling of the name in an existing table. */
  readonly name?: string;
  readonly type?: CellType | undefined;
  /** Nothing is guessed about a key, because a guess could make it NULL or a duplicate. */
  readonly isKey?: boolean;
  /** If true, even a cell that is listed in `missing` is stored as it is. */
  readonly isVerbatim?: boolean;
  /** If true, an ambiguous number makes the column TEXT instead of failing the import. */
  readonly isQuoted?: boolean | undefined;
}

interface Example {
  readonly row: number;
  readonly cell: string;
}

/** Unlike the pair 3,4, these cells can only be numbers: -3,4 and 3,04 and 1.003,4. */
const UNMISTAKABLE = /^[-+\u2212].*[.,]|[.,]0\d|\d\D\d{3}\D/;
/** A minor version stays below 50, so 9.50 is a price. */
const VERSION = /^\d{1,3}(\.([1-4]?\d))?$/;
/** Phone numbers and other codes are often written in groups of three digits. */
const GROUPED_CODE = /^\d{3}([ .]\d{3}){2,5}$/;
/** The characters around the number in an amount such as $5, 12 % or (3.50). */
const DECORATION = /^[-+\u2212(<>.\s\p{Sc}]{1,4}|[-%)\s\p{Sc}]{1,3}$/gu;
const SHOWN_CHARACTERS_MAX = 40;

/** The outcome of reading a column with one decimal mark, or with none for plain numbers. */
class Reading {
  readonly types = new TypeSurvey();
  /** The cell that made the column TEXT. */
  misfit: Example | undefined;

  add(example: Example, mark: DecimalMark | undefined): void {
    if (this.misfit) return;
    const plain = plainNumber(example.cell, mark);
    if (plain !== undefined) this.types.add(plain);
    if (plain === undefined || this.types.type === 'TEXT') this.misfit = example;
  }
}

/** Collects the evidence about one column, in bounded memory. */
export class ColumnSurvey {
  readonly name: string;
  readonly #options: CsvFormatOptions;
  readonly #readings = { plain: new Reading(), '.': new Reading(), ',': new Reading() };
  #marker: Example | undefined;
  #ambiguous: Example | undefined;
  #isUnsettled = false;
  #valueCount = 0;
  #amountCount = 0;
  #hasOnlyCodes = true;
  #hasOnlyCents = true;
  #hasUnmistakable = false;
  #hasNegative = false;
  #hasDialingCode = false;
  /** The distinct cells, while all of them could be versions. */
  #versions: Set<string> | undefined = new Set();

  constructor(name: string, options: CsvFormatOptions) {
    this.name = name;
    this.#options = options;
  }

  add(text: string, row: number): void {
    const cell = text.trim();
    const { missing } = this.#options;
    if (cell === '' || missing?.includes(cell)) return;
    const example = { row, cell };
    if (!missing && isCommonMarker(cell)) {
      this.#marker ??= example;
      return;
    }
    // An unknown marker counts once, so that it is reported even if it fills most of the column.
    if (cell === this.#readings['.'].misfit?.cell && cell === this.#readings[','].misfit?.cell)
      return;
    this.#readings.plain.add(example, undefined);
    this.#readings['.'].add(example, '.');
    this.#readings[','].add(example, ',');
    // A cell with a final zero leaves more doubt, because programs drop it from a fraction.
    if (AMBIGUOUS.test(cell) && !this.#ambiguous?.cell.endsWith('0')) this.#ambiguous = example;
    if (this.#fits('.') || this.#fits(',')) this.#addNumber(cell);
    else this.#versions = undefined;
    this.#valueCount++;
    if (!this.#readings.plain.misfit || resemblesAmount(cell)) this.#amountCount++;
  }

  #addNumber(cell: string): void {
    this.#hasOnlyCodes &&= GROUPED_CODE.test(cell);
    this.#hasOnlyCents &&= /[.,]\d\d$/.test(cell);
    this.#hasUnmistakable ||= UNMISTAKABLE.test(cell);
    this.#hasNegative ||= cell[0] === '-' || cell[0] === '\u2212';
    this.#hasDialingCode ||= cell[0] === '+' && !/[.,]\d\d?$/.test(cell);
    if (this.#versions && VERSION.test(cell)) this.#versions.add(cell);
    else this.#versions = undefined;
  }

  /** The decimal mark, if the column consists of numbers with only that one. */
  get evidence(): DecimalMark | undefined {
    if (this.#hasOnlyCodes || this.#isCode || this.#fits('.') === this.#fits(',')) return undefined;
    if (this.#fits('.')) return '.';
    // Between commas, a quoted cell such as "1,2" is as likely to be a list.
    return this.isCertain || this.#options.delimiter !== ',' ? ',' : undefined;
  }

  /** True if the cells cannot be lists or labels, such as 3,4. */
  get isCertain(): boolean {
    return this.#hasUnmistakable || this.#hasOnlyCents;
  }

  get #isCode(): boolean {
    return (this.#hasDialingCode && !this.#hasNegative) || this.#version !== undefined;
  }

  /** A cell such as 1.10 beside 1.1, which it would equal, or beside 1.9, which it follows. */
  get #version(): string | undefined {
    if (this.#options.decimal || !this.#versions) return undefined;
    const cells = this.#versions;
    return [...cells].find(
      (cell) =>
        /\.\d0$/.test(cell) &&
        (cells.has(cell.slice(0, -1)) ||
          (cell.endsWith('.10') && cells.has(`${Number.parseInt(cell, 10)}.9`))),
    );
  }

  /** Chooses the format of the column. @throws FERRIS_INVALID_ARGUMENT if its numbers are ambiguous */
  format(columns: readonly ColumnSurvey[], rule: ColumnRule, remedies: Remedies): CellFormat {
    const { missing } = this.#options;
    const isCode = rule.type ? rule.type === 'TEXT' : this.#isCode;
    const mark = isCode ? undefined : this.#chooseMark(columns, rule, remedies);
    const reading = this.#readings[mark ?? 'plain'];
    const isText = isCode || this.#isUnsettled || reading.misfit || (rule.isKey && this.#marker);
    const type = rule.type ?? (isText ? 'TEXT' : reading.types.type);
    const format = { type, mark, isEmptyNull: rule.isEmptyNull };
    if (missing && !rule.isVerbatim)
      return { ...format, isMissing: (cell) => missing.includes(cell) };
    return { ...format, isMissing: type === 'TEXT' || rule.isKey ? undefined : isCommonMarker };
  }

  /** Explains a column that looks numeric but stays text, and the cells that become NULL. */
  *warnings({ type, mark, isMissing }: CellFormat, remedies: Remedies): Generator<string> {
    const { misfit } = this.#readings[mark ?? 'plain'];
    if (this.#isUnsettled) {
      const remedy = `if it is a number, ${remedies.decimal('.')} or ${remedies.decimal(',')}`;
      yield this.#describe(this.#ambiguous!, `is ambiguous, so the column is TEXT; ${remedy}`);
      return;
    }
    const keepText = `to keep the column as text, ${remedies.text(this.name)}`;
    if (type === 'TEXT' && this.#version) {
      yield `column ${JSON.stringify(this.name)} is TEXT, so that ${this.#version} differs from ${Number(this.#version)}; if they are numbers, ${remedies.decimal('.')}`;
    }
    if (type === 'TEXT' && this.#isCode && (this.#fits('.') || this.#fits(','))) return;
    if (misfit) yield* this.#misfitWarning(type, remedies);
    if (this.#marker && !isMissing && !misfit && this.#valueCount > 0) {
      yield this.#describe(this.#marker, `cannot be NULL in a key; ${keepText}`);
    }
    if (type === 'TEXT') return;
    const withPoint = this.#readings[','].misfit;
    if (withPoint && mark === '.' && this.#options.decimal === ',') {
      const problem = `has a decimal point, but was read as ${Number(withPoint.cell)}`;
      yield this.#describe(withPoint, `${problem}; ${keepText}`);
    }
    if (this.#marker && isMissing) {
      yield this.#describe(this.#marker, `was read as NULL; ${keepText}`);
    }
  }

  #chooseMark(
    columns: readonly ColumnSurvey[],
    { type, isKey, isQuoted }: ColumnRule,
    remedies: Remedies,
  ): DecimalMark | undefined {
    const { decimal } = this.#options;
    const { evidence } = this;
    const isPlain = !this.#readings.plain.misfit;
    if (decimal && this.#fits(decimal)) return decimal;
    if (evidence === '.' && isPlain) return '.';
    if (decimal) return type ? decimal : undefined;
    if (this.#hasOnlyCodes || (isKey && !isPlain)) return undefined;
    const witnesses = columns.filter((column) => column.evidence);
    if (this.#fits(',') && !this.#fits('.'))
      return this.isCertain || agreedMark(witnesses) === ',' ? ',' : undefined;
    // Cells such as 1 500 have the same value with either mark.
    if (!this.#ambiguous || evidence) return '.';
    if (!type && !this.#fits('.')) return undefined;

    const { cell } = this.#ambiguous;
    const mark = agreedMark(witnesses);
    const { delimiter } = this.#options;
    if (delimiter === ',' && (mark === '.' || witnesses.length === 0)) return '.';
    // Reading a separator as thousands multiplies the value, so it takes better evidence.
    if (mark && (cell.includes(mark) || witnesses.some(({ isCertain }) => isCertain))) return mark;
    // This is how programs print a fraction, and how an export writes it.
    if (witnesses.length === 0 && delimiter !== ';' && /\.\d\d[1-9]$/.test(cell)) return '.';
    this.#isUnsettled = isQuoted === true && !type;
    if (this.#isUnsettled) return undefined;
    const choice = (mark: DecimalMark): string =>
      `for ${Number(plainNumber(cell, mark))}, ${remedies.decimal(mark)}`;
    const problem = `is ambiguous; ${choice('.')}; ${choice(',')}`;
    throw new FerrisError('FERRIS_INVALID_ARGUMENT', this.#describe(this.#ambiguous, problem));
  }

  /** Explains why a column in which most cells look like numbers is not read as numbers. */
  *#misfitWarning(type: CellType, remedies: Remedies): Generator<string> {
    const { plain, '.': point, ',': comma } = this.#readings;
    const outcome = type === 'TEXT' ? ', so the column is TEXT' : '';
    if (!point.misfit || !comma.misfit) {
      const remedy = `if it is a number, ${remedies.decimal(point.misfit ? ',' : '.')}`;
      yield this.#describe(plain.misfit!, `may be a code or a list${outcome}; ${remedy}`);
      return;
    }
    const example = point.misfit.row >= comma.misfit.row ? point.misfit : comma.misfit;
    // Digits that do not convert exactly, as in 02134, are an identifier.
    if (2 * this.#amountCount < this.#valueCount || /^\+?\d+$/.test(example.cell)) return;
    let problem = /^[^#]*\p{Nd}/u.test(example.cell)
      ? `is not a plain number${outcome}; write all numbers in one format, without units or padding`
      : `is not a number${outcome}; if it marks a missing value, ${remedies.missing(shorten(example.cell))}`;
    const isInexact = (mark: DecimalMark): boolean =>
      this.#readings[mark].misfit === example && isNumeral(example.cell, mark);
    if (isInexact('.') || isInexact(','))
      problem = `is a number, but REAL cannot hold every number in the column exactly${outcome}; round the numbers to the precision and range of REAL`;
    yield this.#describe(example, `${problem}; if it is text, ${remedies.text(this.name)}`);
  }

  #fits(mark: DecimalMark): boolean {
    return !this.#readings[mark].misfit;
  }

  #describe({ row, cell }: Example, problem: string): string {
    return `row ${row}, column ${JSON.stringify(this.name)}: ${JSON.stringify(shorten(cell))} ${problem}`;
  }
}

function agreedMark(witnesses: readonly ColumnSurvey[]): DecimalMark | undefined {
  const [mark, other] = new Set(witnesses.map(({ evidence }) => evidence));
  return other ? undefined : mark;
}

function resemblesAmount(cell: string): boolean {
  const bare = cell.replace(DECORATION, '');
  return (plainNumber(bare, '.') ?? plainNumber(bare, ',')) !== undefined;
}

function shorten(cell: string): string {
  return cell.length > SHOWN_CHARACTERS_MAX ? `${cell.slice(0, SHOWN_CHARACTERS_MAX)}…` : cell;
}
