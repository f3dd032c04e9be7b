// The images of the nodes. An image is built if there is none for the current inputs.

import { dirname } from 'node:path';
import { Readable } from 'node:stream';
import type { ImageBuild, NodeSoftware } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { architectureNamed, architectureText } from '../../harness/core/process/architectures.ts';
import { type Engine, statusOf } from '../engine/engine.ts';
import { inputsLabel } from '../engine/labels.ts';
import { registryLogin } from '../engine/registry-login.ts';
import { type BaseImage, baseAdvice, ensureBase, imageOnEngine } from './base-image.ts';
import { type BuildEvent, BuildProgress } from './build-progress.ts';
import { buildWithClient, needsClient } from './docker-build.ts';
import {
  type BuildInputs,
  contextOf,
  imageInputs,
  inputsDigest,
  ownInputs,
  type Software,
} from './image-inputs.ts';

/** Includes downloading packages on a slow connection. */
const buildTimeoutMs = 15 * 60_000;

export interface Image {
  /** E.g. `faultline/register:0a1b2c3d4e5f`. */
  readonly name: string;
  /** Unlike the name, it never refers to another image. */
  readonly id: string;
  readonly digestOfInputs: string;
  /** Absent: the one that a user's Dockerfile names. */
  readonly base?: BaseImage;
}

export interface ImageOptions {
  readonly software: Software;
  /** The base image; defaults to FAULTLINE_BASE_IMAGE, then to the official Node.js image. */
  readonly base?: string;
  /** Receives a line for each step. */
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
}

/** Throws EnvironmentError: one line with the failed step, its last output and advice. */
export async function ensureImage(engine: Engine, options: ImageOptions): Promise<Image> {
  const { software, base: asked, note, signal } = options;
  const inputs = await imageInputs(software);
  const { dockerfile, context, packages, debian } = software === 'register' ? ({} as NodeSoftware) : software;
  const base =
    dockerfile === undefined
      ? await ensureBase(engine, { asked, debian, note, signal })
      : await buildDockerfile(engine, { dockerfile, context }, options);
  // Package names allow more characters than image names do, as in libstdc++6.
  const name =
    software === 'register' ? software : (packages?.[0]?.match(/[a-z0-9]+/g)?.join('-') ?? 'system');
  return ensureBuilt(engine, { name, inputs, base, note, signal });
}

/** Node.js in the version of this process, with a compiler for the simulator, Python, git and these packages. Throws EnvironmentError. */
export async function ensureSimulatorImage(
  engine: Engine,
  { packages = [], debian }: Pick<NodeSoftware, 'packages' | 'debian'>,
  { base: asked, note, signal }: Omit<ImageOptions, 'software'>,
): Promise<Image> {
  const system = await imageInputs({
    packages: [...new Set(['gcc', 'libc6-dev', 'git', 'python3', ...packages])],
  });
  // The container runs as the user, whose ID the image does not know.
  const inputs = {
    ...system,
    dockerfile: `${system.dockerfile}RUN install -d -m 1777 /cache /home/faultline\n`,
  };
  const base = await ensureBase(engine, { asked, debian, note, signal });
  await refuseOtherArchitecture(engine, base);
  return ensureBuilt(engine, { name: 'simulator', inputs, base, note, signal });
}

/** An engine may run such an image in an emulator, whose processes cannot be traced. */
async function refuseOtherArchitecture(engine: Engine, { name, id }: BaseImage): Promise<void> {
  const { Architecture: its } = await engine.attempt(`look up the image ${name}`, (docker) =>
    docker.getImage(id).inspect(),
  );
  const own = architectureNamed(engine.facts.architecture);
  if (own === undefined || architectureNamed(its) === own) return;
  throw new EnvironmentError(
    `the base image ${name} is for ${its}, but the engine runs on ${architectureText(own)}, and the simulator does not work under emulation; remove it with "docker rmi ${name}" and get it for that architecture, or name another in FAULTLINE_BASE_IMAGE`,
  );
}

/** Builds a user's Dockerfile. With `ARG BASE=…`, it is built on the same base as the other images. */
export async function buildDockerfile(
  engine: Engine,
  { dockerfile, context = dirname(dockerfile), args = {}, target, network }: ImageBuild,
  { base: asked, note, signal }: Omit<ImageOptions, 'software'>,
): Promise<BaseImage> {
  const inputs = await ownInputs(dockerfile);
  const { defaultBase } = inputs;
  const base =
    defaultBase === undefined
      ? undefined
      : await ensureBase(engine, { asked, byDefault: defaultBase, note, signal });
  if (!needsClient(inputs.dockerfile) && Object.keys(args).length === 0 && (target ?? network) === undefined)
    // The digest does not cover the images in FROM. The engine's build cache knows whether they have changed.
    return ensureBuilt(engine, { name: 'own', inputs, base, note, signal }, { mayBeStale: true });
  note(`building ${dockerfile}`);
  const id = await buildWithClient(engine, {
    dockerfile,
    context,
    buildArguments: { ...engine.buildProxies(), ...(base && { BASE: base.name }), ...args },
    target,
    network,
    labels: { [inputsLabel]: 'dockerfile' },
    signal,
  });
  const [repo, tag] = ['faultline/own', id.replace('sha256:', '').slice(0, 12)];
  await engine.attempt(`tag the image of ${dockerfile}`, (docker) => docker.getImage(id).tag({ repo, tag }));
  return { name: `${repo}:${tag}`, id };
}

async function ensureBuilt(
  engine: Engine,
  { name: software, ...options }: Omit<BuildOptions, 'digestOfInputs'>,
  { mayBeStale = false } = {},
): Promise<Image> {
  const { inputs, base, note } = options;
  const digestOfInputs = inputsDigest(inputs, base?.id ?? '');
  const name = `faultline/${software}:${digestOfInputs.slice(0, 12)}`;
  const image = { name, digestOfInputs, ...(base && { base }) };
  const present = await imageOnEngine(engine, name);
  if (present !== undefined && !mayBeStale) return { ...image, id: present.id };
  if (present !== undefined) {
    const id = await build(engine, { ...options, name, digestOfInputs, note: () => {} });
    if (id !== present.id) note(`rebuilt the image ${name}`);
    return { ...image, id };
  }
  note(`building the image ${name}${base === undefined ? '' : ` on ${base.name}`}`);
  return { ...image, id: await build(engine, { ...options, name, digestOfInputs }) };
}

interface BuildOptions {
  readonly name: string;
  readonly inputs: BuildInputs;
  /** Absent: the one that the Dockerfile names. */
  readonly base: BaseImage | undefined;
  readonly digestOfInputs: string;
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
}

/**
 * Returns the image ID. Sends all files to the engine, which may be remote. If builds run concurrently, the last to finish
 * gets the name, and the others' images are equivalent.
 */
async function build(engine: Engine, options: BuildOptions): Promise<string> {
  const { name, inputs, base, digestOfInputs, note, signal } = options;
  const ended = new AbortController();
  const progress = new BuildProgress((step) => note(`image ${name}: ${step}`));
  const { login } = await registryLogin(
    engine.config,
    base?.name ?? /^FROM (\S+)/im.exec(inputs.dockerfile)?.[1] ?? '',
  );
  try {
    await engine.attempt(
      `build the image ${name}`,
      async (docker) => {
        const stream = await docker.buildImage(Readable.from([contextOf(inputs)]), {
          buildargs: { ...engine.buildProxies(), ...(base && { BASE: base.name }) },
          ...(login === undefined
            ? {}
            : { registryconfig: { [login.serveraddress]: { username: '', password: '', ...login } } }),
          t: name,
          labels: { [inputsLabel]: digestOfInputs },
          // Packages are downloaded through the network of the engine's machine.
          networkmode: 'host',
          rm: true,
          forcerm: true,
          abortSignal: AbortSignal.any([signal, ended.signal]),
        });
        await new Promise<void>((resolve, reject) => {
          docker.modem.followProgress(
            stream,
            (error: Error | null) => (error ? reject(error) : resolve()),
            (event: BuildEvent) => progress.add(event),
          );
        });
      },
      buildTimeoutMs,
    );
    if (signal.aborted) throw interrupted(name, signal);
    return progress.imageId(name, baseAdvice());
  } catch (error) {
    if (signal.aborted) throw interrupted(name, signal);
    throw error;
  } finally {
    ended.abort();
  }
}

function interrupted(name: string, signal: AbortSignal): EnvironmentError {
  return new EnvironmentError(`interrupted while building the image ${name}`, { cause: signal.reason });
}

/** Removes all images that were built here. Those that a container uses are returned in `left`, with the reason of the engine. */
export async function removeImages(
  engine: Engine,
): Promise<{ readonly removed: readonly string[]; readonly left: readonly { what: string; why: string }[] }> {
  const ours = await engine.attempt('list the images', (docker) =>
    docker.listImages({ filters: JSON.stringify({ label: [inputsLabel] }) }),
  );
  const removed: string[] = [];
  const left: { what: string; why: string }[] = [];
  for (const image of ours) {
    const tags = (image.RepoTags ?? []).filter((tag) => tag !== '<none>:<none>');
    const what = tags[0] ?? image.Id;
    const why = await removeImage(engine, ...(tags.length === 0 ? [image.Id] : tags));
    if (why === undefined) removed.push(what);
    else left.push({ what, why });
  }
  return { removed, left };
}

/** Returns the reason if it failed. An image is deleted with its last name. */
async function removeImage(engine: Engine, ...names: readonly string[]): Promise<string | undefined> {
  for (const name of names) {
    try {
      await engine.attempt(`remove the image ${name}`, (docker) => docker.getImage(name).remove());
    } catch (error) {
      if (statusOf(error) !== 404) return (error as Error).message;
    }
  }
  return undefined;
}
