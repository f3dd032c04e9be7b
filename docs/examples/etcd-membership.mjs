const etcdctl = ({ run, peers }, ...args) =>
  run(['env', 'ETCDCTL_API=3', 'etcdctl', `--endpoints=${peers.map(({ client }) => client)}`, ...args]);
// Lines such as `8e9e05c52164694d, started, n1, http://10.0.0.1:7001, …`.
const members = async (node) =>
  (await etcdctl(node, 'member', 'list')).split('\n').map((line) => line.split(', '));

export default {
  async leave(node) {
    const [id] = (await members(node)).find(([, , , url]) => url === `http://${node.advertise.peer}`);
    return etcdctl(node, 'member', 'remove', id);
  },
  rejoin: (node) => etcdctl(node, 'member', 'add', node.name, `--peer-urls=http://${node.advertise.peer}`),
  members: async (node) => (await members(node)).map(([, , name]) => name),
  // … and name, read, write, and a start that passes --initial-cluster-state=existing if node.rejoins
};
