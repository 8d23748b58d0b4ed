// printf() and its alias format(). A conversion has the form %[flags][width][.precision]type.
// SQLite adds the flag `,` for thousands separators, the flag `!` for measuring text in characters
// instead of bytes, and the types q, Q and w for quoting. See https://sqlite.org/printf.html.

import { unsupported } from '../../errors.ts';
import { toBlob, toInteger, toReal, toText } from '../../values/convert.ts';
import {
  type Decimal,
  formatExponent,
  roundToDigits,
  roundToPlaces,
} from '../../values/decimal.ts';
import { beforeNul, charactersOf, checkPatternLength, checkTextLength } from '../../values/text.ts';
import type { SqlValue } from '../../values/value.ts';
import type { CallSite } from './define.ts';

interface Conversion {
  readonly flags: string;
  readonly width: number;
  readonly precision: number | undefined;
  readonly type: string;
}

const TEXT_OR_CONVERSION = /[^%]+|%$|%([-+ #!0,]*)(\*|\d*)(?:\.(\*|\d*))?l{0,2}(.?)/gsu;
const RADIX_PREFIXES: Readonly<Record<string, string>> = { o: '0', x: '0x', X: '0X' };

export function printf([format = null, ...args]: SqlValue[], site: CallSite): SqlValue {
  if (format === null) return null;
  const next = (): SqlValue => args.shift() ?? null;
  const count = (text: string): number =>
    Number(text === '*' ? BigInt.asIntN(32, toInteger(next() ?? 0n)) : text);
  const pattern = beforeNul(toText(format));
  checkPatternLength(`${site.name}()`, pattern, site.at);
  let result: string | null = null;
  for (const match of pattern.matchAll(TEXT_OR_CONVERSION)) {
    const [text, flags = '', widthText = '', precisionText, type] = match;
    const width = count(widthText);
    const precision = precisionText === undefined ? undefined : Math.abs(count(precisionText));
    checkTextLength(Math.max(Math.abs(width), precision ?? 0));
    const allFlags = width < 0 ? `${flags}-` : flags;
    const part =
      type === undefined
        ? text
        : convert({ flags: allFlags, width: Math.abs(width), precision, type }, next, site);
    if (part === undefined) {
      throw unsupported(
        `the conversion ${text} in ${site.name}()`,
        site.at,
        'write %% for a percent sign',
      );
    }
    result = (result ?? '') + part;
    checkTextLength(result.length);
  }
  return result;
}

/** Returns the padded text of a conversion, or `undefined` if it is not supported. */
function convert(conversion: Conversion, next: () => SqlValue, site: CallSite): string | undefined {
  const { flags, width, precision, type } = conversion;
  let text: string;
  if (/[diuoxX]/.test(type)) text = convertInteger(toInteger(next() ?? 0n), conversion);
  else if (/[feEgG]/.test(type)) text = convertReal(toReal(next() ?? 0), conversion);
  else if (/[qQ]/.test(type) && flags.includes('#')) return undefined;
  else if (/[szqQw]/.test(type)) text = convertText(next(), conversion, site);
  else if (type === 'c')
    text = (firstCharacters(toText(next() ?? ''), 1) || '\0').repeat(precision || 1);
  else if (type === '%') text = '%';
  else return undefined;
  if (width === 0) return text;
  const { length } = flags.includes('!') || type === 'c' ? charactersOf(text) : toBlob(text);
  const padding = ' '.repeat(Math.max(0, width - length));
  return flags.includes('-') ? text + padding : padding + text;
}

function convertInteger(
  integer: bigint,
  { flags, width, precision = 0, type }: Conversion,
): string {
  const isSigned = type === 'd' || type === 'i';
  const sign = isSigned ? signOf(integer < 0n, flags) : '';
  const magnitude = sign === '-' ? -integer : BigInt.asUintN(64, integer);
  const length = Math.max(precision, flags.includes('0') ? width - sign.length : 0);
  const prefix = RADIX_PREFIXES[type];
  if (!prefix) return sign + groupThousands(`${magnitude}`.padStart(length, '0'), flags);
  const digits = magnitude.toString(type === 'o' ? 8 : 16).padStart(length, '0');
  const text = flags.includes('#') && integer !== 0n ? prefix + digits : digits;
  return type === 'X' ? text.toUpperCase() : text;
}

function convertReal(real: number, conversion: Conversion): string {
  const { flags, width, precision = 6, type } = conversion;
  if (!Number.isFinite(real) && !flags.includes('0')) return `${signOf(real < 0, flags)}Inf`;
  const isGeneral = type === 'g' || type === 'G';
  const digitsMax = flags.includes('!') ? 20 : 16;
  const significant = isGeneral ? precision || 1 : precision + 1;
  const { digits, power } =
    type === 'f'
      ? roundToPlaces(Math.abs(real), precision, digitsMax)
      : roundToDigits(Math.abs(real), significant, digitsMax);

  let text: string;
  if (type === 'f') {
    text = positional({ digits, power }, precision, conversion);
  } else if (isGeneral && power >= -4 && power < significant) {
    text = positional({ digits, power }, significant - 1 - power, conversion);
  } else {
    text = positional({ digits, power: 0 }, significant - 1, conversion) + formatExponent(power);
    if (type === 'E' || type === 'G') text = text.toUpperCase();
  }
  // The flag # turns -0.00 into 0.00.
  const hidesSign = flags.includes('#') && !/[+ ]/.test(flags) && !/[1-9]/.test(text);
  const sign = signOf(real < 0 && !hidesSign, flags);
  const padsWithZeros = flags.includes('0') && !flags.includes('-');
  return sign + (padsWithZeros ? text.padStart(width - sign.length, '0') : text);
}

/** Writes a rounded number without an exponent. */
function positional(
  { digits, power }: Decimal,
  places: number,
  { flags, type }: Conversion,
): string {
  const whole = power < 0 ? '0' : digits.slice(0, power + 1).padEnd(power + 1, '0');
  let fraction = power < 0 ? '0'.repeat(-power - 1) + digits : digits.slice(power + 1);
  const keepsZeros = type === 'g' || type === 'G' ? flags.includes('#') : !flags.includes('!');
  if (keepsZeros) fraction = fraction.padEnd(places, '0');
  else if (flags.includes('!')) fraction ||= '0';
  const point = fraction !== '' || flags.includes('#') ? '.' : '';
  return groupThousands(whole, flags) + point + fraction;
}

function signOf(isNegative: boolean, flags: string): string {
  return isNegative ? '-' : flags.replace(/[^+ ]/g, '').slice(-1);
}

function groupThousands(digits: string, flags: string): string {
  if (!flags.includes(',')) return digits;
  const leading = digits.length % 3 || 3;
  return digits.slice(0, leading) + digits.slice(leading).replace(/.../g, ',$&');
}

function convertText(value: SqlValue, conversion: Conversion, site: CallSite): string {
  const { type } = conversion;
  const isPlain = type === 's' || type === 'z';
  if (value === null)
    return isPlain ? '' : truncate(type === 'Q' ? 'NULL' : '(NULL)', conversion, site);
  const text = truncate(beforeNul(toText(value)), conversion, site);
  if (isPlain) return text;
  const escaped = text.replaceAll(type === 'w' ? '"' : "'", '$&$&');
  return type === 'Q' ? `'${escaped}'` : escaped;
}

function firstCharacters(text: string, count: number): string {
  let end = 0;
  for (let taken = 0; taken < count && end < text.length; taken++) {
    end += text.codePointAt(end)! > 0xffff ? 2 : 1;
  }
  return text.slice(0, end);
}

function truncate(text: string, { flags, precision }: Conversion, { at }: CallSite): string {
  if (precision === undefined) return text;
  if (flags.includes('!')) return firstCharacters(text, precision);
  const bytes = toBlob(text);
  const splitsCharacter = (bytes[precision] ?? 0) >> 6 === 0b10;
  if (!splitsCharacter) return toText(bytes.subarray(0, precision));
  throw unsupported(
    'a precision that splits a character',
    at,
    `write %!.${precision}s to count characters`,
  );
}
