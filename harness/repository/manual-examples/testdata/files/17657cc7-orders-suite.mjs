// orders-suite.mjs
import shop from './orders.mjs';

export default {
  name: 'orders-suite',
  settings: shop.settings,
  start: shop.start,
  actions: {
    'order test': {
      command: [process.execPath, 'order-check.mjs'],
      env: ({ node }) => ({ BASE_URL: node.url }),
      violation: /ERR_ASSERTION/,
    },
  },
};
