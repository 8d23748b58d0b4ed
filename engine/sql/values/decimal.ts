// The decimal digits of a REAL, as SQLite computes them. SQLite multiplies the number by a power
// of ten that it keeps to 64 bits, so its last digit can differ from that of `toFixed` or
// `toPrecision`, which are exact. This file repeats that computation with bigints.

/** A non-negative number in scientific notation: 1250 has the digits '125' and the power 3. */
export interface Decimal {
  /** The significant digits, without trailing zeros. Zero has none. */
  readonly digits: string;
  readonly power: number;
}

/** The number `mantissa * 2 ** exponent`. */
export interface Binary {
  readonly mantissa: bigint;
  readonly exponent: number;
}

const ZERO: Decimal = { digits: '', power: 0 };

/** Where SQLite must write infinity as a number, it writes 9e999. */
const INFINITY: Decimal = { digits: '9', power: 999 };

const FULL_DIGITS = 18;
const LOG10_OF_2 = Math.LN2 / Math.LN10;

const bits = new DataView(new ArrayBuffer(8));
const powersOfTen = new Map<number, Binary>();

/** Splits a positive, finite number so that its mantissa has exactly 53 bits. */
export function toBinary(real: number): Binary {
  const subnormalShift = real < 2 ** -1022 ? 64 : 0;
  bits.setFloat64(0, real * 2 ** subnormalShift);
  return {
    mantissa: BigInt.asUintN(52, bits.getBigUint64(0)) | (1n << 52n),
    exponent: (bits.getUint16(0) >> 4) - 1075 - subnormalShift,
  };
}

/** Rounds a non-negative number to `count` significant digits, but at most `digitsMax`. */
export function roundToDigits(real: number, count: number, digitsMax = count): Decimal {
  if (real === 0 || real === Infinity) return real === 0 ? ZERO : INFINITY;
  const [digits, power] = leadingDigits(real, Math.min(count + 1, FULL_DIGITS));
  return round(real, digits, power, Math.min(count, digitsMax));
}

/** Rounds a non-negative number to `places` decimal places, but at most `digitsMax` digits. */
export function roundToPlaces(real: number, places: number, digitsMax: number): Decimal {
  if (real === 0 || real === Infinity) return real === 0 ? ZERO : INFINITY;
  const [digits, power] = leadingDigits(real, FULL_DIGITS);
  return round(real, digits, power, Math.min(power + 1 + places, digitsMax));
}

export function fromDecimal({ digits, power }: Decimal): number {
  return Number(`0.${digits}e${power + 1}`);
}

/** Returns a suffix such as 'e+07'. */
export function formatExponent(power: number): string {
  return `e${power < 0 ? '-' : '+'}${`${Math.abs(power)}`.padStart(2, '0')}`;
}

/** Returns about `count` digits. They are truncated, except at full precision. */
function leadingDigits(real: number, count: number): [digits: string, power: number] {
  const { mantissa, exponent } = toBinary(real);
  const scale = count - 1 - Math.floor((exponent + 52) * LOG10_OF_2);
  const factor = powerOfTen(scale);
  const halves = (mantissa * factor.mantissa) << BigInt(exponent + factor.exponent + 1);
  const digits = `${(count === FULL_DIGITS ? halves + 1n : halves) >> 1n}`;
  return [digits, digits.length - 1 - scale];
}

/** Returns the first 64 bits of a power of ten. */
function powerOfTen(power: number): Binary {
  let result = powersOfTen.get(power);
  if (!result) {
    const exponent = Math.floor(power / LOG10_OF_2) - 63;
    const numerator = (10n ** BigInt(Math.max(power, 0))) >> BigInt(exponent);
    result = { mantissa: numerator / 10n ** BigInt(Math.max(-power, 0)), exponent };
    powersOfTen.set(power, result);
  }
  return result;
}

// Seventeen digits identify any REAL, but they show 0.1 as 0.10000000000000001. If they end in a
// run of nines or zeros, or the number is huge, SQLite tries a shorter form first.
function round(real: number, digits: string, power: number, count: number): Decimal {
  if (count === 17 && digits.length > count) {
    const endsInNines = digits.startsWith('99', 14);
    if (endsInNines || digits.startsWith('000', 13) || power + 1 >= digits.length) {
      const short = roundHalfUp(endsInNines ? digits : digits.slice(0, 13), power, 14);
      if (fromDecimal(short) === real) return short;
    }
  }
  return roundHalfUp(digits, power, count);
}

function roundHalfUp(digits: string, power: number, count: number): Decimal {
  const roundsUp = digits.charAt(count) >= '5';
  let end = Math.min(count, digits.length);
  while (end > 0 && digits[end - 1] === (roundsUp ? '9' : '0')) end--;
  if (end <= 0) return roundsUp ? { digits: '1', power: power + 1 } : ZERO;
  const last = Number(digits[end - 1]) + (roundsUp ? 1 : 0);
  return { digits: digits.slice(0, end - 1) + last, power };
}
