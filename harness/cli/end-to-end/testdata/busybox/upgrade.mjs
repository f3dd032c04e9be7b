export default {
  name: 'upgraded',
  compose: './upgrade.yaml',
  clients: 'store:8080',
  versions: ['1', '2'],
  actions: { ping: ({ url }) => fetch(`${url}/`).then((reply) => reply.text()) },
};
