// Compiles `faultline-clock` into dist/, for each architecture that has a compiler. If that fails, the rest of Faultline still works.

import { readdirSync } from 'node:fs';
import { architectures } from '../process/architectures.ts';
import { buildBinary, compilersFor } from '../process/compile-c.ts';
import { scriptPath } from '../process/script-path.ts';
import { clockBinaryFor } from './clock-binary.ts';

const directory = scriptPath('../harness/core/clock-skew/native');
const files = readdirSync(directory).toSorted();

for (const architecture of architectures)
  await buildBinary(
    architecture,
    {
      directory,
      files,
      flags: [],
      compilers: compilersFor(architecture),
      target: clockBinaryFor(architecture),
    },
    'the clock fault needs --env sim, or libfaketime in Docker',
  );
