// The release gate of this checkout's register, which `npm run gate` runs.

const inDocker = { workload: 'register', environment: 'docker', rate: 100, snapshotEvery: 50 };

export default {
  tests: {
    cluster: { ...inDocker, nemesis: ['partition', 'kill', 'clock'] },
    // The simulator replaces the node's entry point, its sockets and its files, so only this test sees a real process exit.
    exits: { ...inDocker, nemesis: ['terminate', 'disk-full'], nodes: 3, timeLimitMs: 15_000 },
  },
  fuzz: { for: '3m', minTrials: 50, corpus: '../faultline-runs/corpus' },
};
