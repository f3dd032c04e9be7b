// Compiles `faultline-clock` into dist/, with --cross also for other architectures. If that fails, the rest of Faultline still works.

import { readdirSync } from 'node:fs';
import { architectures } from '../process/architectures.ts';
import { architecturesToBuild, buildBinary, compilersFor, removeIfOutdated } from '../process/compile-c.ts';
import { scriptPath } from '../process/script-path.ts';
import { clockBinaryFor } from './clock-binary.ts';

const directory = scriptPath('../harness/core/clock-skew/native');
const files = readdirSync(directory).toSorted();

for (const architecture of architectures) {
  const compilers = compilersFor(architecture);
  const compilation = { directory, files, flags: [], compilers, target: clockBinaryFor(architecture) };
  removeIfOutdated(compilation);
  if (architecturesToBuild(process.argv).includes(architecture))
    await buildBinary(architecture, compilation, 'the clock fault needs --env sim, or libfaketime in Docker');
}
