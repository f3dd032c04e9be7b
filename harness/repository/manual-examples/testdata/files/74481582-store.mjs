// store.mjs
import { execFileSync } from 'node:child_process';

// With --env sim, this file is loaded again inside the simulation.
if (process.env.FAULTLINE_SIMULATION === undefined)
  execFileSync('go', ['build', '-o', 'client', 'client.go'], { cwd: import.meta.dirname });

export default {
  name: 'my-store',

  // The command that runs one node. Replace it with your own server.
  // It runs in a directory of its own, so paths must be absolute.
  // Addresses are host:port, and `data` is a directory that survives a kill.
  start: ({ number, listen, nodes, data }) => [
    process.execPath,
    `${import.meta.dirname}/example-node.mjs`,
    listen.client,
    data,
    ...(number === 1 ? [] : [nodes[0].client]),
  ],
  // Remove this line if another node can take over when the primary fails.
  fixedPrimary: true,

  // The command that runs one client, and the operations that it supports.
  // client.go decides which errors are definite.
  client: ({ url }) => [`${import.meta.dirname}/client`, url],
  objects: { register: ['read', 'write', 'cas', 'delete'] },
  // With this, Faultline checks that deleted keys stay deleted.
  delete: true,
  // One fuzz trial writes strings of up to this size in place of integers.
  // Remove this line if your store holds only numbers.
  maxValueBytes: 1_000_000,
};
