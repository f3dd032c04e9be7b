// A small C program that the package ships for each architecture, along with its sources.

import { existsSync, readdirSync } from 'node:fs';
import {
  type Architecture,
  architectureNamed,
  architectureOf,
  binaryFor,
  targetTriple,
} from './architectures.ts';
import {
  architecturesToBuild,
  buildBinary,
  type Compilation,
  compileOnFirstUse,
  compilersFor,
} from './compile-c.ts';
import { scriptPath } from './script-path.ts';

export class NativeBinary {
  readonly name: string;
  readonly #directory: string;

  /** `directory` is relative to the repository root, and has the sources in native/. */
  constructor(directory: string, name: string) {
    this.#directory = directory;
    this.name = name;
  }

  pathFor(architecture: Architecture): string {
    return binaryFor(architecture, scriptPath(`${this.#directory}/${this.name}`));
  }

  /** Why there is no binary for the architecture that has this name; undefined if there is one. A missing one is compiled. */
  whyNotBuilt(architectureName: string = process.arch): string | undefined {
    const architecture = architectureNamed(architectureName);
    if (architecture === undefined) return `${this.name} needs x86-64 or arm64, not ${architectureName}`;
    if (existsSync(this.pathFor(architecture))) return undefined;
    const problem = compileOnFirstUse(this.#compilation(architecture));
    if (problem === undefined) return undefined;
    const isLocal = architecture === architectureOf(process);
    return `${this.name} is not built: ${isLocal ? problem : `install ${targetTriple(architecture)}-gcc`}`;
  }

  /** For the package's build. `consequence` tells users what a failure means. */
  build(argv: readonly string[], consequence: string): void {
    for (const architecture of architecturesToBuild(argv))
      buildBinary(architecture, this.#compilation(architecture), consequence);
  }

  #compilation(architecture: Architecture): Compilation {
    const directory = scriptPath(`../${this.#directory}/native`);
    const [files, compilers] = [readdirSync(directory).toSorted(), compilersFor(architecture)];
    return { directory, files, flags: [], compilers, target: this.pathFor(architecture) };
  }
}
