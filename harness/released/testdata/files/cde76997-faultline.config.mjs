// faultline.config.mjs
export default {
  fuzz: { system: './store.mjs', environment: 'sim', nodes: 1, seeds: '1..3' },
};
