// faultline.config.mjs
import { defineConfig } from 'faultline';

export default defineConfig({
  tests: {
    quick: { workload: ['register', 'set'], environment: 'sim', seeds: '1..3', timeLimitMs: 10_000 },
    real: { workload: 'register', nemesis: [['partition'], ['kill', 'pause']] },
  },
  fuzz: { minTrials: 10 },
  requiredFaults: ['partition', 'kill'],
  minAvailability: 0.5,
});
