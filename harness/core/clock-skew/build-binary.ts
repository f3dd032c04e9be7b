// Compiles `faultline-clock` into dist/, with --cross also for other architectures. If that fails, the rest of Faultline still works.

import { faultlineClock } from './clock-binary.ts';

faultlineClock.build(process.argv, 'the clock fault needs --env sim, or libfaketime in Docker');
