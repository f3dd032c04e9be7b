import { actions } from './calls.mjs';

export default { name: 'rights', compose: './rights.yaml', clients: ['hardened:8080', 'unprivileged:8080', 'plain:8080'], actions };
