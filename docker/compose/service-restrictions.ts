// The rights and resources that a Compose file takes from a service. It can add none to Docker's defaults, because `NET_ADMIN`, for
// example, could undo a partition. Pure.

import { resolve } from 'node:path';
import { defined } from '../../harness/core/defined.ts';
import { defaultCapabilities } from '../../harness/core/images/capabilities.ts';
import type { Restrictions } from '../../harness/core/images/node-container.ts';
import type { ServiceConfig } from './compose-config.ts';

/** Undefined if the service has Docker's defaults. `directory` is the project's. */
export function restrictionsOf(service: ServiceConfig, directory: string): Restrictions | undefined {
  const { limits = {} } = service.deploy?.resources ?? {};
  const dropped = droppedCapabilities(service);
  const options = securityOptionsOf(service)
    .filter((option) => !liftsDefault(option))
    .map((option) => withProfilePath(option, directory));
  const restrictions: Restrictions = {
    ...(dropped.length > 0 && { droppedCapabilities: dropped }),
    ...(options.length > 0 && { securityOptions: options }),
    ...(service.read_only === true && { hasReadOnlyRoot: true }),
    ...defined({
      memoryBytes: positive(limits.memory) ?? positive(service.mem_limit),
      memoryAndSwapBytes: Number(service.memswap_limit ?? 0) || undefined,
      sharedMemoryBytes: positive(service.shm_size),
      maxTasks: positive(limits.pids) ?? positive(service.pids_limit),
      cpus: positive(limits.cpus) ?? positive(service.cpus),
      cpuSet: service.cpuset,
    }),
  };
  return Object.keys(restrictions).length > 0 ? restrictions : undefined;
}

export function addsCapabilities({ cap_add: added = [] }: ServiceConfig): boolean {
  return added.map(capabilityName).some((name) => !defaultCapabilities.has(name));
}

export function liftsSecurityDefaults(service: ServiceConfig): boolean {
  return securityOptionsOf(service).some(liftsDefault);
}

/** Whether it names a seccomp or AppArmor profile, or an SELinux label. */
export function hasSecurityProfile(service: ServiceConfig): boolean {
  return securityOptionsOf(service).some(
    (option) => !liftsDefault(option) && !option.startsWith('no-new-privileges'),
  );
}

/** As in Docker, `cap_add` wins over `cap_drop`, except that `cap_add: ALL` keeps named drops. */
function droppedCapabilities({ cap_add: add = [], cap_drop: drop = [] }: ServiceConfig): readonly string[] {
  const [added, dropped] = [add.map(capabilityName), drop.map(capabilityName)];
  const isDropped = (name: string): boolean =>
    added.includes('ALL')
      ? dropped.includes(name)
      : (dropped.includes('ALL') || dropped.includes(name)) && !added.includes(name);
  return [...defaultCapabilities.keys()].filter(isDropped);
}

function capabilityName(written: string): string {
  return written.toUpperCase().replace(/^CAP_/, '');
}

/** Docker accepts both `KEY=VALUE` and `KEY:VALUE`. */
function securityOptionsOf({ security_opt: options = [] }: ServiceConfig): readonly string[] {
  return options.map((option) => (option.includes('=') ? option : option.replace(':', '=')));
}

function liftsDefault(option: string): boolean {
  return /^(?:\w+=unconfined|(?:label=)?disable|writable-cgroups(?:=.*)?)$/.test(option);
}

function withProfilePath(option: string, directory: string): string {
  const [, file] = /^seccomp=(?!builtin$)(.*)$/s.exec(option) ?? [];
  return file === undefined ? option : `seccomp=${resolve(directory, file)}`;
}

/** Compose prints some numbers as strings. Zero and -1 mean unlimited. */
function positive(limit: string | number | undefined): number | undefined {
  return Number(limit) > 0 ? Number(limit) : undefined;
}
