import { objects } from './calls.mjs';

const server = [process.execPath, `${import.meta.dirname}/server.mjs`];

export default {
  name: 'tiers',
  clients: 'app',
  roles: {
    app: {
      count: 2,
      dependsOn: ['db', 'setup'],
      start: ({ listen, roles }) => [...server, 'app', listen.client, roles.db[0].client],
    },
    db: { start: ({ listen, data }) => [...server, 'db', listen.client, data] },
    setup: { oneShot: true, dependsOn: ['db'], start: () => ['sh', '-c', process.env.SETUP ?? 'echo done'] },
  },
  objects,
};
