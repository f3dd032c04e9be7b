// A simulated run repeats exactly only on its own CPU architecture: elsewhere, the store's binaries make other system calls.

import { architectureNamed, architectureText } from '../../core/process/architectures.ts';
import { readSimulationFacts } from '../../simulator/simulation-facts.ts';

/** Such as `it was recorded on arm64, and this is x86-64`. Undefined for a run from this architecture, or one without simulated binaries. */
export async function otherArchitecture(runDirectory: string): Promise<string | undefined> {
  const facts = await readSimulationFacts(runDirectory);
  if (facts === undefined) return undefined;
  const [recorded, local] = [facts.architecture, process.arch].map((name) => {
    const architecture = architectureNamed(name);
    return architecture === undefined ? name : architectureText(architecture);
  });
  return recorded === local ? undefined : `it was recorded on ${recorded}, and this is ${local}`;
}
