// What a trial must cover by itself, and what it may leave to the other trials of its campaign. Pure.

import type { UnknownReason } from '../../../../checkers/checker.ts';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import type { TestRun } from '../../../run/finished-run.ts';

/**
 * Whether the whole run was checked without a violation, and the store worked before and after the faults. Unlike a test, a trial
 * need not see each of its faults take effect, or a mutant's bug.
 */
export function isValidTrial({ result, verdict, problems }: TestRun): boolean {
  if (verdict.partial || problems.length > 0 || verdict.conclusion === 'violation') return false;
  const { coverage, ...others } = result.parts ?? {};
  const isCovered = coverage?.validity === 'valid' || coverage?.lacks?.every(isLeftToCampaign) === true;
  return isCovered && Object.values(others).every(({ validity }) => validity === 'valid');
}

function isLeftToCampaign(lack: UnknownReason): boolean {
  return faultWithoutEffect(lack) !== undefined || (lack.of === 'function' && lack.when === 'during');
}

function faultWithoutEffect(lack: UnknownReason): string | undefined {
  return lack.of === 'fault' || lack.of === 'links' ? lack.name : undefined;
}

export function unusedFaultsOf({ plan, history, result }: TestRun): readonly string[] {
  const lacking = result.parts?.['coverage']?.lacks?.map(faultWithoutEffect) ?? [];
  const applied = faultCalls(history).filter(({ outcome }) => outcome.status === 'applied');
  return plan.faults
    .filter(({ name, from }) => lacking.includes(name) || !applied.some(({ f }) => from.includes(f)))
    .map(({ name }) => name);
}
