// A database with a worker that exits when its connection closes. The options insert shell commands before and after their work.
import { objects } from './calls.mjs';

const server = `${process.execPath} ${import.meta.dirname}/server.mjs`;
const shell = ({ data, isNew }, script) => ['bash', '-c', `cd ${data}; isNew=${isNew}; ${script}`];
const database = (first) => (node) => shell(node, `${first}; exec ${server} db ${node.listen.client} ${node.data}`);

export const lifecycle = ({ dbFirst = ':', workerLast = 'exit 1', spareFirst, restart = 'on-failure', clients = 'db' }) => ({
  name: 'lifecycle',
  clients,
  roles: {
    db: { start: database(dbFirst) },
    worker: {
      dependsOn: ['db'],
      restart,
      start: (node) => shell(node, `read </dev/tcp/${node.roles.db[0].client.replace(':', '/')} || echo connection lost; ${workerLast}`),
    },
    spare: {
      start: (node) =>
        spareFirst === undefined
          ? ['sleep', '9999']
          : shell(node, `${spareFirst}; exec ${server} app ${node.listen.client} ${node.roles.db[0].client}`),
    },
  },
  objects,
});
