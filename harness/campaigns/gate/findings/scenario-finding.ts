// A finding that is saved as a scenario: the scenario's file, with one more export that says how a gate tries it.

import * as v from 'valibot';
import { UsageError } from '../../../core/errors.ts';
import { shaped } from '../../../plan/config/json-text.ts';
import { parseDay } from '../../../plan/config/parse-day.ts';
import { typedObject } from '../../../plan/config/typed-object.ts';
import { findingMembers, memberLines } from '../../../plan/faults/saved-finding.ts';
import { exportsOf } from '../../../plan/user-files/user-file.ts';

/** Increased when a member changes its meaning or is removed. */
export const scenarioFindingFormat = 1;

const shape = typedObject({ format: v.literal(scenarioFindingFormat), ...findingMembers });

export type ScenarioFinding = v.InferOutput<typeof shape>;

/** Undefined for a module without a scenario, which others may import. Throws UsageError that names the file and the member. */
export async function readScenarioFinding(path: string): Promise<ScenarioFinding | undefined> {
  const { scenario, finding } = await exportsOf(path, 'the finding');
  if (scenario === undefined && finding === undefined) return undefined;
  if (scenario === undefined) throw new UsageError(`${path}: exports \`finding\`, but no \`scenario\``);
  if (finding === undefined)
    throw new UsageError(
      `${path}: has no export \`finding\`; move the scenario elsewhere, and save a failing run of it with "faultline keep"`,
    );
  const format = Object(finding).format as unknown;
  if (typeof format === 'number' && format > scenarioFindingFormat)
    throw new UsageError(`${path}: has format ${format}, which needs a newer version of Faultline`);
  const parsed = shaped(finding, shape, `${path}: finding`);
  return { ...parsed, failedOn: parseDay(parsed.failedOn, `${path}: finding: failedOn`) };
}

/** A scenario's source with this finding, in place of any that it had. */
export function withFinding(source: string, finding: ScenarioFinding): string {
  const scenario = source.replace(/^export const finding = \{$[^]*?^\};?$\n*/m, '').trimEnd();
  return `${scenario}\n\nexport const finding = {\n${memberLines(finding)}\n};\n`;
}
