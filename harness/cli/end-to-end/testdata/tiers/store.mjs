import { objects } from './calls.mjs';

export default { name: 'tiers', compose: './compose.yaml', clients: 'app:8080', objects };
