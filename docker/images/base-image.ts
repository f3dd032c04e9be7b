// Chooses the base image: the requested one, the default, or, without a registry, the one that
// docker/base-from-debian.sh built.

import { relative } from 'node:path';
import type { DebianRelease } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type Engine, reasonOf } from '../engine/engine.ts';
import { registryLogin } from '../engine/registry-login.ts';
import { errorOf, type ProgressEvent } from './build-progress.ts';
import { besideDist } from './image-inputs.ts';

const baseVariable = 'FAULTLINE_BASE_IMAGE';
const localBaseImage = 'faultline-base:debian';
const currentDebian = 13;
const debianSuites: Readonly<Record<DebianRelease, string>> = { 12: 'bookworm', 13: 'trixie' };

/** Enough for an image of Node on a slow connection. */
const pullTimeoutMs = 10 * 60_000;

export interface BaseImage {
  readonly name: string;
  readonly id: string;
}

/** The official slim image with the major version of this Node.js, so that a script that runs here also runs in a node. */
export function defaultBase(
  debian: DebianRelease = currentDebian,
  nodeVersion = process.versions.node,
): string {
  return `node:${Number.parseInt(nodeVersion, 10)}-${debianSuites[debian]}-slim`;
}

interface BaseChoice {
  /** Has priority over the environment variable FAULTLINE_BASE_IMAGE, which has priority over the default. */
  readonly asked?: string | undefined;
  readonly debian?: DebianRelease | undefined;
  /** Replaces the official image. */
  readonly byDefault?: string;
}

interface BaseOptions extends BaseChoice {
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
}

interface BaseNames {
  /** The image that the user has named. */
  readonly chosen: string | undefined;
  readonly toPull: string;
  /** The first of these that the engine has is used. */
  readonly candidates: readonly string[];
}

function baseNames({
  asked = process.env[baseVariable],
  debian = currentDebian,
  byDefault = defaultBase(debian),
}: BaseChoice): BaseNames {
  // docker/base-from-debian.sh gives its image with Debian 12 this suffix.
  const suffix = debian === currentDebian ? '' : `-${debian}`;
  // A locally built base image suggests that no registry is reachable, so do not wait for one at every start.
  if (asked === undefined || asked === '')
    return { chosen: undefined, toPull: byDefault, candidates: [byDefault, localBaseImage + suffix] };
  const candidates = suffix === '' || asked.includes('@') ? [asked] : [asked + suffix, asked];
  return { chosen: asked, toPull: asked, candidates };
}

async function firstOnEngine(engine: Engine, names: readonly string[]): Promise<BaseImage | undefined> {
  for (const name of names) {
    const image = await imageOnEngine(engine, name);
    if (image !== undefined) return image;
  }
  return undefined;
}

/** Pulls the image if the engine does not have it. Throws EnvironmentError with the command that makes a base image. */
export async function ensureBase(
  engine: Engine,
  { note, signal, ...choice }: BaseOptions,
): Promise<BaseImage> {
  const { chosen, toPull: name, candidates } = baseNames(choice);
  const present = await firstOnEngine(engine, candidates);
  if (present !== undefined) {
    if (chosen === undefined && present.name !== name)
      note(`using the base image ${present.name}, because ${name} is not on this engine`);
    return present;
  }
  note(`pulling the base image ${name}`);
  const reason = await pullImage(engine, name, signal);
  const pulled = reason === undefined ? await imageOnEngine(engine, name) : undefined;
  if (pulled !== undefined) return pulled;
  signal.throwIfAborted();
  throw new EnvironmentError(
    `the base image ${name} is missing and cannot be pulled (${reason}); ${baseAdvice(chosen)}`,
  );
}

/** The image that `ensureBase` would pull; undefined if the engine already has a base image. */
export async function baseToPull(engine: Engine, asked: string | undefined): Promise<string | undefined> {
  const { toPull, candidates } = baseNames({ asked });
  return (await firstOnEngine(engine, candidates)) === undefined ? toPull : undefined;
}

/** What to do if no registry can be reached. */
export function baseAdvice(chosen?: string): string {
  const script = relative(process.cwd(), besideDist('docker/base-from-debian.sh'));
  const path = script.startsWith('../../') ? besideDist('docker/base-from-debian.sh') : script;
  const use =
    chosen === undefined || chosen === localBaseImage ? '' : `, then ${baseVariable}=${localBaseImage}`;
  return `without a registry, build one from Debian packages: bash ${path}${use}`;
}

export async function imageOnEngine(engine: Engine, name: string): Promise<BaseImage | undefined> {
  const found = await engine.find(`look up the image ${name}`, (docker) => docker.getImage(name).inspect());
  return found && { name, id: found.Id };
}

/** Returns the reason if the image could not be pulled. */
export async function pullImage(
  engine: Engine,
  name: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { login, problem } = await registryLogin(engine.config, name);
  const withProblem = (reason: string) => (problem === undefined ? reason : `${reason}; ${problem}`);
  try {
    await engine.attempt(
      `pull the image ${name}`,
      async (docker) => {
        const stream = await docker.pull(tagged(name), {
          abortSignal: signal,
          ...(login === undefined ? {} : { authconfig: login }),
        });
        await new Promise<void>((resolve, reject) => {
          docker.modem.followProgress(stream, (error: Error | null, events: readonly ProgressEvent[]) => {
            const failed = error?.message ?? events.map(errorOf).find((text) => text !== undefined);
            if (failed === undefined) resolve();
            else reject(new Error(failed));
          });
        });
      },
      pullTimeoutMs,
    );
    return undefined;
  } catch (error) {
    // docker-modem puts the status, and its own guess at the meaning, before the engine's words.
    return withProblem(reasonOf((error as Error).cause ?? error).replace(/^\(HTTP code \d+\) .*? - /, ''));
  }
}

/** Without a tag the engine would pull all of them. */
function tagged(name: string): string {
  return /[:@][^/]*$/.test(name) ? name : `${name}:latest`;
}
