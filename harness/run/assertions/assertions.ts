// Assertions inside a store, from JSON lines in the format of the Antithesis SDKs. Pure.

import * as v from 'valibot';
import type { Checker } from '../../../checkers/checker.ts';
import { plural } from '../../../checkers/plural.ts';

export const assertionsPart = 'assertions';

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
  readonly example?: { readonly node: string; readonly details: string };
};

const assertionSchema = v.object({
  assert_type: v.picklist(['always', 'sometimes', 'reachability']),
  message: v.string(),
  condition: v.boolean(),
  hit: v.optional(v.boolean(), true),
  must_hit: v.optional(v.boolean()),
  id: v.nullish(v.string()),
  location: v.nullish(v.object({ file: v.nullish(v.string()), begin_line: v.nullish(v.number()) })),
  details: v.optional(v.unknown()),
});

type AssertionLine = v.InferOutput<typeof assertionSchema>;

const maxDetailsLength = 300;

/** `malformed` has a sentence for each node that wrote an assertion that cannot be understood. */
export function collectAssertions(outputs: ReadonlyMap<string, string>): {
  readonly assertions: readonly Assertion[];
  readonly malformed: readonly string[];
} {
  const byId = new Map<string, Assertion>();
  const malformed = new Map<string, string>();
  for (const [node, output] of outputs) {
    for (const text of output.split('\n')) {
      const content = assertionIn(text);
      if (content === undefined) continue;
      const parsed = v.safeParse(assertionSchema, content);
      if (parsed.success) {
        const line = parsed.output;
        const id = `${kindOf(line)} ${line.id || line.message}`;
        byId.set(id, withLine(byId.get(id), line, node));
      } else if (!malformed.has(node)) {
        const [issue] = parsed.issues;
        malformed.set(node, `${node} wrote a malformed assertion (${v.getDotPath(issue)}: ${issue.message})`);
      }
    }
  }
  return { assertions: [...byId.values()], malformed: [...malformed.values()] };
}

/** Undefined for the SDKs' other events, and for a line that a kill truncated. */
function assertionIn(text: string): unknown {
  try {
    return text.includes('antithesis_assert') ? Object(JSON.parse(text)).antithesis_assert : undefined;
  } catch {
    return undefined;
  }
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

export function assertionChecker(assertions: readonly Assertion[]): Checker {
  return {
    name: assertionsPart,
    async check() {
      const failed = assertions.flatMap(({ kind, message, location, example }) => {
        if (example === undefined) return [];
        const what = kind === 'always' ? 'failed the assertion' : 'reached the unreachable assertion';
        const where = location === undefined ? '' : ` (${location})`;
        return [`${example.node} ${what} "${message}"${where}${example.details && `: ${example.details}`}`];
      });
      if (failed.length > 0) {
        const more = failed.length > 3 ? [`${plural(failed.length - 3, 'more assertion')} failed`] : [];
        return {
          validity: 'invalid',
          summary: [...failed.slice(0, 3), ...more].join('; '),
          details: assertions,
        };
      }
      const goals = assertions.filter(isCoverage);
      const covered = goals.filter(({ passes }) => passes > 0).length;
      const coverage =
        goals.length === 0
          ? ''
          : `; ${covered} of ${goals.length} "sometimes" and "reachable" assertions were covered`;
      return { validity: 'valid', summary: `no assertion failed${coverage}`, details: assertions };
    },
  };
}
