// The system under test on nodes that are already running. It provides clients and queries, but cannot start or stop nodes.
// Their data persists, so each run uses its own keys.

import { bypassProxies } from '../../core/bypass-proxies.ts';
import type { SystemDefinition } from '../../core/system.ts';
import { systemDefaults } from '../../core/system-defaults.ts';
import { ownKeys, withOwnKeys } from './own-keys.ts';

export function attachedSystem(system: SystemDefinition): SystemDefinition {
  const { administration: _, programs: _programs, settings: _settings, ...others } = system;
  // Other tooling starts the processes, so restarts are not observed and no environment variables can be set.
  const { status: _status, assertionOutput: _assertionOutput, ...clients } = others;
  const keys = ownKeys();
  const kv = system.objects?.['kv'];
  return {
    ...clients,
    warnings: systemDefaults.warnings,
    mayLeadElsewhere: true,
    // A compaction would discard the history of all keys, including those that are not ours.
    ...(kv && { objects: { ...system.objects, kv: kv.filter((f) => f !== 'compact') } }),
    async setUp(node, nodes) {
      bypassProxies(node.endpoint('client').host);
      system.adopt(nodes);
    },
    async start(node) {
      if ((await node.state()) === 'dead') await node.start({ argv: [] });
    },
    openClient: async (...given) => withOwnKeys(await system.openClient(...given), keys),
    stop: async () => {},
  };
}
