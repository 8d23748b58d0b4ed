// Decides how to read each column of a CSV file, and reports every guess.
//
// 1. A column is numeric if each cell is a number, is empty, or marks a missing value, as n/a does.
// 2. The cell 1.500 is 1.5 or 1500, depending on the file's decimal mark. Unless an option gives
//    the mark, it comes from the columns that can be read in only one way, such as one with 9,50.
// 3. If those columns disagree or there are none, only plain numbers are converted.
// 4. A warning names the cell behind a guess or a doubt, and the option that settles it.

import {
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
  /** The file's delimiter, if it is known. A decimal comma is never inferred if it is `','`. */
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
}

interface Example {
  readonly row: number;
  readonly cell: string;
}

const AMBIGUOUS = /^[-\u2212]?[1-9]\d{0,2}[.,]\d{3}$/;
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
  /** The first cell that had to be rewritten as a plain number. */
  rewritten: Example | undefined;

  add(example: Example, mark: DecimalMark | undefined): void {
    if (this.misfit) return;
    const plain = plainNumber(example.cell, mark);
    if (plain !== undefined) this.types.add(plain);
    if (plain === undefined || this.types.type === 'TEXT') this.misfit = example;
    else if (plain !== example.cell) this.rewritten ??= example;
  }
}

/** Collects the evidence about one column, in constant memory. */
export class ColumnSurvey {
  readonly name: string;
  readonly #options: CsvFormatOptions;
  readonly #readings = { plain: new Reading(), '.': new Reading(), ',': new Reading() };
  #marker: Example | undefined;
  #ambiguous: Example | undefined;
  #valueCount = 0;
  #amountCount = 0;
  #hasOnlyCodes = true;

  constructor(name: string, options: CsvFormatOptions) {
    this.name = name;
    this.#options = options;
  }

  add(cell: string, row: number): void {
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
    if (AMBIGUOUS.test(cell)) this.#ambiguous ??= example;
    this.#hasOnlyCodes &&= GROUPED_CODE.test(cell);
    this.#valueCount++;
    if (!this.#readings.plain.misfit || resemblesAmount(cell)) this.#amountCount++;
  }

  /** The decimal mark, if the column consists of numbers with only that one. */
  get evidence(): DecimalMark | undefined {
    if (this.#hasOnlyCodes || this.#fits('.') === this.#fits(',')) return undefined;
    return this.#fits('.') ? '.' : ',';
  }

  /** Chooses the format of the column, given the decimal mark of the file if it is known. */
  format(fileMark: DecimalMark | undefined, rule: ColumnRule): CellFormat {
    const { missing } = this.#options;
    const mark = this.#chooseMark(fileMark, rule);
    const reading = this.#readings[mark ?? 'plain'];
    const isText = reading.misfit || (rule.isKey && this.#marker);
    const type = rule.type ?? (isText ? 'TEXT' : reading.types.type);
    const format = { type, mark, isEmptyNull: rule.isEmptyNull };
    if (missing && !rule.isVerbatim)
      return { ...format, isMissing: (cell) => missing.includes(cell) };
    return { ...format, isMissing: type === 'TEXT' || rule.isKey ? undefined : isCommonMarker };
  }

  /** Describes what is guessed or doubtful about reading the column in a format. */
  *warnings(
    { type, mark, isMissing }: CellFormat,
    remedies: Remedies,
    columns: readonly ColumnSurvey[],
  ): Generator<string> {
    const { misfit, rewritten } = this.#readings[mark ?? 'plain'];
    const keepText = `to keep the column as text, ${remedies.text(this.name)}`;
    if (misfit) {
      yield* this.#misfitWarning(type, remedies, columns);
    } else if (rewritten && mark && mark !== this.#options.decimal) {
      const problem = `was read as ${plainNumber(rewritten.cell, mark)}`;
      const otherwise = this.#readings.plain.misfit
        ? keepText
        : `otherwise, ${remedies.decimal('.')}`;
      yield this.#describe(
        rewritten,
        `${problem}; to confirm, ${remedies.decimal(mark)}; ${otherwise}`,
      );
    }
    if (this.#marker && !isMissing && !misfit && this.#valueCount > 0) {
      yield this.#describe(this.#marker, `cannot be NULL in a key; ${keepText}`);
    }
    if (type === 'TEXT') return;
    const withPoint = this.#readings[','].misfit;
    if (withPoint && mark === '.' && this.#options.decimal === ',') {
      const problem = `has a decimal point, but was read as ${Number(withPoint.cell)}`;
      yield this.#describe(withPoint, `${problem}; ${keepText}`);
    }
    if (!mark && this.#ambiguous?.cell.includes('.')) {
      const problem = `is ambiguous, and was read as ${Number(this.#ambiguous.cell)}`;
      yield this.#describe(this.#ambiguous, `${problem}; ${choices(this.#ambiguous, remedies)}`);
    }
    if (this.#marker && isMissing) {
      yield this.#describe(this.#marker, `was read as NULL; ${keepText}`);
    }
  }

  #chooseMark(
    fileMark: DecimalMark | undefined,
    { type, isKey }: ColumnRule,
  ): DecimalMark | undefined {
    const { decimal } = this.#options;
    if (decimal && this.#fits(decimal)) return decimal;
    if (this.evidence === '.' && !this.#readings.plain.misfit) return '.';
    if (decimal) return type ? decimal : undefined;
    if (isKey || this.#hasOnlyCodes) return undefined;
    if (fileMark && this.#fits(fileMark)) return fileMark;
    // Cells such as 1 500 have the same value with either mark.
    return this.#fits('.') && (!this.#ambiguous || !this.#fits(',')) ? '.' : undefined;
  }

  /** Explains why a column in which most cells look like numbers is not read as numbers. */
  *#misfitWarning(
    type: CellType,
    remedies: Remedies,
    columns: readonly ColumnSurvey[],
  ): Generator<string> {
    const { plain, '.': point, ',': comma } = this.#readings;
    const outcome = type === 'TEXT' ? ', so the column is TEXT' : '';
    if (!point.misfit || !comma.misfit) {
      const isAmbiguous = this.#ambiguous && !point.misfit && !comma.misfit;
      const example = isAmbiguous ? this.#ambiguous! : plain.misfit!;
      const remedy = isAmbiguous
        ? choices(example, remedies)
        : `if it is a number, ${remedies.decimal(point.misfit ? ',' : '.')}`;
      const problem = this.#disagreement(columns) ?? 'is ambiguous';
      yield this.#describe(example, `${problem}${outcome}; ${remedy}`);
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

  /** Names a cell in another column that rules out this column's decimal mark, if there is one. */
  #disagreement(columns: readonly ColumnSurvey[]): string | undefined {
    const mark = this.evidence;
    const other = columns.find(({ evidence }) => evidence !== undefined && evidence !== mark);
    if (mark === undefined || other === undefined) return undefined;
    const cell = JSON.stringify(shorten(other.#readings[mark].misfit!.cell));
    return `has a different decimal mark from ${cell} in column ${JSON.stringify(other.name)}`;
  }

  #fits(mark: DecimalMark): boolean {
    return !this.#readings[mark].misfit;
  }

  #describe({ row, cell }: Example, problem: string): string {
    return `row ${row}, column ${JSON.stringify(this.name)}: ${JSON.stringify(shorten(cell))} ${problem}`;
  }
}

/** Returns the decimal mark on which the columns agree, if there is one. */
export function inferMark(
  columns: readonly ColumnSurvey[],
  { delimiter }: CsvFormatOptions,
): DecimalMark | undefined {
  const [mark, other] = new Set(columns.flatMap((column) => column.evidence ?? []));
  // Between commas, a quoted cell such as "1,2" is as likely to be a list.
  return other || mark === delimiter ? undefined : mark;
}

function resemblesAmount(cell: string): boolean {
  const bare = cell.trim().replace(DECORATION, '');
  return (plainNumber(bare, '.') ?? plainNumber(bare, ',')) !== undefined;
}

function choices({ cell }: Example, remedies: Remedies): string {
  const choice = (mark: DecimalMark): string =>
    `for ${Number(plainNumber(cell, mark))}, ${remedies.decimal(mark)}`;
  return `${choice('.')}; ${choice(',')}`;
}

function shorten(cell: string): string {
  return cell.length > SHOWN_CHARACTERS_MAX ? `${cell.slice(0, SHOWN_CHARACTERS_MAX)}…` : cell;
}
