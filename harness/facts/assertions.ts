// Assertions inside a store, from JSON lines in the format of the Antithesis SDKs.

import { type Checker, type CheckResult, distinctViolations } from '../../checkers/checker.ts';
import { plural } from '../../checkers/plural.ts';
import { type AssertionLine, parseAssertionOutput } from './assertion-lines.ts';

export const assertionsPart = 'assertions';

/** Precedes an assertion's message in results and in `--allow`. */
export const assertionPrefix = 'assertion:';

export type AssertionKind = 'always' | 'unreachable' | 'sometimes' | 'reachable';

/** One assertion, aggregated over all nodes and restarts in a run. */
export type Assertion = {
  readonly kind: AssertionKind;
  readonly message: string;
  /** `file:line`, if the SDK reported it. */
  readonly location?: string;
  /** How often the condition was true and false. Both are 0 if the assertion was only declared. */
  readonly passes: number;
  readonly failures: number;
  /** The first failure of an `always` or an `unreachable`. */
  readonly example?: Failure;
};

type Failure = { readonly node: string; readonly details: string };

const maxDetailsLength = 300;

/** `malformed` has a sentence for each node whose output was not fully understood. */
export function collectAssertions(outputs: ReadonlyMap<string, string>): {
  readonly assertions: readonly Assertion[];
  readonly malformed: readonly string[];
} {
  const byId = new Map<string, Assertion>();
  const malformed: string[] = [];
  for (const [node, output] of outputs) {
    const { lines, problem } = parseAssertionOutput(output);
    if (problem !== undefined) malformed.push(`${node} ${problem}`);
    for (const line of lines) {
      const id = `${kindOf(line)} ${line.id || line.message}`;
      byId.set(id, withLine(byId.get(id), line, node));
    }
  }
  return { assertions: [...byId.values()], malformed };
}

function kindOf({ assert_type: type, must_hit: mustHit, condition }: AssertionLine): AssertionKind {
  if (type !== 'reachability') return type;
  return (mustHit ?? condition) ? 'reachable' : 'unreachable';
}

function withLine(before: Assertion | undefined, line: AssertionLine, node: string): Assertion {
  const { message, hit, condition, location, details } = line;
  const kind = kindOf(line);
  const place = location?.file ? { location: `${location.file}:${location.begin_line ?? 0}` } : {};
  const known = before ?? { kind, message, ...place, passes: 0, failures: 0 };
  if (!hit) return known;
  if (kind === 'reachable' || (kind !== 'unreachable' && condition))
    return { ...known, passes: known.passes + 1 };
  const failed = { ...known, failures: known.failures + 1 };
  if (isCoverage(known) || known.example !== undefined) return failed;
  const text = JSON.stringify(details ?? {}).slice(0, maxDetailsLength);
  return { ...failed, ...place, example: { node, details: text === '{}' ? '' : text } };
}

/** Coverage assertions describe states that a test should reach. They are never violations. */
export function isCoverage({ kind }: Pick<Assertion, 'kind'>): boolean {
  return kind === 'sometimes' || kind === 'reachable';
}

function failureSentence({ kind, message, location }: Assertion, { node, details }: Failure): string {
  const what = kind === 'always' ? 'failed the assertion' : 'reached the unreachable assertion';
  const where = location === undefined ? '' : ` (${location})`;
  return `${node} ${what} "${message}"${where}${details && `: ${details}`}`;
}

/** `allow` names the assertions that may fail. */
export function assertionChecker(assertions: readonly Assertion[], allow: readonly string[] = []): Checker {
  return {
    name: assertionsPart,
    async check() {
      const allowed = allow
        .filter((kind) => kind.startsWith(assertionPrefix))
        .map((kind) => assertionName(kind.slice(assertionPrefix.length)));
      const failed = assertions.flatMap((each) =>
        each.example
          ? { name: assertionName(each.message), sentence: failureSentence(each, each.example) }
          : [],
      );
      const violations = distinctViolations(failed.filter(({ name }) => !allowed.includes(name)));
      if (violations.length === 0)
        return validResult(
          assertions,
          failed.map(({ name }) => name),
        );
      const sentences = violations.slice(0, 3).map(({ sentence }) => sentence);
      const more = violations.length > 3 ? [`${plural(violations.length - 3, 'more assertion')} failed`] : [];
      return {
        validity: 'invalid',
        summary: [...sentences, ...more].join('; '),
        violations,
        details: assertions,
      };
    },
  };
}

/** Hyphens replace spaces and commas, so that the name can be part of a list on the command line. */
export function assertionName(message: string): string {
  return assertionPrefix + message.trim().replace(/[\s,]+/g, '-');
}

function validResult(assertions: readonly Assertion[], allowedFailures: readonly string[]): CheckResult {
  const goals = assertions.filter(isCoverage);
  const covered = goals.filter(({ passes }) => passes > 0).length;
  const coverage =
    goals.length === 0
      ? ''
      : `; ${covered} of ${goals.length} "sometimes" and "reachable" assertions were covered`;
  const caveat =
    allowedFailures.length === 0
      ? undefined
      : `failed but allowed: ${[...new Set(allowedFailures)].join(', ')}`;
  // An `always` that was only declared shows nothing, and a `sometimes` cannot fail.
  const held = assertions.filter(
    ({ kind, passes, example }) =>
      example === undefined && (kind === 'unreachable' || (kind === 'always' && passes > 0)),
  );
  return {
    validity: 'valid',
    evidence: { count: held.length, unit: 'assertions' },
    summary: `${caveat ?? 'no assertion failed'}${coverage}`,
    ...(caveat !== undefined && { caveat }),
    details: assertions,
  };
}
