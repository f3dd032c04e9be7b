// server.go without leases, so that it is correct under every fault. It has two programs, two versions and a custom fault.

import leases, { server } from './leases.mjs';

export default {
  ...leases,
  name: 'no-leases',
  versions: ['old', 'new'],
  start: (node) => ({ db: server(node, '0'), sidecar: ['sleep', '86400'] }),
  faults: {
    touch: {
      about: 'creates a file in the data directory',
      start: ({ run, data }) => run(['touch', `${data}/touched`]),
      stop: ({ run, data }) => run(['rm', '-f', `${data}/touched`]),
    },
  },
};
