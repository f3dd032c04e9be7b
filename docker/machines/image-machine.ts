// What differs in the container of a node that runs a store's own image. The image is not changed: the shell comes from a
// volume with a static BusyBox (see ../Dockerfile), and runs with the image's user and environment.

import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type Dockerode from 'dockerode';
import type { Command } from '../../harness/core/environment.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { dataVolumeOf, type ImageConfig, locateExecutable } from '../../harness/core/images/image-config.ts';
import {
  hasServiceVolume,
  type Mount,
  type NodeContainer,
  type Ulimit,
} from '../../harness/core/images/node-container.ts';
import { quoted, type Shell } from '../../harness/core/process/shell.ts';
import type { Attached } from '../engine/attach-stream.ts';
import { execShell } from '../engine/exec-shell.ts';
import { makeVolume } from '../engine/make-volume.ts';
import type { StoreImage } from '../images/store-image.ts';
import { cpuQuota } from './cgroup.ts';
import { fillVolumes } from './container-mounts.ts';
import type { LossyDisk } from './lossy-disk.ts';
import { Machine, type MachineLayout, type MachineParts, type NodeDirectories } from './machine.ts';
import { machineScript } from './machine-script.ts';
import type { MachineShell } from './machine-shell.ts';
import { restrictedSettings, verifyLimits, verifyShell } from './restrictions.ts';
import { asUser, Sidecar, type SidecarParts } from './sidecar.ts';
import { toolboxMount, tools } from './toolbox.ts';

const data = `${toolboxMount}/data`;

export interface ImageMachineParts extends Omit<MachineParts, 'image' | 'mount'> {
  readonly node: string;
  /** The machine starts with the last one. */
  readonly images: readonly StoreImage[];
  readonly toolboxVolume: string;
  /** Used if the node has restrictions, or its clock is traced. */
  readonly sidecar: SidecarParts;
  /** If set, it provides the devices of the node's other volumes. */
  readonly lossyDisk?: LossyDisk | undefined;
  /** The start of the names of volumes that nodes share. */
  readonly prefix: string;
  /** Set if the node has a container of its own. `images` already have its settings. */
  readonly own?: NodeContainer | undefined;
  /** The directories that get a copy of the host's files. */
  readonly copies: readonly Mount[];
  readonly boundFiles: readonly Dockerode.MountSettings[];
  readonly warn: (text: string) => void;
}

export class ImageMachine extends Machine {
  override readonly layout: MachineLayout = {
    volumeMount: data,
    dataDirectory: data,
    workDirectory: toolboxMount,
    clockSocket: `${toolboxMount}/tracer`,
  };
  protected override readonly writableDirectory = toolboxMount;
  readonly #parts: ImageMachineParts;
  readonly #sidecar: Sidecar | undefined;
  /** Root's shell in the running container. */
  #rootShell: Shell;
  #user = { uid: '0', gid: '0' };
  #image: StoreImage;
  #isCreated = false;
  #ulimits: readonly Ulimit[];

  constructor(parts: ImageMachineParts) {
    const image = parts.images.at(-1) as StoreImage;
    super({ ...parts, image: image.id });
    this.#parts = parts;
    this.#image = image;
    this.#ulimits = parts.own?.ulimits ?? [];
    const { engine, container, own, hasClockBinary } = parts;
    // The clock tracer needs SYS_PTRACE to follow a process that switches to another user.
    const needsSidecar = own?.restrictions !== undefined || hasClockBinary === true;
    this.#sidecar = needsSidecar ? new Sidecar(engine, parts.sidecar) : undefined;
    this.#rootShell = execShell(engine, { id: container, container }, '0', `${tools}/sh`);
  }

  get image(): StoreImage {
    return this.#image;
  }

  /** Applies when the container is next created. */
  choose(name: string): void {
    const image = this.#parts.images.find((each) => each.name === name);
    if (image === undefined) throw new Error(`the image ${name} was not prepared`);
    this.#image = image;
  }

  override async create(): Promise<void> {
    const { engine, container, helper, labels, own, lossyDisk } = this.#parts;
    for (const { Source: name } of this.#otherVolumes())
      await makeVolume(engine, { name, labels, isLimited: false, device: await lossyDisk?.deviceFor(name) });
    for (const { Source: name } of this.#sharedVolumes())
      await makeVolume(engine, { name, labels, isLimited: false });
    // Volumes keep their files when the container is replaced.
    if (!this.#isCreated) await this.#fillVolumes();
    this.#isCreated = true;
    await super.create();
    const securityOptions = own?.restrictions?.securityOptions ?? [];
    await this.#sidecar?.create({ container, helper, path: this.#image.config.env.PATH, securityOptions });
  }

  async #fillVolumes(): Promise<void> {
    const { engine, copies, sidecar } = this.#parts;
    const sources = [...this.#otherVolumes(), ...this.#sharedVolumes()].flatMap(({ Source, Target }) => {
      const { copyOf } = copies.find(({ target }) => target === Target) ?? {};
      return copyOf === undefined ? [] : [[Source, copyOf] as const];
    });
    // The sidecar does not exist yet, so its name is free.
    const { container: name, image, labels } = sidecar;
    await fillVolumes(engine, new Map(sources), { name, image, labels });
  }

  protected override async remove(): Promise<void> {
    await this.#sidecar?.remove();
    await super.remove();
  }

  override async off(): Promise<void> {
    await super.off();
    await this.#sidecar?.stop();
  }

  /** The node's own limit takes the place of no limit, and of one CPU if it is lower. */
  override async limitCpu(share: number | undefined, shell: Shell): Promise<number | null> {
    const cpus = this.#parts.own?.restrictions?.cpus;
    if (cpus === undefined) return super.limitCpu(share, shell);
    const wanted = share === undefined ? cpus : share * Math.min(1, cpus);
    const { CpuQuota, CpuPeriod } = cpuQuota(wanted);
    const found = await super.limitCpu(wanted, shell);
    if (found === CpuQuota / CpuPeriod) return share ?? null;
    throw new EnvironmentError(`${this.#parts.node}: the engine accepted a CPU limit, but did not apply it`);
  }

  override async verifyLimits(shell: Shell): Promise<void> {
    await super.verifyLimits(shell);
    await verifyLimits(this.#parts.node, shell, this.#parts.own?.restrictions);
  }

  /** An engine that is rootless, or runs in a container, cannot raise a limit above its own. */
  override async on(): Promise<Attached> {
    try {
      return await super.on();
    } catch (error) {
      if (this.#ulimits.length === 0 || !/rlimit/i.test(errorText(error))) throw error;
      this.#parts.warn("its ulimits are above the engine's own limits, so it runs without them");
      this.#ulimits = [];
      await this.recreate();
      return super.on();
    }
  }

  override async prepare(shell: MachineShell): Promise<MachineShell> {
    const { node, own } = this.#parts;
    await verifyShell(node, shell, own?.restrictions);
    const sidecarShell = await this.#sidecar?.start();
    this.#rootShell = sidecarShell ?? this.#rootShell;
    const { stdout } = await shell.run(`echo "$(id -u) $(id -g) $([ -O ${data} ] && echo owner)"`);
    const [uid = '', gid = '', owner] = stdout.trim().split(' ');
    this.#user = { uid, gid };
    if (!hasServiceVolume(this.#image.config, own))
      await this.#handOverData(sidecarShell ?? shell, owner !== undefined);
    return sidecarShell ?? shell;
  }

  /** Hands the data directory to the image's user. An entrypoint that runs as root may switch to any user. */
  async #handOverData(shell: Shell, isOwner: boolean): Promise<void> {
    const { uid, gid } = this.#user;
    if (uid === '0') await shell.run(`[ -n "$(ls -A ${data})" ] || chmod 777 ${data}`);
    if (uid === '0' || isOwner) return;
    const { status, stdout } = await this.#rootShell.run(`chown ${quoted(`${uid}:${gid}`)} ${data}`);
    if (status !== 0)
      throw new EnvironmentError(
        `${this.#parts.container}: cannot give ${data} to the user ${uid}:${gid}: ${stdout.trim()}`,
      );
  }

  override asNodeUser(script: string): string {
    const { uid, gid } = this.#user;
    return this.#sidecar === undefined || uid === '0' ? script : asUser(uid, gid, script);
  }

  /** Under Compose, a process restarts with its container, which gets a new tmpfs and a new /dev/shm. */
  async emptyTmpfs(): Promise<void> {
    const { container, own } = this.#parts;
    const paths = [...this.#tmpfs().map(({ target }) => target), ...(own?.isService ? ['/dev/shm'] : [])];
    if (paths.length === 0) return;
    const { status, stdout } = await this.#rootShell.run(this.#emptyScript(paths));
    if (status !== 0) throw new EnvironmentError(`${container}: cannot empty its tmpfs: ${stdout.trim()}`);
  }

  #tmpfs(): readonly Mount[] {
    return (this.#parts.own?.mounts ?? []).filter(({ kind }) => kind === 'tmpfs');
  }

  override get directories(): NodeDirectories {
    return {
      data: [data, dataVolumeOf(this.#image.config) ?? []].flat(),
      volumes: this.#otherVolumes().map(({ Target }) => Target),
      readOnly: [],
    };
  }

  override get wipeScript(): string {
    const isCopy = (path: string) => this.#parts.copies.some(({ target }) => target === path);
    const directories = [
      dataVolumeOf(this.#image.config) ?? data,
      ...this.#otherVolumes().map(({ Target }) => Target),
    ];
    return this.#emptyScript(directories.filter((path) => !isCopy(path) && !this.#isReadOnlyMount(path)));
  }

  #isReadOnlyMount(path: string): boolean {
    return this.#parts.own?.mounts?.some(({ target, isReadOnly }) => target === path && isReadOnly) === true;
  }

  /** Spares mount points, the working directory and the directories above them. Debian builds BusyBox without `-delete`. */
  #emptyScript(directories: readonly string[]): string {
    const mounts = this.#parts.own?.mounts ?? [];
    const { volumes, workingDirectory } = this.#image.config;
    const kept = [...mounts.map(({ target }) => target), ...volumes, workingDirectory].flatMap(withParents);
    const finds = directories.map((directory) => {
      const inside = kept.filter((path) => path.startsWith(`${directory}/`));
      const spared = inside.map((path) => `! -path ${quoted(`.${path.slice(directory.length)}`)}`).join(' ');
      return `(cd ${quoted(directory)} && find . -xdev -mindepth 1 ${spared} -prune -print0 | xargs -0 -r rm -rf)`;
    });
    return finds.join(' && ');
  }

  /** BusyBox's shell prefers its own applets to the image's executables, so the path is resolved first. */
  override findScript({ argv: [name = ''], env = {}, workingDirectory = toolboxMount }: Command): string {
    const path = env['PATH'] === undefined ? '' : `PATH=${quoted(env['PATH'])} `;
    const fallback = quoted(locateExecutable(this.#image.config, name));
    return `cd ${quoted(workingDirectory)} && { ${path}${tools}/which ${quoted(name)} || ${tools}/which ${fallback}; }`;
  }

  /** Uses `env`, because a shell drops variables with names such as `discovery.type`. */
  override execScript(command: Command): string {
    const { argv, env = {}, workingDirectory = toolboxMount } = command;
    const { PATH: _, ...imageVariables } = this.#image.config.env;
    const variables = Object.entries({ ...imageVariables, ...env }).map(
      ([name, value]) => `${name}=${value}`,
    );
    const missing = quoted(`${argv[0]}: not found in the image ${this.#image.name}`);
    return `file=$(${this.findScript(command)}) || { echo ${missing}; exit 127; }
cd ${quoted(workingDirectory)}
exec ${tools}/env -u SHLVL -u PWD -u OLDPWD ${variables.map(quoted).join(' ')} "$file" ${argv.slice(1).map(quoted).join(' ')}`;
  }

  /** Unless the node drops them, it keeps the engine's default capabilities, which entrypoints need to change owners and users. */
  protected override settings(isReadOnly: boolean): Dockerode.ContainerCreateOptions {
    const { volume, toolboxVolume, own } = this.#parts;
    const { id, config } = this.#image;
    const dataMounts = [data, dataVolumeOf(config) ?? []].flat();
    return {
      Image: id,
      User: config.user,
      WorkingDir: config.workingDirectory,
      Entrypoint: [`${tools}/sh`, '-c', machineScript],
      Env: [`PATH=${config.env.PATH}:${tools}`],
      Healthcheck: { Test: ['NONE'] },
      HostConfig: {
        ...restrictedSettings(own?.restrictions),
        GroupAdd: [...(own?.groups ?? [])],
        Ulimits: this.#ulimits.map(({ name, soft, hard }) => ({ Name: name, Soft: soft, Hard: hard })),
        Tmpfs: Object.fromEntries(this.#tmpfs().map((mount) => [mount.target, tmpfsOptions(mount)])),
        Mounts: [
          { Type: 'volume', Source: toolboxVolume, Target: toolboxMount },
          ...dataMounts.map((Target) => ({
            Type: 'volume' as const,
            Source: volume,
            Target,
            ReadOnly: isReadOnly || this.#isReadOnlyMount(Target),
          })),
          ...this.#otherVolumes(),
          ...this.#sharedVolumes(),
          ...this.#parts.boundFiles,
        ],
      },
    };
  }

  /** Named volumes survive an upgrade, which replaces the container. */
  #otherVolumes(): readonly Dockerode.MountSettings[] {
    const { config } = this.#image;
    const { volume, own } = this.#parts;
    const directories = (own?.mounts ?? []).filter(
      ({ kind, sharedAs }) => kind === 'directory' && sharedAs === undefined,
    );
    const volumes = withoutDataVolume(config).map(
      (target): Mount => own?.mounts?.find((mount) => mount.target === target) ?? { target, kind: 'volume' },
    );
    return [...volumes, ...directories].map((mount) =>
      volumeMount(`${volume}-${createHash('sha256').update(mount.target).digest('hex').slice(0, 8)}`, mount),
    );
  }

  #sharedVolumes(): readonly Dockerode.MountSettings[] {
    const { prefix, own } = this.#parts;
    return (own?.mounts ?? []).flatMap((mount) =>
      mount.sharedAs === undefined || mount.kind === 'file'
        ? []
        : volumeMount(`${prefix}-${mount.sharedAs}`, mount),
    );
  }
}

function volumeMount(Source: string, { target, kind, isReadOnly }: Mount): Dockerode.MountSettings {
  const VolumeOptions = { NoCopy: kind === 'directory' } as NonNullable<
    Dockerode.MountSettings['VolumeOptions']
  >;
  return { Type: 'volume', Source, Target: target, ReadOnly: isReadOnly === true, VolumeOptions };
}

function tmpfsOptions({ options = '', isReadOnly }: Mount): string {
  return [options || [], isReadOnly ? 'ro' : []].flat().join(',');
}

function withParents(path: string): readonly string[] {
  return path === '/' ? [] : [path, ...withParents(posix.dirname(path))];
}

function withoutDataVolume(config: ImageConfig): readonly string[] {
  return config.volumes.filter((path) => path !== dataVolumeOf(config));
}
