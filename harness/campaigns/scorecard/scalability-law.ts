// The universal scalability law (Gunther, "Guerrilla Capacity Planning"): the rate with N clients is
// X(N) = rate · N / (1 + contention · (N - 1) + coherency · N · (N - 1)). Fitted by least squares to N / X(N), which is linear in
// the unknown values.

export interface ScalabilityLaw {
  /** Operations per second of one client. */
  readonly rate: number;
  /** The fraction of the work that has to wait for other work. */
  readonly contention: number;
  /** The coordination cost between each pair of clients, as a fraction of one client's work. */
  readonly coherency: number;
}

export interface RateAt {
  readonly clients: number;
  readonly perSecond: number;
}

/** Undefined with fewer than three different numbers of clients. */
export function fitScalability(values: readonly RateAt[]): ScalabilityLaw | undefined {
  const points = values.filter(({ perSecond }) => perSecond > 0);
  if (new Set(points.map(({ clients }) => clients)).size < 3) return undefined;
  // Coefficients must not be negative, so also try the fits that fix one or both at zero.
  const shapes = [
    [1, 1],
    [1, 0],
    [0, 1],
    [0, 0],
  ] as const;
  const fits = shapes.flatMap(([contends, coheres]) => {
    const rows = points.map(({ clients: n, perSecond }) => {
      const y = n / perSecond;
      // Relative errors count: the rates of one client and of many differ by orders of magnitude.
      return { terms: [1, contends * (n - 1), coheres * n * (n - 1)].map((term) => term / y), y: 1 };
    });
    const [base = 0, linear = 0, square = 0] = leastSquares(rows);
    if (base <= 0 || linear < 0 || square < 0) return [];
    const error = rows.reduce((sum, { terms: [a = 0, b = 0, c = 0], y }) => {
      return sum + (base * a + linear * b + square * c - y) ** 2;
    }, 0);
    return [{ error, law: { rate: 1 / base, contention: linear / base, coherency: square / base } }];
  });
  return fits.toSorted((a, b) => a.error - b.error)[0]?.law;
}

export function rateBy({ rate, contention, coherency }: ScalabilityLaw, clients: number): number {
  return (rate * clients) / (1 + contention * (clients - 1) + coherency * clients * (clients - 1));
}

/** The number of clients with the highest rate; Infinity if more clients always help. */
export function bestClients({ contention, coherency }: ScalabilityLaw): number {
  return coherency === 0 ? Infinity : Math.max(1, Math.sqrt(Math.max(0, 1 - contention) / coherency));
}

/** Describes both coefficients in a sentence. */
export function lawText(law: ScalabilityLaw): string {
  const percent = (value: number) => `${Number((100 * value).toPrecision(2))} %`;
  const agreement =
    law.coherency === 0
      ? 'clients do not slow each other beyond that (coherency 0)'
      : `each additional client slows every other one by ${percent(law.coherency)} (coherency), so the fitted curve peaks at ${Math.round(bestClients(law))} clients`;
  return `By the Universal Scalability Law, ${percent(law.contention)} of the work waits for other work (contention), and ${agreement}`;
}

interface Equation {
  readonly terms: readonly number[];
  readonly y: number;
}

/** Solves the normal equations by elimination. The value of a term that is always zero is zero. */
function leastSquares(rows: readonly Equation[]): readonly number[] {
  const size = rows[0]?.terms.length ?? 0;
  const at = (row: Equation, i: number) => (i === size ? row.y : (row.terms[i] ?? 0));
  const matrix = Array.from({ length: size }, (_, i) =>
    Array.from({ length: size + 1 }, (__, j) => rows.reduce((sum, row) => sum + at(row, i) * at(row, j), 0)),
  );
  for (const [i, pivot] of matrix.entries()) {
    const scale = pivot[i] ?? 0;
    if (scale === 0) continue;
    for (const [k, row] of matrix.entries()) {
      if (k === i) continue;
      const factor = (row[i] ?? 0) / scale;
      matrix[k] = row.map((value, j) => value - factor * (pivot[j] ?? 0));
    }
  }
  return matrix.map((row, i) => (row[i] === 0 ? 0 : (row[size] ?? 0) / (row[i] ?? 1)));
}
