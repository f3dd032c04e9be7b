// How to lift the restrictions of a host or a container that can make two runs of the same seed differ.

import { existsSync } from 'node:fs';
import { readOrUndefined } from '../core/process/os-process.ts';

export interface Host {
  readonly isContainer: boolean;
  readonly isRoot: boolean;
  /** Undefined if this kernel has no such parameter. */
  readonly sysctl: (name: string) => string | undefined;
}

/** Kernel parameters, with the value that denies user namespaces and one that allows them. The first is Ubuntu's, since 23.10. */
const namespaceParameters = [
  { name: 'kernel.apparmor_restrict_unprivileged_userns', denies: '1', allows: '0' },
  { name: 'kernel.unprivileged_userns_clone', denies: '0', allows: '1' },
  { name: 'user.max_user_namespaces', denies: '0', allows: '15000' },
] as const;

function thisHost(): Host {
  return {
    isContainer:
      ['/.dockerenv', '/run/.containerenv'].some((file) => existsSync(file)) ||
      process.env['KUBERNETES_SERVICE_HOST'] !== undefined,
    isRoot: process.getuid?.() === 0,
    sysctl: (name) => readOrUndefined(`/proc/sys/${name.replaceAll('.', '/')}`)?.trim(),
  };
}

/** The options of `docker run` with which the simulator lacks nothing. Docker's seccomp filter denies `pivot_root` even with SYS_ADMIN. */
export function containerOptions(isRoot: boolean): string {
  const forNamespaces = isRoot ? '--cap-add SYS_ADMIN' : '--security-opt systempaths=unconfined';
  return `--cap-add SYS_PTRACE ${forNamespaces} --security-opt seccomp=unconfined --security-opt apparmor=unconfined`;
}

/** A clause that says how to allow namespaces. */
export function namespaceAdvice({ isContainer, isRoot, sysctl }: Host = thisHost()): string {
  const denying = namespaceParameters.find(({ name, denies }) => sysctl(name) === denies);
  if (denying !== undefined && !isContainer && !isRoot)
    return `allow them with: sudo sysctl -w ${denying.name}=${denying.allows}`;
  if (!isContainer)
    return isRoot
      ? 'they need the capability SYS_ADMIN'
      : 'allow unprivileged user namespaces, or run as root';
  return `start the container with ${containerOptions(isRoot)}`;
}

/** What a run lacked, as a sentence without its final period; undefined if nothing was missing. */
export function isolationAdvice(
  facts: { readonly fixedAddresses?: boolean; readonly fixedProcessNumbers?: boolean },
  host?: Host,
): string | undefined {
  if (facts.fixedAddresses === false) {
    const fix = (host ?? thisHost()).isContainer
      ? 'start the container with --security-opt seccomp=unconfined'
      : 'allow the system call personality';
    return `Memory addresses are random here, so a seed may not reproduce its run; ${fix}`;
  }
  return facts.fixedProcessNumbers === false
    ? `Without namespaces, processes get different PIDs in each run; ${namespaceAdvice(host)}`
    : undefined;
}
