// Refuses the settings that a test cannot follow.

import { UsageError } from '../../core/errors.ts';
import { givenSettings, type TestConfig, withDefaults } from '../config/test-config.ts';
import type { Setting } from './setting.ts';
import { runningSettings, settings } from './settings.ts';

/** Throws UsageError for a setting of another environment or kind of system, without which the test would run on something else. */
export function refuseMisplacedSettings(config: TestConfig): void {
  const { environment, bin } = withDefaults(config);
  for (const { setting, value } of givenSettings(config)) {
    if (value === false) continue;
    const refusal = (purpose: string) => new UsageError(`--${setting.flag} is for ${purpose}`);
    for (const { environments, isMaelstrom } of setting.usedBy) {
      // A library user's own environment may wrap any of the others.
      if (typeof environment === 'string' && environments?.includes(environment) === false)
        throw refusal(
          `--env ${environments.join(' or ')}, not ${environment}; choose that environment, or remove the flag`,
        );
      if (isMaelstrom === true && bin === undefined)
        throw refusal('Maelstrom nodes; add --bin, or remove the flag');
      if (isMaelstrom === false && bin !== undefined)
        throw refusal('the built-in register; remove it, or --bin');
    }
  }
}

/** Undefined if no environment refuses the flag. */
export function environmentsOfFlag(flag: string): readonly string[] | undefined {
  const all: readonly Setting[] = [...Object.values(settings), ...Object.values(runningSettings)];
  const scopes = all.find((setting) => setting.flag === flag)?.usedBy;
  return scopes?.find(({ environments }) => environments !== undefined)?.environments;
}
