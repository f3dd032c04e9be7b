// A node's container, which stands in for a machine. It is unprivileged, uses its helper's network namespace, stores data
// on a volume, and runs the shell from machine-script.ts.

import type { Json } from '../../checkers/json.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import { type Attached, createAttachable, endContainer, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { freezeContainer } from '../engine/freeze-container.ts';
import { copyClockBinary } from './clock/clock-in-container.ts';
import { machineScript } from './machine-script.ts';

export interface MachineParts {
  readonly engine: Engine;
  /** The container's name. */
  readonly container: string;
  readonly image: string;
  /** The container whose network this one shares. */
  readonly helper: string;
  readonly volume: string;
  /** A directory of the engine's machine that is mounted read-only. */
  readonly mount?: { readonly source: string; readonly target: string };
  readonly labels: Readonly<Record<string, string>>;
  /** The kernel kills processes that use more memory. */
  readonly memoryBytes?: number;
  readonly hasClockBinary?: boolean;
}

/** The mount point of the volume in every machine. */
export const dataMount = '/data';
/** The program's directory on the volume. Faults use other files beside it. */
export const dataDirectory = `${dataMount}/node`;

const user = '1000:1000';
const cpuPeriodUs = 100_000;

export class Machine {
  readonly #parts: MachineParts;
  #isReadOnly = false;

  constructor(parts: MachineParts) {
    this.#parts = parts;
  }

  /** Creates the container without starting it. */
  async create(): Promise<void> {
    const { engine, container, image, helper, volume, mount, labels, memoryBytes } = this.#parts;
    await createAttachable(engine, {
      name: container,
      Image: image,
      Labels: { ...labels },
      User: user,
      Entrypoint: ['/bin/sh', '-c', machineScript],
      WorkingDir: '/',
      HostConfig: {
        NetworkMode: `container:${helper}`,
        // An init process of the engine reaps orphans of the node's program.
        Init: true,
        CapDrop: ['ALL'],
        // With SELinux a container may not read the user's directory. Relabelling would change the user's files, so the container runs
        // without a label instead. Hosts without SELinux ignore the option.
        SecurityOpt: ['no-new-privileges', ...(mount === undefined ? [] : ['label=disable'])],
        Mounts: [
          { Type: 'volume', Source: volume, Target: dataMount, ReadOnly: this.#isReadOnly },
          ...(mount === undefined
            ? []
            : [{ Type: 'bind' as const, Source: mount.source, Target: mount.target, ReadOnly: true }]),
        ],
        ...(memoryBytes === undefined ? {} : { Memory: memoryBytes, MemorySwap: memoryBytes }),
      },
    });
    if (this.#parts.hasClockBinary === true) await copyClockBinary(engine, container);
  }

  /** Starts the container. */
  on(): Promise<Attached> {
    return startAttached(this.#parts.engine, this.#parts.container);
  }

  /** Kills the container. Resolves when the engine reports that it has ended. */
  async off(): Promise<void> {
    await endContainer(this.#parts.engine, this.#parts.container);
  }

  async isFrozen(): Promise<boolean> {
    return (await this.#state()).Paused;
  }

  async freeze(): Promise<void> {
    await freezeContainer(this.#parts.engine, this.#parts.container);
  }

  async thaw(): Promise<void> {
    await this.#act('thaw', (container) => container.unpause());
  }

  /** `share` of one CPU; undefined removes the limit. */
  async limitCpu(share: number | undefined): Promise<void> {
    const CpuQuota = share === undefined ? -1 : Math.max(1_000, Math.round(share * cpuPeriodUs));
    await this.#act('limit the CPU of', (container) =>
      container.update({ CpuPeriod: cpuPeriodUs, CpuQuota }),
    );
  }

  /** Recreates the container, which has to be started afterwards. */
  async setReadOnly(readOnly: boolean): Promise<void> {
    await this.off();
    await this.#act('remove', (container) => container.remove({ force: true }));
    this.#isReadOnly = readOnly;
    await this.create();
  }

  /** The state of the ended container, for reports. */
  async lastEnd(): Promise<Json> {
    const { OOMKilled, ExitCode, Error: reason } = await this.#state();
    return { exitCode: ExitCode, outOfMemory: OOMKilled, ...(reason === '' ? {} : { reason }) };
  }

  async #state() {
    const { engine, container } = this.#parts;
    const { State } = await engine.attempt(`inspect the container ${container}`, (docker) =>
      docker.getContainer(container).inspect(),
    );
    return State;
  }

  async #act(
    what: string,
    act: (
      container: ReturnType<Parameters<Parameters<Engine['attempt']>[1]>[0]['getContainer']>,
    ) => Promise<unknown>,
  ): Promise<void> {
    const { engine, container } = this.#parts;
    await engine.attempt(`${what} the container ${container}`, (docker) =>
      act(docker.getContainer(container)),
    );
  }
}

/** How often the kernel has killed a process of the machine because of its memory limit. */
export async function outOfMemoryKills(shell: Shell): Promise<number> {
  // Versions 1 and 2 of cgroups have the same line in different files.
  const files = '/sys/fs/cgroup/memory/memory.oom_control /sys/fs/cgroup/memory.events';
  const { stdout } = await shell.run(`cat ${files} 2>/dev/null; true`);
  return Number(/^oom_kill (\d+)$/m.exec(stdout)?.[1] ?? 0);
}
