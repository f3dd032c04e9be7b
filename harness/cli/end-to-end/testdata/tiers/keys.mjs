import { objects } from './calls.mjs';

export default { name: 'keys', compose: './keys.yaml', clients: 'constructor:8080', objects };
