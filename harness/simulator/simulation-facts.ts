// What the simulator records about a run, in the run's directory.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { UnpackedImage } from '../core/images/image-config.ts';
import { migrateSimulation } from '../stored/run.ts';

export const factsFile = 'simulation.json';

/** The simulator's summary of a run. Once it has exited, its launcher adds the directories, the PATH and the images. */
export interface SimulationFacts {
  /** Where the command was given. */
  readonly directory?: string;
  /** The directory of the user's project. */
  readonly project?: string;
  /** The version of the simulator's model. */
  readonly model: number;
  /** As in uname. */
  readonly architecture: string;
  /** The PATH that nodes had. */
  readonly path?: string;
  /** The executables and shared libraries that nodes ran. */
  readonly binaries?: readonly string[];
  /** The container images that nodes ran, oldest first. Absent if there were none. */
  readonly images?: readonly Pick<UnpackedImage, 'name' | 'id'>[];
  readonly processor?: string;
  /** A hash of the CPU's feature flags. */
  readonly processorFeatures?: string;
  /** Covers the nodes' calls, their messages, and what they write to files and logs. */
  readonly hash: string;
  /** Leaves out what they write. */
  readonly courseHash: string;
  readonly simulatedMs: number;
  readonly calls: number;
  /** The hash at each simulated second. */
  readonly checkpoints: readonly { readonly ms: number; readonly calls: number; readonly hash: string }[];
  /** False if something outside the simulation interrupted a process. */
  readonly repeatable: boolean;
  /** By node, how many calls changed its disk. */
  readonly diskCalls?: Readonly<Record<string, number>>;
  /** The machine on which a loop without calls was interrupted first. */
  readonly loopOn?: string;
  /** When that happened. */
  readonly loopAtMs?: number;
  /** Whether a signal ended the run, as Ctrl-C does. */
  readonly signaled: boolean;
  /** The simulated time of that signal. */
  readonly signaledAtNs?: number;
  /** False if ASLR was on, which is the default in containers. */
  readonly fixedAddresses: boolean;
  /** False if namespaces were unavailable. */
  readonly fixedProcessNumbers: boolean;
  readonly unsupportedCalls: readonly UnsupportedCall[];
}

/** A system call of a node that failed because the simulator lacks it. */
export interface UnsupportedCall {
  readonly node: string;
  readonly program: string;
  readonly call: string;
  /** Such as `ENOSYS`. */
  readonly error: string;
}

/**
 * The simulator's summary of the run in this directory; undefined if the run did not use the simulator, or did not finish.
 */
export async function readSimulationFacts(directory: string): Promise<SimulationFacts | undefined> {
  const text = await readFile(join(directory, factsFile), 'utf8').catch(() => undefined);
  return text === undefined ? undefined : (migrateSimulation(JSON.parse(text)) as unknown as SimulationFacts);
}
