// Under which faults and settings a finding appeared. Two bugs can have one signature, and only these tell them apart.

import { plural } from '../../../../checkers/plural.ts';
import { groupBy } from '../../../core/group-by.ts';
import type { Campaign, CampaignFinding, ExampleTrial } from '../campaign.ts';
import { namedFaults } from './campaign-facts.ts';

export interface Circumstance {
  /** Such as `with sync=lazy (3 trials), as in seed 4 (power)`. */
  readonly text: string;
  readonly example?: ExampleTrial;
}

/** The faults, and then one entry for each trial that is the first with some value of a setting. */
export function circumstancesOf(
  { faults = {}, settings = [] }: CampaignFinding,
  { plan }: Campaign,
): readonly Circumstance[] {
  const counted = (name: string, trials: number): string => `${name} (${plural(trials, 'trial')})`;
  const names = Object.keys(faults).sort((a, b) => (faults[b] ?? 0) - (faults[a] ?? 0));
  const faultTexts = namedFaults(names, plan).map((name) =>
    faults[name] ? counted(name, faults[name]) : name,
  );
  const byTrial = [...groupBy(settings, ({ example }) => example.run ?? String(example.seed)).values()];
  return [
    ...(faultTexts.length === 0 ? [] : [{ text: `under ${faultTexts.join(', ')}` }]),
    ...byTrial.flatMap((group) =>
      group.slice(0, 1).map(({ example }) => {
        const values = group.map(({ setting, trials }) => counted(setting, trials)).join(', ');
        return {
          text: `with ${values}, as in seed ${example.seed} (${example.faults.join(' + ') || 'no faults'})`,
          example,
        };
      }),
    ),
  ];
}

/** The settings that all of its trials had, although the campaign drew other values too. */
export function commonSettings(
  { trials, settings = [] }: CampaignFinding,
  { plan }: Campaign,
): readonly string[] {
  const nameOf = (setting: string): string | undefined => setting.split('=')[0];
  const varies = (setting: string): boolean =>
    (plan.space['settings'] ?? []).some((other) => other !== setting && nameOf(other) === nameOf(setting));
  return settings
    .filter((each) => each.trials === trials && varies(each.setting))
    .map(({ setting }) => setting);
}
