import { actions } from './calls.mjs';

export default {
  name: 'upgraded',
  compose: './upgrade.yaml',
  clients: 'store:8080',
  versions: ['1', '2'],
  actions,
};
