// Tests of a store with `localhostPorts` run in the simulator unless they name an environment, since it cannot run as local processes.

import type { Matrix } from '../../campaigns/gate/matrix.ts';
import { hasLocalhostPorts } from '../../plan/system-image.ts';

/** For a matrix that names no environment. `systems` replace its own. */
export async function withLocalhostEnvironment(
  matrix: Matrix,
  systems = matrix.axes['system'],
): Promise<Matrix> {
  const found = await Promise.all((systems ?? []).map((system) => hasLocalhostPorts({ system })));
  return found.includes(true) ? { ...matrix, axes: { ...matrix.axes, env: ['sim'] } } : matrix;
}
