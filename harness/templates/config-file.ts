// The configuration file that `faultline init` writes. It imports nothing, so that it also works in projects without npm packages.

export interface GatedStore {
  /** The path of an adapter, or the name of a bundled system. Undefined for the built-in register. */
  readonly system: string | undefined;
  readonly needsDocker?: boolean;
  /** How many nodes it always has, as with a Compose file, or 0 if the adapter sets a number that is not known. */
  readonly fixedNodes?: number | undefined;
  /** For a bundled system, or a copy of its adapter. */
  readonly bundled?: { readonly workload: string; readonly nodes: number } | undefined;
  readonly isFallback?: boolean;
}

const builtInNotice = `// This gate tests Faultline's built-in register, until this project has a store of its own.
// To gate yours, run "faultline init", or set \`system\` below to the path of your adapter and remove \`environment\`.

`;

const fallbackMember = `
  // A command that names a system ignores this file. Remove this line to always use it.
  fallback: true,`;

const sizesMember = `
    // Some trials have five nodes. Remove this line if your store's members are fixed.
    sizes: nodes === 3 ? [3, 5] : [nodes],`;

const localClockLines = `
// The clocks of local processes can be skewed only on Linux.
if (process.platform === 'linux') faults.push('clock');`;

export function configFile(store: GatedStore, skewsClocks: boolean): string {
  const { system, fixedNodes, isFallback } = store;
  return `${system === undefined ? builtInNotice : ''}${faultChoices(store, skewsClocks)}

/** @type {import('faultline').GateConfig} */
export default {${isFallback ? fallbackMember : ''}
  tests: {
${testMembers(store)}${fixedNodes === undefined ? '\n      nodes,' : ''}
      nemesis: faults,
      seeds: '1..2',
      timeLimitMs: 20_000,
    },
  },
  // After these tests, the gate searches for bugs with randomized ones, as \`faultline fuzz\` does.
${fuzzEntry(store)}
  requiredFaults: faults,
};
`;
}

function faultChoices({ fixedNodes, bundled, needsDocker }: GatedStore, skewsClocks: boolean): string {
  const clock = skewsClocks && needsDocker === true ? ", 'clock'" : '';
  const [alone, together] = [`['kill', 'pause'${clock}]`, `['partition', 'kill', 'pause'${clock}]`];
  const choices =
    fixedNodes === undefined
      ? `// Use 1 for a system that does not replicate its data.
const nodes = ${bundled?.nodes ?? 3};
const faults = nodes > 1 ? ${together} : ${alone};`
      : `const faults = ${fixedNodes === 1 ? alone : together};`;
  return skewsClocks && needsDocker !== true ? choices + localClockLines : choices;
}

/** The store that `init` wrote this text for. Undefined if more than its comments have been changed. */
export function storeOfConfig(text: string): GatedStore | undefined {
  const code = withoutComments(text);
  const [, system] = /system: "(.*)"/.exec(code) ?? [];
  const [, workload] = /workload: '(.*)'/.exec(code) ?? [];
  const [, nodes] = /const nodes = (\d+)/.exec(code) ?? [];
  const store: GatedStore = {
    system,
    needsDocker: code.includes("'docker'"),
    fixedNodes: nodes === undefined ? Number(!code.includes("'partition'")) : undefined,
    bundled: system && workload ? { workload, nodes: Number(nodes) } : undefined,
    isFallback: code.includes('fallback: true'),
  };
  return withoutComments(configFile(store, code.includes("'clock'"))) === code ? store : undefined;
}

/** Also drops empty lines. */
export function withoutComments(text: string): string {
  return text.replaceAll(/^\s*(?:\/\/.*)?\n/gm, '');
}

function testMembers({ system, needsDocker, bundled }: GatedStore): string {
  if (system === undefined)
    return `    register: {
      workload: 'register',
      environment: ['sim', 'local'],`;
  // The default follows the adapter, which may get `localhostPorts` after this file is written.
  const environment = needsDocker
    ? "environment: 'docker',"
    : '// Without `environment`, nodes run as local processes, or in the simulator if the adapter has `localhostPorts`.';
  return `    store: {
      // Without \`workload\`, it runs every workload that the adapter supports.${bundled ? `\n      workload: '${bundled.workload}',` : ''}
      system: ${JSON.stringify(system)},
      ${environment}`;
}

function fuzzEntry({ system, bundled, fixedNodes }: GatedStore): string {
  if (system === undefined) return '  fuzz: { minTrials: 10 },';
  const members = bundled
    ? `minTrials: 3,
    workload: '${bundled.workload}',
    // The simulator has more faults, and is faster. It needs the store installed on this machine, or an image.
    environment: 'docker',`
    : `minTrials: 10,
    // Only the simulator has all faults. Without one, here or in Docker, the gate is unknown.
    environment: 'sim',`;
  return `  fuzz: {
    // It takes five minutes, or as long as its opening needs. \`for: '20m'\` sets another length.
    ${members}${fixedNodes === undefined ? sizesMember : ''}
    // Remove this line once your store handles failed disk writes.
    except: ['disk-error', 'disk-full'],
  },`;
}
