// The root file system of a simulated node that runs a container image. It behaves like the node's container under `--env docker`.

import {
  chmodSync,
  copyFileSync,
  lchownSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { join, posix } from 'node:path';
import type { Command, NodeImage } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import {
  dataVolumeOf,
  type ImageConfig,
  imageCommand,
  locateExecutable,
  type UnpackedImage,
} from '../../../core/images/image-config.ts';
import { resolveInRoot } from '../../../core/images/resolve-in-root.ts';
import { sendCommand } from '../commands.ts';
import { type ImageUser, resolveUser } from './image-user.ts';
import type { ShownImages } from './image-view.ts';
import { copyAttributes, statOf, WritableLayer } from './writable-layer.ts';

interface ImageNode {
  readonly name: string;
  /** The node's directory, which contains its data directory. */
  readonly directory: string;
  readonly dataDirectory: string;
}

export class SimulatedImage implements NodeImage {
  readonly #shown: ShownImages;
  readonly #node: ImageNode;
  #image: UnpackedImage;
  #layerCount = 0;
  /** The current writable layer's directory and the image's user; created on first use. */
  #container: { readonly layer: string; readonly user: ImageUser } | undefined;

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
    const { argv, workingDirectory = '/' } = imageCommand(this.#image.config, args);
    return argv.length === 0 ? { argv } : this.#inImage({ argv }, workingDirectory);
  }

  exec(argv: readonly string[]): Command {
    return this.#inImage({ argv }, this.config.workingDirectory);
  }

  get config(): ImageConfig {
    return this.#image.config;
  }

  /** Runs the command in the image if its executable is there. Otherwise this machine's tools stand in for those that the image lacks. */
  place(command: Command): Command {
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
    rmSync(this.#volumesDirectory, { recursive: true, force: true });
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

  get #volumesDirectory(): string {
    return join(this.#node.directory, 'volumes');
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
    return { argv: [...enter, ...argv], env: { HOME: user.home, ...this.#image.config.env, ...env } };
  }

  #hasExecutable(name: string): boolean {
    const { root, config } = this.#image;
    const paths = name.includes('/')
      ? [name]
      : config.env.PATH.split(':').map((directory) => `${directory}/${name}`);
    return paths.some((path) => statOf(resolveInRoot(root, path))?.isFile() === true);
  }

  #ensureContainer(): { readonly layer: string; readonly user: ImageUser } {
    if (this.#container !== undefined) return this.#container;
    const { name, directory, dataDirectory } = this.#node;
    const { root, config } = this.#image;
    const user = this.#findUser();
    const layer = join(this.#shown.root, '.images', `${name}-${this.#layerCount++}`);
    const upper = new WritableLayer(root, layer);
    // An entrypoint that runs as root may switch to any user.
    chmodSync(directory, 0o777);
    if (readdirSync(dataDirectory).length === 0) chmodSync(dataDirectory, user.uid === 0 ? 0o777 : 0o755);
    for (const path of ['/proc', '/dev', join(this.#shown.root, '.machines'), directory])
      upper.addDirectory(path);
    // Links rather than mounts, because the simulated disk recognizes the node's files by their paths.
    const linked = this.#volumes();
    for (const [path, target] of linked) {
      fillVolume(target, join(root, path));
      upper.addLink(path, target);
    }
    const workingDirectory = this.#resolve(config.workingDirectory);
    const volume = linked.find(([path]) => isWithin(workingDirectory, path));
    if (volume === undefined) upper.addDirectory(workingDirectory);
    else mkdirSync(join(volume[1], workingDirectory.slice(volume[0].length)), { recursive: true });
    sendCommand('image', root, layer, directory);
    this.#container = { layer, user };
    this.handOverData();
    return this.#container;
  }

  /** Each outermost VOLUME, with the directory that holds its files. */
  #volumes(): readonly (readonly [path: string, target: string])[] {
    const { config } = this.#image;
    const paths = [...new Set(config.volumes.map((path) => this.#resolve(path)))];
    const holdsData = dataVolumeOf(config) !== undefined;
    return paths
      .filter((path) => !paths.some((other) => other !== path && isWithin(path, other)))
      .filter((path) => !isWithin(this.#shown.root, path) && path !== '/')
      .map((path) => [path, holdsData ? this.#node.dataDirectory : join(this.#volumesDirectory, path)]);
  }

  /** A path in the image, without symbolic links. */
  #resolve(path: string): string {
    const { root } = this.#image;
    return posix.resolve('/', resolveInRoot(root, path).slice(root.length));
  }

  #findUser(): ImageUser {
    const { name, root, config } = this.#image;
    const read = (path: string): string => {
      const file = resolveInRoot(root, path);
      return statOf(file)?.isFile() === true ? readFileSync(file, 'utf8') : '';
    };
    const user = resolveUser(config.user, read('/etc/passwd'), read('/etc/group'));
    if (user !== undefined) return user;
    throw new EnvironmentError(
      `the image ${name} has USER ${config.user}, which is not in its /etc/passwd or /etc/group`,
    );
  }
}

function isWithin(path: string, directory: string): boolean {
  return path === directory || path.startsWith(`${directory}/`);
}

/** Like Docker, copies what the image has at a volume's path into the volume if that is empty. */
function fillVolume(volume: string, source: string): void {
  mkdirSync(volume, { recursive: true });
  if (readdirSync(volume).length === 0 && statOf(source)?.isDirectory() === true) copyTree(source, volume);
}

function copyTree(source: string, target: string): void {
  const stats = lstatSync(source);
  if (stats.isDirectory()) {
    mkdirSync(target, { recursive: true });
    for (const name of readdirSync(source).toSorted()) copyTree(join(source, name), join(target, name));
  } else if (stats.isSymbolicLink()) symlinkSync(readlinkSync(source), target);
  else copyFileSync(source, target);
  copyAttributes(stats, target);
}
