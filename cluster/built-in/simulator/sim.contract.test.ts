// Runs the contract tests for all environments on the simulated one, in virtual time.

import { environmentContract } from '../../../harness/core/environment.contract.ts';
import { contractConfig, contractNode } from './contract-node.fixture.ts';
import { simEnvironment } from './simulated-environment.ts';

environmentContract({
  provider: simEnvironment({ seed: 7, programs: { contract: contractNode } }),
  command: (node, nodes) => ({
    argv: [...node.argvOf('contract'), JSON.stringify(contractConfig(node, nodes))],
  }),
  async ask(node, request, timeoutMs) {
    const { http, time } = node;
    if (http === undefined || time === undefined) throw new Error('the node is not simulated');
    const signal = time.timeout(timeoutMs);
    const channel = await http.open(node.endpoint('client'), signal);
    const attempt = await channel.attempt(
      { method: 'POST', path: '/', body: JSON.stringify(request) },
      signal,
    );
    await channel.close();
    if (attempt.kind !== 'replied') throw attempt.error;
    return JSON.parse(attempt.body) as unknown;
  },
  skips: {
    'runs a command alongside the process': 'a virtual host cannot run commands',
    'forwards a half-close while the other side keeps sending': 'a virtual host has no half-close',
    'frees everything on disposal, which is idempotent': 'each environment has its own virtual time',
  },
});
