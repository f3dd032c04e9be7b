// with-roles.mjs
import store from './store.mjs';

const server = [process.execPath, `${import.meta.dirname}/example-node.mjs`];

export default {
  ...store,
  clients: 'app',
  roles: {
    db: { start: ({ listen, data }) => [...server, listen.client, data] },
    migrate: { oneShot: true, dependsOn: ['db'], start: () => ['echo', 'migrated'] },
    app: {
      count: 2,
      dependsOn: ['db', 'migrate'],
      restart: 'on-failure',
      start: ({ listen, data, roles }) => [...server, listen.client, data, roles.db[0].client],
    },
  },
};
