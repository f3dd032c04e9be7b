// The `node.settings` of a pinned adapter. A misspelled name would otherwise put `undefined` on a command line.

import { UsageError } from '../../../harness/core/errors.ts';
import { didYouMean } from '../../../harness/core/nearest-word.ts';
import type { SettingValues } from '../../../harness/core/system.ts';

/** `await`, `JSON.stringify` and `util.inspect` look for these on any object. */
const probedNames = ['then', 'toJSON', 'href'];

/** Reading an undeclared setting throws UsageError. */
export function strictSettings(values: SettingValues): SettingValues {
  const get = (target: object, name: string | symbol): unknown => {
    if (typeof name === 'symbol' || name in target || probedNames.includes(name))
      return Reflect.get(target, name);
    const advice = didYouMean(name, Object.keys(values)) || '; list its values in the field settings';
    throw new UsageError(`the adapter reads the unknown setting '${name}'${advice}`);
  };
  // Only the prototype is a proxy, so that the values can still be cloned.
  return Object.setPrototypeOf({ ...values }, new Proxy({}, { get })) as SettingValues;
}
