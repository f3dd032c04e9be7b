// A node's container, which stands in for a machine. It is unprivileged, uses its helper's network namespace, stores data
// on a volume, and runs the shell from machine-script.ts.

import type Dockerode from 'dockerode';
import type { Command } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { quoted, type Shell } from '../../harness/core/process/shell.ts';
import { type Attached, createAttachable, endContainer, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { freezeContainer } from '../engine/freeze-container.ts';
import { cpuQuota, cpuShare, memoryLimitBytes } from './cgroup.ts';
import { copyClockBinary } from './clock/clock-in-container.ts';
import { defaultClockSocket } from './clock/node-clock.ts';
import { ContainerFiles } from './container-files.ts';
import { ContainerWatch } from './container-watch.ts';
import { machineScript } from './machine-script.ts';
import type { MachineShell } from './machine-shell.ts';
import { filesIn, nodeUserId, type ProjectMount, projectAccess } from './project-mount.ts';

export interface MachineParts {
  readonly engine: Engine;
  /** The container's name. */
  readonly container: string;
  readonly image: string;
  /** The container whose network this one shares. */
  readonly helper: string;
  readonly volume: string;
  readonly mount?: ProjectMount;
  readonly labels: Readonly<Record<string, string>>;
  /** The kernel kills processes that use more memory. */
  readonly memoryBytes?: number;
  readonly hasClockBinary?: boolean;
  /** Called if someone else removes, stops or pauses the container, or if the engine is gone. */
  readonly onLost: (reason: string) => void;
}

export interface MachineLayout {
  /** The mount point of the data volume. */
  readonly volumeMount: string;
  readonly dataDirectory: string;
  /** The data directory's parent, which is the default working directory. */
  readonly workDirectory: string;
  readonly clockSocket: string;
}

export interface NodeDirectories {
  /** The mount points of the data volume. */
  readonly data: readonly string[];
  /** The other volumes that belong to this node alone. */
  readonly volumes: readonly string[];
  readonly readOnly: readonly string[];
}

/** The mount point of the data volume in the images that Faultline builds. */
export const dataMount = '/data';

export class Machine {
  readonly layout: MachineLayout = {
    volumeMount: dataMount,
    dataDirectory: `${dataMount}/node`,
    workDirectory: dataMount,
    clockSocket: defaultClockSocket,
  };
  readonly files: ContainerFiles;
  readonly watch: ContainerWatch;
  /** The engine can write here, whatever else is read-only. It contains `clockBinaryInContainer`. */
  protected readonly writableDirectory: string = '/';
  readonly #parts: MachineParts;
  #isReadOnly = false;

  constructor(parts: MachineParts) {
    this.#parts = parts;
    this.files = new ContainerFiles(parts.engine, parts.container);
    this.watch = new ContainerWatch(parts.engine, parts.container, (reason) => {
      parts.onLost(reason);
      // If someone has paused the container, each command until the end of the run would have to time out.
      this.thaw().catch(() => undefined);
    });
  }

  /** Creates the container without starting it. */
  async create(): Promise<void> {
    const { engine, container, helper, labels, memoryBytes } = this.#parts;
    const { HostConfig, ...settings } = this.settings(this.#isReadOnly);
    await createAttachable(engine, {
      ...settings,
      name: container,
      Labels: { ...labels },
      HostConfig: {
        ...HostConfig,
        NetworkMode: `container:${helper}`,
        // The engine's init process reaps the orphans of the node's process.
        Init: true,
        ...(memoryBytes !== undefined &&
          memoryBytes <= (HostConfig?.Memory ?? Infinity) && {
            Memory: memoryBytes,
            MemorySwap: memoryBytes,
          }),
      },
    });
    this.watch.expect('stopped');
    if (this.#parts.hasClockBinary === true) await copyClockBinary(engine, container, this.writableDirectory);
  }

  protected settings(isReadOnly: boolean): Dockerode.ContainerCreateOptions {
    const { engine, image, volume, mount } = this.#parts;
    const access = mount && projectAccess(mount, engine);
    return {
      Image: image,
      User: `${nodeUserId}:${nodeUserId}`,
      Entrypoint: ['/bin/sh', '-c', machineScript],
      WorkingDir: '/',
      HostConfig: {
        CapDrop: ['ALL'],
        GroupAdd: [...(access?.groups ?? [])],
        // With SELinux a container may not read the user's directory. Relabelling would change the user's files, so the container runs
        // without a label instead. Hosts without SELinux ignore the option.
        SecurityOpt: ['no-new-privileges', ...(mount === undefined ? [] : ['label=disable'])],
        Mounts: [
          { Type: 'volume', Source: volume, Target: dataMount, ReadOnly: isReadOnly },
          ...(access?.mounts ?? []),
        ],
      },
    };
  }

  /** Makes the data directory usable, and returns the shell for faults. Called after each start of the container, with its own shell. */
  async prepare(shell: MachineShell): Promise<MachineShell> {
    const { dataDirectory } = this.layout;
    const { stdout, status } = await shell.run(`mkdir -p ${dataDirectory} || [ -d ${dataDirectory} ]`);
    if (status !== 0)
      throw new EnvironmentError(
        `${this.#parts.container}: cannot create the data directory: ${stdout.trim()}`,
      );
    return shell;
  }

  /** Makes a script for the shell from `prepare` run as the node's user. */
  asNodeUser(script: string): string {
    return script;
  }

  /** An engine without the memory controller ignores the limit. */
  async verifyLimits(shell: Shell): Promise<void> {
    const { memoryBytes } = this.#parts;
    if (memoryBytes === undefined || (await memoryLimitBytes(shell)) <= memoryBytes) return;
    throw new EnvironmentError(
      '--node-memory is not possible here: the engine does not apply memory limits; it needs the cgroup memory controller, which a rootless engine has only with cgroup v2 and systemd',
    );
  }

  get directories(): NodeDirectories {
    return { data: [dataMount], volumes: [], readOnly: [this.#parts.mount?.target ?? []].flat() };
  }

  /** A script that deletes the node's data. */
  get wipeScript(): string {
    return `find ${dataMount} -mindepth 1 -delete && mkdir ${this.layout.dataDirectory}`;
  }

  /** A script that fails unless the command's executable exists. */
  findScript({ argv: [file = ''] }: Command): string {
    return `command -v -- ${quoted(inContainer(file))}`;
  }

  /** A script that prints the first of the command's files in the adapter's directory that the node may not read. */
  unreadableScript({ argv }: Command): string | undefined {
    const { mount } = this.#parts;
    const files = mount === undefined ? [] : filesIn(mount, argv);
    if (files.length === 0) return undefined;
    // A binary need only be executable.
    return `for file in ${files.map(quoted).join(' ')}; do [ -r "$file" ] || [ -x "$file" ] || { echo "$file"; break; }; done`;
  }

  /** A script that replaces its shell with the command. */
  execScript({ argv, env = {} }: Command): string {
    const exports = Object.entries(env).map(([name, value]) => `export ${name}=${quoted(value)}`);
    return [...exports, `cd ${dataMount}`, `exec ${argv.map(inContainer).map(quoted).join(' ')}`].join('\n');
  }

  /** Starts the container. */
  async on(): Promise<Attached> {
    const attached = await startAttached(this.#parts.engine, this.#parts.container);
    this.watch.expect('running');
    return attached;
  }

  /** Kills the container. Resolves when the engine reports that it has ended. */
  async off(): Promise<void> {
    this.watch.expect('stopped');
    await endContainer(this.#parts.engine, this.#parts.container);
  }

  async isFrozen(): Promise<boolean> {
    return (await this.#state()).Paused;
  }

  async freeze(): Promise<void> {
    this.watch.expect('frozen');
    await freezeContainer(this.#parts.engine, this.#parts.container);
  }

  async thaw(): Promise<void> {
    await this.#act('thaw', (container) => container.unpause());
    this.watch.expect('running');
  }

  /** `share` of one CPU; undefined removes the limit. Returns the share that the container then has, or null if it has no limit. */
  async limitCpu(share: number | undefined, shell: Shell): Promise<number | null> {
    await this.#act('limit the CPU of', (container) => container.update(cpuQuota(share ?? Infinity)));
    return cpuShare(shell);
  }

  /** Replaces the container with a new one, which has to be started afterwards. Its volumes survive. */
  async recreate(readOnly = this.#isReadOnly): Promise<void> {
    await this.off();
    await this.files.exclusively(async () => {
      this.watch.expect('unwatched');
      await this.remove();
      this.#isReadOnly = readOnly;
      await this.create();
    });
  }

  protected async remove(): Promise<void> {
    await this.#act('remove', (container) => container.remove({ force: true }));
  }

  async #state() {
    const { engine, container } = this.#parts;
    const { State } = await engine.attempt(`inspect the container ${container}`, (docker) =>
      docker.getContainer(container).inspect(),
    );
    return State;
  }

  async #act(what: string, act: (container: Dockerode.Container) => Promise<unknown>): Promise<void> {
    const { engine, container } = this.#parts;
    await engine.attempt(`${what} the container ${container}`, (docker) =>
      act(docker.getContainer(container)),
    );
  }
}

/** An adapter starts a JavaScript server with this machine's Node.js, for which the container has its own. */
function inContainer(word: string): string {
  return word === process.execPath ? 'node' : word;
}
