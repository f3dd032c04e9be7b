// smoke.config.mjs
export default {
  tests: {
    smoke: {
      system: './store.mjs',
      workload: 'register',
      seeds: '1..2',
      nemesis: [['partition'], ['kill', 'pause']],
      environment: 'sim',
      nodes: 3,
      rate: 50,
      timeLimitMs: 5_000,
    },
  },
};
