// Parses the JSON lines that the Antithesis SDKs write. A failure must survive whatever else is wrong with its line. Pure.

import * as v from 'valibot';

/** Python's SDK writes the condition as it was passed, such as a list. */
const condition = v.union([
  v.boolean(),
  v.pipe(
    v.nullable(v.number()),
    v.transform((value) => Boolean(value)),
  ),
  v.pipe(
    v.custom<string | object>(
      (value) => typeof value === 'object' || (typeof value === 'string' && !/^false$/i.test(value)),
    ),
    v.transform((value) => Object.keys(value).length > 0),
  ),
]);

const essentials = v.object({
  assert_type: v.picklist(['always', 'sometimes', 'reachability']),
  message: v.string(),
  condition,
  hit: v.optional(v.boolean(), true),
  must_hit: v.optional(v.boolean()),
});

const lineSchema = v.object({
  ...essentials.entries,
  id: v.nullish(v.string()),
  location: v.nullish(v.object({ file: v.nullish(v.string()), begin_line: v.nullish(v.number()) })),
  details: v.optional(v.unknown()),
});

export type AssertionLine = v.InferOutput<typeof lineSchema>;

export interface ParsedOutput {
  readonly lines: readonly AssertionLine[];
  /** The first thing that was wrong with the output, as a clause that follows the node's name. */
  readonly problem: string | undefined;
}

export function parseAssertionOutput(output: string): ParsedOutput {
  // A writer that was killed may leave half a line, to which the next one appends.
  const texts = output
    .split(/[\n\0]+|(?=\{\s*"antithesis_\w+"\s*:)/)
    .filter((text) => text.includes('"antithesis_assert"'));
  const parsed = texts.map(parseLine);
  // A process that keeps writing at its old offset leaves a hole.
  const truncation = output.includes('\0')
    ? 'may have lost assertions: one of its processes truncated the file of another'
    : undefined;
  return {
    lines: parsed.flatMap(({ line }) => line ?? []),
    problem: parsed.find(({ problem }) => problem !== undefined)?.problem ?? truncation,
  };
}

function parseLine(text: string): { readonly line: AssertionLine | undefined; readonly problem?: string } {
  const event = parseJson(text);
  if (event === undefined) {
    const members = readableMembers(text);
    if (text.trimEnd().endsWith('}}'))
      return { line: essentialsOf(members), problem: 'wrote a malformed assertion (not valid JSON)' };
    // A kill cut the line. Without `hit` it may be a declaration, whose condition is always false.
    return { line: 'hit' in members ? essentialsOf(members) : undefined };
  }
  const content: unknown = Object(event).antithesis_assert;
  if (content === undefined) return { line: undefined };
  const parsed = v.safeParse(lineSchema, content);
  if (parsed.success) return { line: parsed.output };
  const [issue] = parsed.issues;
  return {
    line: essentialsOf(content),
    problem: `wrote a malformed assertion (${v.getDotPath(issue)}: ${issue.message})`,
  };
}

function essentialsOf(content: unknown): AssertionLine | undefined {
  const parsed = v.safeParse(essentials, content);
  return parsed.success ? parsed.output : undefined;
}

const jsonString = String.raw`"(?:[^"\\]|\\.)*"`;
const nonFinite = new RegExp(String.raw`(${jsonString})|-?\b(?:infinity|inf|nan)\b`, 'gi');
const essentialMember = new RegExp(
  String.raw`"(${Object.keys(essentials.entries).join('|')})"\s*:\s*(true|false|${jsonString})`,
  'g',
);

/** Undefined if the text is not JSON. Python and C print non-finite numbers as bare words, which become strings. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text.replace(nonFinite, (word, quoted: string | undefined) => quoted ?? `"${word}"`));
  } catch {
    return undefined;
  }
}

function readableMembers(text: string): object {
  // The first occurrence wins, because the details may have members with the same names.
  const found = [...text.matchAll(essentialMember)].reverse();
  return Object.fromEntries(found.map(([, name, value = '']) => [name, parseJson(value)]));
}
