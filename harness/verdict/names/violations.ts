// The one walk that finds the violations in a tree of results.

import type { NamedViolation, Validity } from '../../../checkers/checker.ts';
import { counterexampleName, customSignature, type Shaped } from './signatures.ts';

/** A `CheckResult`, or its form in results.json. */
export interface CheckedPart<Proof extends Shaped> {
  readonly validity?: Validity;
  readonly summary?: string;
  readonly violations?: readonly NamedViolation[];
  readonly counterexamples?: readonly Proof[];
  readonly parts?: Readonly<Record<string, CheckedPart<Proof>>>;
}

export interface FoundViolation<Proof> {
  /** The kind of a wrong result, or else the name of the check. */
  readonly check: string;
  /** What the check calls it, if that says more. */
  readonly rule?: string;
  readonly sentence: string;
  /** Absent if the check has no operations to show. */
  readonly counterexample?: Proof;
}

export function findViolations<Proof extends Shaped & { readonly sentence: string }>(
  { validity, summary = '', violations = [], counterexamples = [], parts = {} }: CheckedPart<Proof>,
  check = 'other',
): readonly FoundViolation<Proof>[] {
  const found = [
    ...counterexamples.map((counterexample) => {
      const { shape = 'other', signature } = counterexampleName(counterexample);
      const { sentence } = counterexample;
      return { check: shape, ...(signature !== undefined && { rule: signature }), sentence, counterexample };
    }),
    ...Object.entries(parts).flatMap(([name, part]) => findViolations(part, name)),
  ];
  if (found.length > 0 || validity !== 'invalid') return found;
  if (violations.length > 0) return violations.map(({ name, sentence }) => ({ check, rule: name, sentence }));
  return [{ check, ...(check === 'custom' && { rule: customSignature(summary) }), sentence: summary }];
}
