// Use 1 for a system that does not replicate its data.
const nodes = 3;
const faults = nodes > 1 ? ['partition', 'kill', 'pause'] : ['kill', 'pause'];
// The clocks of local processes can be skewed only on Linux.
if (process.platform === 'linux') faults.push('clock');

/** @type {import('faultline').GateConfig} */
export default {
  tests: {
    store: {
      // Without `workload`, it runs every workload that the adapter supports.
      system: "./store.mjs",
      // Without `environment`, nodes run as local processes, or in the simulator if the adapter has `localhostPorts`.
      nodes,
      nemesis: faults,
      seeds: '1..2',
      timeLimitMs: 20_000,
    },
  },
  // After these tests, the gate searches for bugs with randomized ones, as `faultline fuzz` does.
  fuzz: {
    // It takes five minutes, or as long as its opening needs. `for: '20m'` sets another length.
    minTrials: 10,
    // Only the simulator has all faults. Without one, here or in Docker, the gate is unknown.
    environment: 'sim',
    // Some trials have five nodes. Remove this line if your store's members are fixed.
    sizes: nodes === 3 ? [3, 5] : [nodes],
    // Remove this line once your store handles failed disk writes.
    except: ['disk-error', 'disk-full'],
  },
  requiredFaults: faults,
};
