// Under which faults and settings a finding appeared. Two bugs can have one signature, and only these tell them apart.

import { plural } from '../../../../checkers/plural.ts';
import type { Text } from '../../../../reports/document/document.ts';
import type { Campaign, CampaignFinding } from '../campaign.ts';
import { trialName } from '../trial-name.ts';
import { namedFaults } from './campaign-facts.ts';

/** The faults, and then one item for each trial that is the first with some value of a setting. `prefix` leads to the campaign's directory. */
export function circumstancesOf(
  finding: CampaignFinding,
  { plan }: Campaign,
  prefix: string,
): readonly Text[] {
  const { faults, settings = [] } = finding;
  const counted = (name: string, trials = 0): string =>
    trials === 0 ? name : `${name} (${plural(trials, 'trial')})`;
  const names = Object.keys(faults).sort((a, b) => (faults[b] ?? 0) - (faults[a] ?? 0));
  const faultTexts = namedFaults(names, plan).map((name) => counted(name, faults[name]));
  const byTrial = [...Map.groupBy(settings, ({ example }) => example.run ?? String(example.seed)).values()];
  return [
    ...(faultTexts.length === 0 ? [] : [`under ${faultTexts.join(', ')}`]),
    ...byTrial.flatMap((group) =>
      group.slice(0, 1).map(({ example: { faults, run, ...trial } }) => {
        const values = group.map(({ setting, trials }) => counted(setting, trials)).join(', ');
        const text = `with ${values}, as in ${trialName(trial)} (${faults.join(' + ') || 'no faults'})`;
        return run === undefined ? text : [`${text}; see `, { run: prefix + run }];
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
