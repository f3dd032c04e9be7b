// Compiles `faultline-capture` into dist/, with --cross also for other architectures. If that fails, the rest of Faultline still works.

import { faultlineCapture } from './capture-binary.ts';

faultlineCapture.build(process.argv, 'Raft messages are not checked in Docker');
