// Whether this machine can simulate a store's own binaries. The built-in register is simulated on any platform.

import { namespaceAdvice } from '../simulator/isolation-advice.ts';
import { whyNoSimulator } from '../simulator/launch.ts';
import { type DoctorCheck, finding } from './doctor-check.ts';

export async function simulatorFinding(whyNot = whyNoSimulator): Promise<DoctorCheck> {
  const problem = await whyNot();
  if (problem !== undefined)
    return finding('your own store', 'test, fuzz and why with --system and --env sim', {
      state: 'missing',
      seen: problem,
      fix: 'use another environment, or a machine with Linux on x86-64 or arm64 that allows ptrace',
    });
  const hasNamespaces = (await whyNot({ runsImage: true })) === undefined;
  return finding('your own store', 'simulating images, and fixed PIDs', {
    state: hasNamespaces ? 'ok' : 'degraded',
    seen: hasNamespaces ? 'binaries and images can be simulated' : 'namespaces are not allowed',
    fix: namespaceAdvice(),
  });
}
