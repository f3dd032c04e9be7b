// Whether any run of a gate has read a setting that another never did.

import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { settingNames } from '../../plan/system-settings.ts';
import { settingSignature } from '../../verdict/notes/unused-settings.ts';
import type { Campaign } from '../fuzz/campaign.ts';
import { flagValue } from './matrix.ts';
import type { TestOutcome } from './test-outcome.ts';

export function hasReadSetting(
  tests: readonly TestOutcome[],
  campaign: Campaign | undefined,
  { signature }: ExcusedEvent,
): boolean {
  const hasRead = (given: string | undefined, events: readonly ExcusedEvent[] = []): boolean =>
    settingNames(given).map(settingSignature).includes(signature) &&
    events.every((event) => event.signature !== signature);
  if (
    campaign !== undefined &&
    campaign.validTrials > 0 &&
    hasRead(campaign.plan.space['settings']?.join(), campaign.excused)
  )
    return true;
  return tests.some(
    ({ testCase, attempt }) =>
      attempt?.conclusion === 'valid' && hasRead(flagValue(testCase.words, '--settings'), attempt.excused),
  );
}
