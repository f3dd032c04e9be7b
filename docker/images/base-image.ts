// Chooses the base image: the requested one, the Dockerfile's default, or, without a registry, the one that
// docker/base-from-debian.sh built.

import { relative } from 'node:path';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type Engine, reasonOf, statusOf } from '../engine/engine.ts';
import { registryLogin } from '../engine/registry-login.ts';
import { errorOf, type ProgressEvent } from './build-progress.ts';
import { besideDist } from './image-inputs.ts';

const baseVariable = 'FAULTLINE_BASE_IMAGE';
const localBaseImage = 'faultline-base:debian';

/** Enough for an image of Node on a slow connection. */
const pullTimeoutMs = 10 * 60_000;

export interface BaseImage {
  readonly name: string;
  readonly id: string;
}

/**
 * Pulls the image if the engine does not have it. `asked` has priority over the environment variable FAULTLINE_BASE_IMAGE, which has
 * priority over `byDefault`. Throws EnvironmentError with the command that makes a base image.
 */
export async function ensureBase(
  engine: Engine,
  { asked = process.env[baseVariable], byDefault, note, signal }: BaseOptions,
): Promise<BaseImage> {
  const chosen = asked === undefined || asked === '' ? undefined : asked;
  const name = chosen ?? byDefault;
  const present = await imageOnEngine(engine, name);
  if (present !== undefined) return present;
  // A locally built base image suggests that no registry is reachable, so do not wait for one at every start.
  const localImage = chosen === undefined ? await imageOnEngine(engine, localBaseImage) : undefined;
  if (localImage !== undefined) {
    note(`using the base image ${localBaseImage}, because ${name} is not on this engine`);
    return localImage;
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
export async function baseToPull(
  engine: Engine,
  asked: string | undefined,
  byDefault: string,
): Promise<string | undefined> {
  const chosen = asked ?? process.env[baseVariable] ?? '';
  const candidates = chosen === '' ? [byDefault, localBaseImage] : [chosen];
  const found = await Promise.all(candidates.map((name) => imageOnEngine(engine, name)));
  return found.some((image) => image !== undefined) ? undefined : candidates[0];
}

interface BaseOptions {
  readonly asked?: string | undefined;
  readonly byDefault: string;
  readonly note: (text: string) => void;
  readonly signal: AbortSignal;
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
    if (statusOf(error) === 404) return withProblem('the registry has no such image, or requires a login');
    return withProblem(reasonOf((error as Error).cause ?? error));
  }
}

/** Without a tag the engine would pull all of them. */
function tagged(name: string): string {
  return /[:@][^/]*$/.test(name) ? name : `${name}:latest`;
}
