// run.mjs
import { defineConfig, run } from 'faultline';

const config = defineConfig({
  workload: 'register',
  system: './store.mjs',
  environment: 'sim',
  nodes: 3,
  nemesis: ['partition'],
  timeLimitMs: 4_000,
  seed: 1,
});
const { run: finished, folder } = await run(config);
console.log(finished.verdict.conclusion); // valid
console.log(`${folder}/report.html`);
