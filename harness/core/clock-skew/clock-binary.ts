// `faultline-clock`, the binary built from native/ that skews the wall clock of any process by
// patching its vDSO.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { scriptPath } from '../process/script-path.ts';

export const clockBinary: string = scriptPath('harness/core/clock-skew/faultline-clock');

const canRunHere = process.platform === 'linux' && process.arch === 'x64';

/** Why this installation lacks the binary; undefined if the binary exists. */
export function whyNotBuilt(): string | undefined {
  if (existsSync(clockBinary)) return undefined;
  return canRunHere
    ? 'faultline-clock is not built (install gcc, then run `npm run build:clock` in Faultline’s directory)'
    : 'faultline-clock is only built on Linux x86-64';
}

let localCheck: { readonly problem: string | undefined } | undefined;

/** Why clocks cannot be skewed on this machine; undefined if they can. The first call runs a test. */
export function whyNoLocalSkew(): string | undefined {
  localCheck ??= { problem: canRunHere ? (whyNotBuilt() ?? trySkew()) : 'clock skew needs Linux on x86-64' };
  return localCheck.problem;
}

function trySkew(): string | undefined {
  const { status, signal, error, stderr } = spawnSync(clockBinary, ['check'], {
    encoding: 'utf8',
    timeout: 30_000,
  });
  if (status === 0) return undefined;
  return (
    error?.message ?? (stderr.trim() || `faultline-clock failed with ${signal ?? `exit code ${status}`}`)
  );
}
