// What a command in a checkout does before it loads the build.

import { join } from 'node:path';
import { changedInputs } from './build-inputs.mjs';
import { root } from './project.mjs';

/** Throws if the build fails. Writes nothing to stdout, which belongs to the command. */
export async function buildIfStale() {
  const [first, ...others] = changedInputs();
  if (first === undefined) return;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  process.stderr.write(`Building Faultline, because ${first}${more} changed.\n`);
  const [{ execFile }, { promisify }] = await Promise.all([
    import('node:child_process'),
    import('node:util'),
  ]);
  try {
    const argv = [join(root, '.ci/build.mjs'), '--lazy'];
    const { stderr } = await promisify(execFile)(process.execPath, argv, { cwd: root, maxBuffer: Infinity });
    process.stderr.write(stderr);
  } catch (error) {
    const reason = error.stderr?.trim() || error.signal || error.message;
    throw new Error(`nothing was run, because the build in ${root} failed:\n${reason}`, { cause: error });
  }
}
