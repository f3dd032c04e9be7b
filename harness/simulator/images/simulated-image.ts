// The root file system of a simulated node that runs a container image. It behaves like the node's container under `--env docker`.

import { chmodSync, lchownSync, lstatSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command, NodeImage } from '../../core/environment.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { capabilityMask } from '../../core/images/capabilities.ts';
import {
  type ImageConfig,
  imageCommand,
  locateExecutable,
  type UnpackedImage,
} from '../../core/images/image-config.ts';
import { hasServiceVolume, type NodeContainer } from '../../core/images/node-container.ts';
import { resolveInRoot } from '../../core/images/resolve-in-root.ts';
import { sendCommand } from '../commands.ts';
import { type ImageUser, resolveUser } from './image-user.ts';
import type { ShownImages } from './image-view.ts';
import { type Bind, emptyTmpfs, prepareVolumes, rebase, removeVolumes } from './volumes.ts';
import { statOf, WritableLayer } from './writable-layer.ts';

/** The launcher applies these limits, and removes the variable. */
const limitsVariable = 'SIM_LIMITS';
/** The launcher drops the capabilities in this bit mask, and removes the variable. */
const droppedVariable = 'SIM_DROPPED_CAPABILITIES';

interface ImageNode {
  readonly name: string;
  /** The node's directory, which contains its data directory. */
  readonly directory: string;
  readonly dataDirectory: string;
  readonly container: NodeContainer | undefined;
}

interface Container {
  /** The writable layer's directory. */
  readonly layer: string;
  readonly user: ImageUser;
  readonly volumes: readonly Bind[];
}

export class SimulatedImage implements NodeImage {
  readonly #shown: ShownImages;
  readonly #node: ImageNode;
  #image: UnpackedImage;
  #layerCount = 0;
  /** Created on first use. */
  #container: Container | undefined;

  constructor(shown: ShownImages, node: ImageNode) {
    this.#shown = shown;
    this.#node = node;
    this.#image = shown.images.at(-1) as UnpackedImage;
  }

  use(name: string): Promise<void> {
    const image = this.#shown.images.find((each) => each.name === name);
    if (image === undefined) throw new Error(`the image ${name} was not unpacked`);
    if (image !== this.#image) this.#container = undefined;
    this.#image = image;
    // Volumes are filled before the adapter writes its own files.
    this.#ensureContainer();
    return Promise.resolve();
  }

  command(args: readonly string[]): Command {
    const { argv, workingDirectory = '/', isContainer } = imageCommand(this.#image.config, args);
    if (argv.length === 0) return { argv };
    return { ...this.#inImage({ argv }, workingDirectory), ...(isContainer && { isContainer }) };
  }

  exec(argv: readonly string[]): Command {
    return this.#inImage({ argv }, this.config.workingDirectory);
  }

  get config(): ImageConfig {
    return this.#image.config;
  }

  /** Runs the command in the image if its executable is there. Otherwise this machine's tools stand in for those that the image lacks. */
  place(command: Command): Command {
    if (this.contains(command)) return command;
    const [name = '', ...args] = command.argv;
    const found = [name, locateExecutable(this.#image.config, name)].find((each) =>
      this.#hasExecutable(each),
    );
    return found === undefined
      ? command
      : this.#inImage({ ...command, argv: [found, ...args] }, this.#node.directory);
  }

  /** Discards everything that the node has written outside its data directory. */
  reset(): void {
    this.#container = undefined;
    removeVolumes(this.#node.directory);
  }

  /** Mounts the container's file systems. That empties /dev/shm, and keeps all other files. */
  reboot(): void {
    if (this.#container === undefined) return;
    const access = this.#node.container?.restrictions?.hasReadOnlyRoot ? 'ro' : 'rw';
    sendCommand('image', this.#image.root, this.#container.layer, access);
  }

  emptyTmpfs(): void {
    emptyTmpfs(this.#container?.volumes ?? [], [...this.#samePaths, this.config.workingDirectory]);
  }

  /** Whether the command runs in the image, rather than with this machine's tools. */
  contains({ argv }: Command): boolean {
    return argv[0] === this.#shown.launcher;
  }

  /** The path under which the container sees one of the simulator's files; the same path if it has no other. */
  pathInside(path: string): string {
    if (this.#container === undefined) return path;
    const { layer, volumes } = this.#container;
    const binds = [...volumes, { source: join(layer, 'root'), target: '/' }];
    return (
      binds.map(({ source, target }) => rebase(path, source, target)).find((each) => each !== undefined) ??
      path
    );
  }

  /** Hands the files that this machine's tools have written as root to the image's user. */
  handOverData(): void {
    const { uid, gids } = this.#ensureContainer().user;
    if (uid === 0 || process.getuid?.() !== 0) return;
    const visit = (path: string): void => {
      const stats = lstatSync(path);
      if (stats.uid === 0) lchownSync(path, uid, gids[0]);
      if (stats.isDirectory()) for (const name of readdirSync(path)) visit(join(path, name));
    };
    visit(this.#node.dataDirectory);
  }

  #inImage({ argv, env }: Command, directory: string): Command {
    const { layer, user } = this.#ensureContainer();
    const enter = [
      this.#shown.launcher,
      '--enter',
      join(layer, 'mounts'),
      String(user.uid),
      user.gids.join(','),
      directory,
    ];
    const limits = this.#node.container?.ulimits?.map(({ name, soft, hard }) => `${name} ${soft} ${hard}`);
    const dropped = this.#node.container?.restrictions?.droppedCapabilities;
    return {
      argv: [...enter, ...argv],
      env: {
        HOME: user.home,
        HOSTNAME: this.#hostname,
        ...this.#image.config.env,
        ...env,
        ...(limits && { [limitsVariable]: limits.join(' ') }),
        ...(dropped && { [droppedVariable]: String(capabilityMask(dropped)) }),
      },
    };
  }

  #hasExecutable(name: string): boolean {
    const { root, config } = this.#image;
    const paths = name.includes('/')
      ? [name]
      : config.env.PATH.split(':').map((directory) => `${directory}/${name}`);
    return paths.some((path) => statOf(resolveInRoot(root, path))?.isFile() === true);
  }

  /** The directories that the container sees under their own paths. */
  get #samePaths(): readonly string[] {
    return [join(this.#shown.root, '.machines'), this.#node.directory];
  }

  get #hostname(): string {
    return this.#node.container?.hostname ?? this.#node.name;
  }

  #ensureContainer(): Container {
    if (this.#container !== undefined) return this.#container;
    const { name, directory, dataDirectory, container } = this.#node;
    const user = this.#findUser();
    const containers = join(this.#shown.root, '.images');
    const layer = join(containers, `${name}-${this.#layerCount++}`);
    const upper = new WritableLayer(this.#image.root, layer);
    // An entrypoint that runs as root may switch to any user.
    chmodSync(directory, 0o777);
    const handsOverData = !hasServiceVolume(this.#image.config, container);
    if (readdirSync(dataDirectory).length === 0)
      chmodSync(dataDirectory, handsOverData && user.uid === 0 ? 0o777 : 0o755);
    const samePaths = this.#samePaths;
    for (const path of ['/proc', '/sys', '/dev', ...samePaths]) upper.addDirectory(path);
    // The simulator answers reads of these files, but they have to exist.
    for (const file of ['hostname', 'hosts', 'resolv.conf']) upper.addFile(`/etc/${file}`);
    upper.addFile('/.dockerenv');
    const volumes = prepareVolumes(
      this.#image,
      container?.mounts ?? [],
      upper,
      {
        directory,
        dataDirectory,
        sharedDirectory: join(containers, 'shared'),
        tmpfsDirectory: join(containers, 'tmpfs', name),
      },
      samePaths,
    );
    const binds: readonly Bind[] = [...volumes, ...samePaths.map((path) => ({ source: path, target: path }))];
    writeFileSync(
      join(layer, 'binds'),
      binds.map(({ source, target, flags = [] }) => `${source}\0${target}\0${flags.join(',')}\0`).join(''),
    );
    this.#container = { layer, user, volumes };
    this.reboot();
    if (handsOverData) this.handOverData();
    return this.#container;
  }

  #findUser(): ImageUser {
    const { name, root, config } = this.#image;
    const groups = this.#node.container?.groups ?? [];
    const read = (path: string): string => {
      const file = resolveInRoot(root, path);
      return statOf(file)?.isFile() === true ? readFileSync(file, 'utf8') : '';
    };
    const user = resolveUser(config.user, read('/etc/passwd'), read('/etc/group'), groups);
    if (user !== undefined) return user;
    throw new EnvironmentError(
      `the image ${name} has USER ${[config.user || 'root', ...groups].join(' with the group ')}, which is not in its /etc/passwd or /etc/group`,
    );
  }
}
