// image-store.mjs
import store from './store.mjs';

export default {
  ...store,
  image: 'my-store:1.4',
  start: ({ number, listen, nodes, data }) => [listen.client, data, ...(number === 1 ? [] : [nodes[0].client])],
};
