// Compiles `faultline-clock` into dist/, with --cross also for other architectures. If that fails, the rest of Faultline still works.

import { updateBuild } from '../checkout-build.ts';
import { scriptPath } from '../process/script-path.ts';
import { faultlineClock } from './clock-binary.ts';

// `npm run build:clock` starts here. A lazy build is the update itself.
if (!process.argv.includes('--lazy')) await updateBuild(scriptPath('..'));
faultlineClock.build(process.argv, 'the clock fault needs --env sim, or libfaketime in Docker');
