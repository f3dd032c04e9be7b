// A saved finding: a small file in the user's repository, which a gate reruns. It holds the test, the timed faults, the
// seed and a description of the violation.

import * as v from 'valibot';
import { parseTrigger, type Trigger, triggerEvents } from '../../../checkers/faults/trigger.ts';
import type { Json } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import { withLowerCaseFault } from '../../nemesis/fault-targets.ts';
import { migrateFinding } from '../../stored/finding.ts';
import { shaped } from '../config/json-text.ts';
import { parseDay } from '../config/parse-day.ts';
import type { SavedConfig } from '../config/saved-config.ts';
import { typedObject } from '../config/typed-object.ts';
import { configFromArgv, splitCommand } from '../flags/config-command.ts';
import type { FaultRecording } from './fault-recording.ts';

/** Increased when a member changes its meaning or is removed. */
export const findingFormat = 2;

export const milliseconds = v.pipe(v.number(), v.minValue(0));
export const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const text = v.pipe(v.string(), v.nonEmpty());

export const faultsShape = v.array(v.pipe(text, v.transform(withLowerCaseFault)));

export const triggerShape = v.custom<Trigger>(
  (value) => parseTrigger(value as Json) !== undefined,
  `expected a trigger such as {"when":"after","node":"n1","event":"vote"}, with one of these events: ${triggerEvents.join(', ')}`,
);

/** The fault calls, timed from the start of the fault phase. */
export const callsShape = v.array(
  typedObject({
    atMs: milliseconds,
    tookMs: v.optional(milliseconds, 0),
    f: v.pipe(text, v.toLowerCase()),
    value: v.exactOptional(v.custom<Json>(() => true)),
    trigger: v.exactOptional(triggerShape),
  }),
);

/** The members of every saved finding, whether it is a schedule or a scenario. */
export const findingMembers = {
  /** The violation, described as steps to reproduce it. */
  violation: text,
  /** Its kinds, as in `results.json`. */
  kinds: v.pipe(v.array(text), v.minLength(1)),
  /** The last day on which the test failed, such as 2027-03-12. */
  failedOn: v.string(),
  /** The command without faults and seed. Paths are relative to the parent of the findings directory. */
  test: v.pipe(v.string(), v.startsWith('faultline test ')),
  /** The seed of the first try. Later tries count up from it. */
  seed: nonNegativeInteger,
  /** Enough tries to reproduce the violation reliably for as long as the bug exists. */
  tries: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(1000)),
  /** How often it reproduced when it was saved, if that was measured. */
  reproduced: v.exactOptional(
    v.pipe(
      typedObject({ failures: nonNegativeInteger, runs: nonNegativeInteger }),
      v.check(({ failures, runs }) => failures <= runs, 'failures must not exceed runs'),
    ),
  ),
};

const shape = typedObject({
  format: v.literal(findingFormat),
  ...findingMembers,
  nodes: v.array(text),
  faults: faultsShape,
  /** How long operations run with these faults. */
  lengthMs: milliseconds,
  calls: callsShape,
});

export type KeptFinding = v.InferOutput<typeof shape>;

/** Throws UsageError that names the file and the member. */
export function parseFinding(json: unknown, path: string): KeptFinding {
  const format = Object(json).format as unknown;
  if (typeof format === 'number' && format > findingFormat)
    throw new UsageError(`${path}: has format ${format}, which needs a newer version of Faultline`);
  const finding = shaped(migrateFinding(json), shape, path);
  return { ...finding, failedOn: parseDay(finding.failedOn, `${path}: failedOn`) };
}

/** The test without its faults and seed. Throws UsageError. */
export function configOfFinding({ test }: Pick<KeptFinding, 'test'>): SavedConfig {
  return configFromArgv(splitCommand(test));
}

/** Formats a finding with one line per member and one per fault call. */
export function findingText({ calls, ...members }: KeptFinding): string {
  const rows = calls.map((call) => `    ${inLine(call)}`).join(',\n');
  return `{\n${memberLines(members)}\n  "calls": [${rows === '' ? '' : `\n${rows}\n  `}]\n}\n`;
}

/** One indented line for each member, with a comma. */
export function memberLines(members: object): string {
  return Object.entries(members)
    .map(([name, value]) => `  ${JSON.stringify(name)}: ${inLine(value)},`)
    .join('\n');
}

function inLine(value: unknown): string {
  return JSON.stringify(value, null, 1).replaceAll(/\n\s*/g, ' ');
}

/** For `--faults`. */
export function recordingOf({ test, nodes, faults, seed, lengthMs, calls }: KeptFinding): FaultRecording {
  const firstStartLoss = splitCommand(test).includes('--first-start-loss');
  return { nodes, faults, seed, lengthMs, calls, isFinding: true, ...(firstStartLoss && { firstStartLoss }) };
}
