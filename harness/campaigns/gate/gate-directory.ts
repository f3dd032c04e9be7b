// A gate's directory: gate.json, one directory per test, and the reports.

import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { UsageError } from '../../core/errors.ts';
import { writeJsonAtomically } from '../../core/write-atomically.ts';
import { jsonOf, shaped } from '../../plan/config/json-text.ts';
import { locatedJson } from '../../run-directory/result-location.ts';
import { migrateGate } from '../../stored/gate.ts';
import { campaignShape } from '../fuzz/campaign.ts';
import { campaignKind, runsOfFindings } from '../fuzz/campaign-directory.ts';
import { findingPictures, type RunDetails, wrongResultsOf } from '../fuzz/reports/finding-pictures.ts';
import { attemptShape, isWrongResult, signatureOf } from '../runner/attempt.ts';
import { omissionsShape } from '../runner/checklist-shape.ts';
import { readCauses } from '../runner/found-causes.ts';
import { type Gate, gateFormat } from './gate.ts';
import { newViolationOf, testOutcome } from './test-outcome.ts';

export const gateFile = 'gate.json';

/** Many failed tests usually have one bug. */
const maxDrawnTests = 3;

const texts = v.array(v.string());

/** The members that reports and commands use. A test's name is also the name of its directory. */
const gateSchema = v.looseObject({
  format: v.literal(gateFormat),
  startedAt: v.string(),
  policy: v.looseObject({}),
  fuzz: v.exactOptional(v.record(v.string(), v.union([v.string(), v.number(), v.boolean()]))),
  campaign: v.exactOptional(campaignShape),
  notes: v.exactOptional(texts),
  omissions: v.exactOptional(omissionsShape),
  blockedBy: v.exactOptional(v.string()),
  commits: v.exactOptional(texts),
  cells: v.array(
    v.looseObject({
      name: v.pipe(v.string(), v.regex(/^(?!\.+$)[\w.-]+$/)),
      workload: v.string(),
      scenario: v.exactOptional(v.string()),
      system: v.string(),
      environment: v.string(),
      faults: texts,
      settings: v.exactOptional(texts),
      additions: v.exactOptional(texts),
      neverValid: v.exactOptional(texts),
      warnings: v.exactOptional(texts),
      upgrade: v.exactOptional(v.object({ from: v.string(), to: v.string() })),
      seed: v.number(),
      words: texts,
    }),
  ),
  results: v.record(
    v.string(),
    v.looseObject({ attempts: v.array(v.omit(attemptShape, ['availability', 'recoveryMs'])) }),
  ),
});

export function campaignDirectoryOf(gateDirectory: string): string {
  return join(gateDirectory, campaignKind);
}

export async function readGateDetails(gate: Gate, directory: string): Promise<RunDetails> {
  const { results, campaign = { findings: [] } } = gate;
  const tests = Object.values(results).flatMap(({ attempts }) =>
    attempts.flatMap(({ folder }) => folder ?? []),
  );
  const trials = runsOfFindings(campaign).map((run) => `${campaignKind}/${run}`);
  const ofTests = gate.cells.flatMap((testCase) => {
    const test = testOutcome(testCase, gate, gate.startedAt.slice(0, 10));
    const [folder, violation] = [test.attempt?.folder, newViolationOf(test)];
    // gate.json is untrusted, so a path must not leave its directory.
    if (folder === undefined || folder.split('/').includes('..') || violation === undefined) return [];
    return isWrongResult(violation) ? [[folder, signatureOf(violation)] as const] : [];
  });
  const drawn = [...ofTests.slice(0, maxDrawnTests), ...wrongResultsOf(campaign, `${campaignKind}/`)];
  return {
    pictures: await findingPictures(drawn, directory),
    causes: await readCauses(directory, [...tests, ...trials]),
  };
}

export function writeGate(directory: string, gate: Gate): void {
  writeJsonAtomically(join(directory, gateFile), gate);
}

/** What `--json` prints. */
export function printedGate(directory: string): string {
  return locatedJson(JSON.parse(readFileSync(join(directory, gateFile), 'utf8')) as Gate, directory);
}

/** Throws UsageError if the directory has no gate. */
export async function readGate(directory: string): Promise<Gate> {
  const path = join(directory, gateFile);
  const text = await readFile(path, 'utf8').catch(({ code, message }: NodeJS.ErrnoException) => {
    const isNone = code === 'ENOENT';
    throw new UsageError(
      isNone ? `${directory}: is not a gate directory (no ${gateFile})` : `${path}: ${message}`,
    );
  });
  const gate = migrateGate(jsonOf(text, path));
  shaped(gate, gateSchema, path);
  return gate as Gate;
}
