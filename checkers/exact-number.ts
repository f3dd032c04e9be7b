// Compares decimal numbers without rounding. A double has about 16 digits, so two different longer numbers may become equal.

const zero = 48;
/** A double represents this many digits exactly. */
const MAX_EXACT_DIGITS = 15;

interface Decimal {
  readonly isNegative: boolean;
  /** Without leading and trailing zeros; empty for 0. */
  readonly digits: string;
  /** The power of ten of the last digit. */
  readonly exponent: number;
}

/** Whether a double preserves this JSON number: two different numbers for which this is true never become the same double. */
export function isKeptByDouble(text: string): boolean {
  if (text.length <= MAX_EXACT_DIGITS && !/e/i.test(text)) return true;
  const value = Number(text);
  return Number.isFinite(value) && isSame(decimalOf(text), decimalOf(String(value)));
}

/** The number as JSON without redundant zeros. Different spellings of a number give the same result. */
export function exactText(text: string): string {
  const { isNegative, digits, exponent } = decimalOf(text);
  if (digits === '') return '0';
  const sign = isNegative ? '-' : '';
  const point = digits.length + exponent;
  if (exponent >= 0 && point <= 40) return `${sign}${digits}${'0'.repeat(exponent)}`;
  if (exponent < 0 && point > 0) return `${sign}${digits.slice(0, point)}.${digits.slice(point)}`;
  if (exponent < 0 && point > -40) return `${sign}0.${'0'.repeat(-point)}${digits}`;
  return `${sign}${digits}e${exponent}`;
}

function isSame(a: Decimal, b: Decimal): boolean {
  if (a.digits !== b.digits) return false;
  return a.digits === '' || (a.isNegative === b.isNegative && a.exponent === b.exponent);
}

function decimalOf(text: string): Decimal {
  const isNegative = text.startsWith('-');
  const [mantissa = '', power = '0'] = text.slice(/^[+-]/.test(text) ? 1 : 0).split(/[eE]/);
  const [whole = '', fraction = ''] = mantissa.split('.');
  const all = whole + fraction;
  let start = 0;
  let end = all.length;
  while (start < end && all.charCodeAt(start) === zero) start++;
  while (end > start && all.charCodeAt(end - 1) === zero) end--;
  return {
    isNegative,
    digits: all.slice(start, end),
    exponent: Number(power) - fraction.length + (all.length - end),
  };
}
