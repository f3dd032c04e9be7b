// The release gate of this checkout's register, which `npm run gate` runs.

const inDocker = { workload: 'register', environment: 'docker', rate: 100, snapshotEvery: 50 };

export default {
  tests: {
    cluster: { ...inDocker, nemesis: ['partition', 'kill', 'clock'] },
    // The simulator replaces the node's entry point, its sockets and its files, so only these tests see a real exit or sync.
    // Each fault runs alone, since a restart would hide a node that hangs after a disk error.
    disks: { ...inDocker, nemesis: [['disk-full'], ['power:all']], nodes: 3, timeLimitMs: 12_000 },
  },
  fuzz: { for: '3m', minTrials: 50, corpus: '../faultline-runs/corpus' },
};
