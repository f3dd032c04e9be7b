// The configuration file that `faultline init` writes.

/** `system`: the path of an adapter. `composeNodes`: how many nodes its Compose file or its roles keep running, or 0 if that is not known. The file imports nothing, so that it also works in projects without npm packages. */
export function configFile(system: string | undefined, needsDocker: boolean, composeNodes?: number): string {
  // The default follows the adapter, which may get `localhostPorts` after this file is written.
  const environment = needsDocker
    ? "environment: 'docker',"
    : '// Without `environment`, nodes run as local processes, or in the simulator if the adapter has `localhostPorts`.';
  const tested =
    system === undefined
      ? `    // The built-in register. To test your own system, set system: './store.mjs', and remove environment
    register: {
      workload: 'register',
      environment: ['sim', 'local'],`
      : `    store: {
      // Without \`workload\`, it runs every workload that the adapter supports.
      system: ${JSON.stringify(system)},
      ${environment}`;
  const fuzz =
    system === undefined
      ? "  fuzz: { for: '5m', minTrials: 10 },"
      : `  fuzz: {
    for: '5m',
    minTrials: 10,
    // Only the simulator has all faults. Without one, here or in Docker, the gate is unknown.
    environment: 'sim',
    // Remove this line once your store handles failed disk writes.
    except: ['disk-error', 'disk-full'],
  },`;
  const [alone, together] = ["['kill', 'pause']", "['partition', 'kill', 'pause']"];
  const choices =
    composeNodes === undefined
      ? `// Use 1 for a system that does not replicate its data.
const nodes = 3;
const faults = nodes > 1 ? ${together} : ${alone};`
      : `const faults = ${composeNodes === 1 ? alone : together};`;
  return `${choices}

/** @type {import('faultline').GateConfig} */
export default {
  tests: {
${tested}${composeNodes === undefined ? '\n      nodes,' : ''}
      nemesis: faults,
      seeds: '1..2',
      timeLimitMs: 20_000,
    },
  },
  // After these tests, the gate searches for bugs with randomized ones, as \`faultline fuzz\` does.
${fuzz}
  requiredFaults: faults,
};
`;
}
