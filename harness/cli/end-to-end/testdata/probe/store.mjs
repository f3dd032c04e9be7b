const names = process.env.STEPS.split(' ');

export default {
  name: 'probe',
  compose: './compose.yaml',
  clients: 'observer:8080',
  actions: { ping: ({ url }) => fetch(`${url}/`).then(() => {}) },
  // Fault calls run one after the other, so the observer looks while nothing else changes.
  faults: { look: { about: 'lets the observer look', start: ({ url }) => fetch(`${url}/${names.shift()}`), stop() {} } },
};
