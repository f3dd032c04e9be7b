// `faultline-clock`, the binary built from native/ that skews the wall clock of any process by
// patching its vDSO.

import { spawnSync } from 'node:child_process';
import { architectureOf } from '../process/architectures.ts';
import { NativeBinary } from '../process/native-binary.ts';

const local = architectureOf(process);

export const faultlineClock: NativeBinary = new NativeBinary('harness/core/clock-skew', 'faultline-clock');

/** The binary for this machine. */
export const clockBinary: string = faultlineClock.pathFor(local ?? 'x64');

let localCheck: { readonly problem: string | undefined } | undefined;

/** Why clocks cannot be skewed on this machine; undefined if they can. The first call runs a test. */
export function whyNoLocalSkew(): string | undefined {
  localCheck ??= {
    problem:
      local === undefined
        ? 'clock skew needs Linux on x86-64 or arm64'
        : (faultlineClock.whyNotBuilt() ?? trySkew()),
  };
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
