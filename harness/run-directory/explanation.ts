// The files in which `faultline why` saves a violation's cause and the evidence for it, for the reports of the minimized run and
// of the original one.

import { readFile } from 'node:fs/promises';
import * as v from 'valibot';
import { fileInDirectory } from '../run-directory/file-in-directory.ts';
import { migrateExplanation } from '../stored/explanation.ts';

export const explanationFile = 'explanation.json';
/** In the directory of the original run. */
export const minimizedFile = 'minimized.json';

export const frameSchema = v.object({
  function: v.string(),
  file: v.exactOptional(v.string()),
  line: v.exactOptional(v.number()),
  /** Set for the store's own code, as opposed to runtimes and third-party libraries. */
  isOwn: v.exactOptional(v.literal(true)),
  /** The line's text, if the file is in the user's project. */
  source: v.exactOptional(v.string()),
});

const codeSchema = v.object({
  /** Innermost first. */
  stack: v.array(frameSchema),
  /** The store's functions that ran for the operation before this step and had returned, in order. */
  returned: v.array(frameSchema),
  /** For a reply: the store's functions that other threads ran since the request, except threads with I/O for other operations, and functions that ran for all of them. */
  elsewhere: v.optional(v.array(frameSchema), []),
});

const stepSchema = v.object({
  /** Nanoseconds since the start of the history. */
  time: v.pipe(v.number(), v.finite()),
  kind: v.picklist(['message', 'disk', 'log', 'failure']),
  /** Absent for the client. */
  from: v.exactOptional(v.string()),
  /** The receiver of a message; absent for the client. */
  to: v.exactOptional(v.string()),
  text: v.string(),
  isUndelivered: v.exactOptional(v.literal(true)),
  /** The step may belong to another operation. */
  isUncertain: v.exactOptional(v.literal(true)),
  /** Such as the start of a sync, whose end is a step too. */
  isDetail: v.exactOptional(v.literal(true)),
  /** The value of `replay --debug` for this step. */
  moment: v.exactOptional(v.string()),
  code: v.exactOptional(codeSchema),
});

const highlightSchema = v.object({
  text: v.string(),
  /** The step happened, but that it caused the violation is a guess. */
  isGuess: v.exactOptional(v.literal(true)),
  step: stepSchema,
});

const diagramSchema = v.object({
  title: v.string(),
  /** The number of the operation that it follows. */
  operation: v.exactOptional(v.number()),
  steps: v.array(stepSchema),
  notes: v.array(v.string()),
});

const logSchema = v.object({ title: v.string(), lines: v.array(v.string()) });

const evidenceSchema = v.object({
  /** What the nodes logged after a fault, the most telling first. */
  exceptions: v.exactOptional(v.array(v.object({ text: v.string(), stack: v.array(frameSchema) }))),
  /** The steps that matter most, the most telling first. */
  highlights: v.array(highlightSchema),
  diagrams: v.array(diagramSchema),
  /** Those between the first and the last operation of the violation. */
  elections: v.exactOptional(v.array(stepSchema)),
  /** The nodes' logs around a violation that has no steps, or the Raft messages that led to it. */
  logs: v.exactOptional(v.array(logSchema)),
  /** What could not be shown, and why. */
  gaps: v.array(v.string()),
});

const explanationSchema = v.object({
  format: v.literal(1),
  /** The faults and operations that reproduce the violation. */
  sentence: v.string(),
  /** What the reruns have shown about these faults, such as that none is needed. */
  faultNeed: v.exactOptional(v.string()),
  /** Which of the run's violations it explains. */
  signature: v.exactOptional(v.string()),
  /** The run directory, as `why` printed it. */
  directory: v.string(),
  ...evidenceSchema.entries,
});

const minimizedSchema = v.object({
  format: v.literal(1),
  /** The directory of the minimized run, relative to that of the original one. */
  path: v.pipe(v.string(), v.regex(/^[^/]/)),
  explanation: explanationSchema,
});

export type Minimized = v.InferOutput<typeof minimizedSchema>;
export type Frame = v.InferOutput<typeof frameSchema>;
export type StepCode = v.InferOutput<typeof codeSchema>;
export type Step = v.InferOutput<typeof stepSchema>;
export type Diagram = v.InferOutput<typeof diagramSchema>;
export type LogExcerpt = v.InferOutput<typeof logSchema>;
export type Evidence = v.InferOutput<typeof evidenceSchema>;
export type Explanation = v.InferOutput<typeof explanationSchema>;

export const noEvidence: Evidence = { highlights: [], diagrams: [], gaps: [] };

/** Undefined if the run has no such file. `warn` is told if the file is invalid. */
export function readExplanation(
  directory: string,
  warn: (text: string) => void,
): Promise<Explanation | undefined> {
  return readOptional(directory, explanationFile, explanationSchema, warn);
}

/** Undefined unless `why` has minimized this run. `warn` is told if the file is invalid. */
export function readMinimized(
  directory: string,
  warn: (text: string) => void,
): Promise<Minimized | undefined> {
  return readOptional(directory, minimizedFile, minimizedSchema, warn);
}

async function readOptional<Output>(
  directory: string,
  file: string,
  schema: v.GenericSchema<unknown, Output>,
  warn: (text: string) => void,
): Promise<Output | undefined> {
  const text = await readFile(await fileInDirectory(directory, file), 'utf8').catch(() => undefined);
  if (text === undefined) return undefined;
  const parsed = v.safeParse(
    v.pipe(v.string(), v.parseJson(), v.transform(migrateExplanation), schema),
    text,
  );
  if (parsed.success) return parsed.output;
  warn(`${file} is invalid, so the report leaves it out: ${parsed.issues[0].message}`);
  return undefined;
}
