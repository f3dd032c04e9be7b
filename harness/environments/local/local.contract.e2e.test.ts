// The local environment against the suite for all environments.

import { environmentContract } from '../../core/environment.contract.ts';
import { askOverTcp, contractCommand } from '../../core/testdata/contract-over-tcp.ts';
import { localEnvironment } from './provider.ts';

environmentContract({
  provider: localEnvironment({ limits: { SIGTERM: 1_000 } }),
  command: contractCommand,
  ask: (node, request, timeoutMs) => askOverTcp(node.endpoint('client'), request, timeoutMs),
});
