// A test that was recorded without deletes is repeated without them, even if its system has gained `delete` since. Other calls would
// change what its seed and its faults bring about.

import { systemNamed } from '../../../cluster/systems/registry.ts';
import type { TestConfig } from '../config/test-config.ts';
import type { FaultRecording } from '../faults/fault-recording.ts';
import { currentVersion } from './recorded-version.ts';
import { isInVersion } from './table.ts';

/** `loaded` is the system of the config's file. */
export function withRecordedDeletes<Config extends TestConfig>(
  config: Config,
  { hasDeletes }: { readonly hasDeletes?: boolean },
  loaded: TestConfig['system'] = config.system,
): Config {
  const system = typeof loaded === 'string' ? systemNamed(loaded) : loaded;
  return system?.deletesRegisters && !hasDeletes ? withoutDeletes(config) : config;
}

/** Every recording of an adapter that can have deletes names its version. */
export function isHandWritten({ writtenFor }: FaultRecording): boolean {
  return writtenFor === undefined;
}

/** Under the pins before mixed deletes, a hand-written schedule has deletes only if it asks for them. Otherwise returns its input. */
export function withScheduledDeletes(
  config: TestConfig,
  recording: FaultRecording,
  loaded: TestConfig['system'],
): TestConfig {
  const version = currentVersion(config, loaded);
  const isOlder = version !== undefined && !isInVersion('mixed-deletes', version);
  return isOlder && isHandWritten(recording) ? withRecordedDeletes(config, recording, loaded) : config;
}

/** For a system that has `delete`. A test that gets no deletes anyway stays as it is, since it would warn of the flag. */
export function withoutDeletes<Config extends TestConfig>(config: Config): Config {
  const { workload, consistency = 'linearizable', without = [] } = config;
  if (workload !== 'register' || consistency !== 'linearizable' || without.includes('deletes')) return config;
  return { ...config, without: [...without, 'deletes'] };
}
