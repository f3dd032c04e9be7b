// Why a test cannot have storms as it was asked for. Pure.

import type { System } from '../../core/system.ts';
import { stormFault } from '../../facts/storm-conditions.ts';
import type { FaultTargets } from '../../nemesis/fault-targets.ts';
import { parseRoleTarget } from '../../nemesis/roles/role-target.ts';
import { faultsOfStorm, maySyncLater } from '../../nemesis/storm/storm-faults.ts';
import type { TestConfig } from '../config/test-config.ts';

interface Test {
  readonly config: TestConfig;
  readonly system: System;
  readonly faults: readonly string[];
  readonly targets: FaultTargets;
}

export function* stormObstacles({ config, system, faults, targets }: Test): Generator<string> {
  if (!faults.includes(stormFault) || (config.faultCalls ?? config.faults) !== undefined) return;
  const roles = (targets[stormFault] ?? []).map(parseRoleTarget);
  if (roles.some((role) => role === undefined || role.target !== undefined))
    yield '--nemesis: storm chooses its own nodes, so its target can only be a role';
  const syncsLater = maySyncLater(system);
  const lossy = faults.find((fault) => fault === 'corrupt' || (fault === 'power' && syncsLater));
  if (lossy !== undefined)
    yield `--nemesis: ${lossy} destroys a node's data here, and so waits for a calm that storm does not leave; test them separately`;
  const untargeted = faults.filter((fault) => targets[fault] === undefined);
  if (faultsOfStorm(untargeted, syncsLater).length === 0)
    yield '--nemesis: storm has nothing to strike with; add partition, pause or kill without a target';
  if ((config.maxOutageMs ?? 0) > 0)
    yield '--max-outage is not possible with storm, whose faults are brief; test them separately';
}
