// An adapter's `node.settings`, which notice what it reads. A misspelled name would otherwise put `undefined` on a command line.

import { inspect } from 'node:util';
import { UsageError } from '../../../harness/core/errors.ts';
import { didYouMean } from '../../../harness/core/nearest-word.ts';
import type { SettingValue, SettingValues } from '../../../harness/core/system.ts';

/** `await`, `JSON.stringify` and `util.inspect` look for these on any object. */
const probedNames = ['then', 'toJSON', 'href'];

/** Adds each name that is read to `reads`. Reading an undeclared setting throws UsageError. */
export function watchedSettings(given: SettingValues, reads: Set<string>): SettingValues {
  const values = { ...given };
  const read = (name: string): SettingValue | undefined => {
    reads.add(name);
    if (name in values) return values[name];
    const advice =
      didYouMean(name, Object.keys(values)) ||
      `; list its values, as in settings: { '${name}': [10, 1000] }, or first check '${name}' in node.settings`;
    throw new UsageError(`the adapter reads the unknown setting '${name}'${advice}`);
  };
  const get = (target: object, name: string | symbol): unknown =>
    typeof name === 'symbol' || name in target || probedNames.includes(name)
      ? Reflect.get(target, name)
      : read(name);
  // Only the prototype is a proxy, so that the values can still be cloned.
  const settings: SettingValues = Object.create(new Proxy({ [inspect.custom]: () => values }, { get }));
  for (const name of Object.keys(values))
    Object.defineProperty(settings, name, {
      enumerable: true,
      configurable: true,
      get: () => read(name),
      set(value: SettingValue) {
        values[name] = value;
      },
    });
  return settings;
}
