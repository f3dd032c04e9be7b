// The Docker environment and the contract of all environments.

import { readFileSync } from 'node:fs';
import { environmentContract } from '../harness/core/environment.contract.ts';
import { askOverTcp, contractCommand, contractProgram } from '../harness/core/testdata/contract-over-tcp.ts';
import { describeDocker } from './engine.fixture.ts';
import { dockerEnvironment } from './provider.ts';

/** The program is an argument, since the node has only the files of its image. */
const text = readFileSync(contractProgram, 'utf8');

await describeDocker('the environment contract, in Docker', () => {
  environmentContract({
    provider: dockerEnvironment({ limits: { SIGTERM: 1_000 } }),
    command: (node, nodes) =>
      contractCommand(node, nodes, ['node', '--input-type=module', '-e', text, '--', 'contract-program']),
    ask: (node, request, timeoutMs) => askOverTcp(node.endpoint('client'), request, timeoutMs),
  });
});
