// What `faultline cluster up` prints once it takes commands.

import { shellWords } from '../../core/process/shell-words.ts';
import { clusterSyntax } from '../arguments/cluster-arguments.ts';
import { actionsOf, type Grammar } from './typed-command.ts';

/** `url` is a node's HTTP address, if the store is the built-in register. */
export function introduction(status: string, grammar: Grammar, dir: string, url?: string): string {
  const where = dir === clusterSyntax.flags.dir.default ? [] : ['--dir', dir];
  const [node = ''] = grammar.nodes;
  const examples = [
    ...(grammar.isRegister ? [`write ${node} x 1`, `read ${node} x`] : []),
    grammar.verbs.includes('cut') ? `cut ${node}` : `kill ${node}`,
    'status',
    'down',
  ];
  const curl = [`curl -X PUT -d '"hello"' ${url}/registers/greeting`, `curl ${url}/registers/greeting`];
  const commands = examples.map((each) => shellWords(['faultline', 'cluster', ...each.split(' '), ...where]));
  return [
    status,
    '',
    ...[...(url === undefined ? [] : curl), ...commands].map((line) => `  ${line}`),
    '',
    `Actions: ${actionsOf(grammar).join(', ')}.`,
    '',
    'Ctrl-C stops the cluster.',
  ].join('\n');
}
