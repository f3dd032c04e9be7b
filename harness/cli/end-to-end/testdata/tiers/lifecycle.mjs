// A database with a worker that exits when its connection closes. Variables insert shell commands before and after their work.
import { objects } from './calls.mjs';

const { DB_FIRST = ':', WORKER_FIRST = ':', WORKER_LAST = 'exit 1', RESTART = 'on-failure' } = process.env;
const server = `${process.execPath} ${import.meta.dirname}/server.mjs`;
const shell = ({ data, isNew }, script) => ['bash', '-c', `cd ${data}; isNew=${isNew}; ${script}`];
const database = (first) => (node) => shell(node, `${first}; exec ${server} db ${node.listen.client} ${node.data}`);

export default {
  name: 'lifecycle',
  clients: process.env.CLIENTS?.split(',') ?? 'db',
  roles: {
    db: { start: database(DB_FIRST) },
    worker: {
      dependsOn: ['db'],
      restart: RESTART,
      start: (node) => shell(node, `${WORKER_FIRST}; read </dev/tcp/${node.roles.db[0].client.replace(':', '/')}; ${WORKER_LAST}`),
    },
    spare: {
      start: (node) =>
        process.env.SPARE_FIRST === undefined
          ? ['sleep', '9999']
          : shell(node, `${process.env.SPARE_FIRST}; exec ${server} app ${node.listen.client} ${node.roles.db[0].client}`),
    },
  },
  objects,
};
