// The entry point imports this first, so that an unsupported Node.js version is reported before anything else fails.

import { nodeComplaint } from './node-version.ts';

const message = nodeComplaint(process.versions.node);
if (message !== undefined) throw new Error(`faultline: ${message}`);
