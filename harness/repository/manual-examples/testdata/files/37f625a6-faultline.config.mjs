// Use 1 for a system that does not replicate its data.
const nodes = 3;
const faults = nodes > 1 ? ['partition', 'kill', 'pause', 'clock'] : ['kill', 'pause', 'clock'];

/** @type {import('faultline').GateConfig} */
export default {
  // A command that names a system ignores this file. Remove this line to always use it.
  fallback: true,
  tests: {
    store: {
      // Without `workload`, it runs every workload that the adapter supports.
      workload: 'register',
      system: "./postgres.mjs",
      environment: 'docker',
      nodes,
      nemesis: faults,
      seeds: '1..2',
      timeLimitMs: 20_000,
    },
  },
  // After these tests, the gate searches for bugs with randomized ones, as `faultline fuzz` does.
  fuzz: {
    // It takes five minutes, or as long as its opening needs. `for: '20m'` sets another length.
    minTrials: 3,
    workload: 'register',
    // The simulator has more faults, and is faster. It needs the store installed on this machine, or an image.
    environment: 'docker',
    // Some trials have five nodes. Remove this line if your store's members are fixed.
    sizes: nodes === 3 ? [3, 5] : [nodes],
    // Remove this line once your store handles failed disk writes.
    except: ['disk-error', 'disk-full'],
  },
  requiredFaults: faults,
};
