// The entry point imports this first, so that an unsupported Node.js version is reported before anything else fails.

import { nodeVersionError } from './node-version.ts';

const message = nodeVersionError(process.versions.node);
if (message !== undefined) throw new Error(`faultline: ${message}`);
