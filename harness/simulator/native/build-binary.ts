// Compiles `faultline-simulator` into dist/. Where that is not possible, the rest of Faultline works
// without it. With --cross: also for other architectures that have a compiler. With --sanitize: a second binary beside it, which reports
// invalid memory accesses and undefined behavior. With --lazy: the binary is left to be compiled on first use.

import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { updateBuild } from '../../core/checkout-build.ts';
import type { Architecture } from '../../core/process/architectures.ts';
import { architecturesToBuild, buildBinary } from '../../core/process/compile-c.ts';
import { simulatorCompilation } from '../compile-simulator.ts';
import { simulatorFor } from '../simulator-binary.ts';

const root = fileURLToPath(
  new URL(import.meta.url.includes('/dist/') ? '../../../..' : '../../..', import.meta.url),
);
const sources = join(root, 'harness/simulator/native');
const sanitize = process.argv.includes('--sanitize');
const sanitizingCompiler = ['gcc', '-O1', '-g', '-fsanitize=address,undefined', '-fno-sanitize-recover=all'];

function build(architecture: Architecture): void {
  const plain = simulatorCompilation(architecture, sources, simulatorFor(architecture));
  const sanitized = { ...plain, compilers: [sanitizingCompiler], target: `${plain.target}-sanitized` };
  const compilation = sanitize ? sanitized : plain;
  buildBinary(architecture, compilation, '--env sim cannot run your own store');
}

if (!process.argv.includes('--lazy')) {
  await updateBuild(root);
  for (const architecture of architecturesToBuild(process.argv)) build(architecture);
}
