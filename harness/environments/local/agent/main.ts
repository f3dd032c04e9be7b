// The local environment's agent process. It runs the network and the node processes, so that they do not share an event
// loop with the clients, and kills the nodes if the controller goes away for any reason.

import { createInterface } from 'node:readline';
import { Ledger } from '../../../core/clean-up/ledger.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { jsonLine, replyTo } from '../../../core/process/request-channel.ts';
import { maskNodeFiles } from '../../../core/secrets/mask-node-files.ts';
import type { AgentProtocol, AskOf, ClusterAddresses } from '../agent-protocol.ts';

import { directConnections } from './direct-connections.ts';
import { FreePorts } from './free-ports.ts';
import { createNetwork, type Network } from './network.ts';
import { NodeProcesses } from './node-processes.ts';
import { runCommand } from './run-command.ts';
import { TrafficRecorder } from './traffic-recorder.ts';
import { watchRoutes } from './watch-routes.ts';

interface Cluster {
  readonly network: Network;
  readonly processes: NodeProcesses;
}

let cluster: Cluster | undefined;
const recorder = new TrafficRecorder();
/** The run directory, until the controller ends the run, and so masks the nodes' files itself. */
let directoryToMask: string | undefined;
let checkRoutes: (() => void) | undefined;

async function up({
  nodes,
  ports: names,
  seed,
  portRange,
  directory,
  owner,
}: AskOf<'up'>): Promise<ClusterAddresses> {
  const network = await createNetwork(nodes, names, seed, new FreePorts(portRange), recorder);
  const onExit = (event: object) => void process.stdout.write(jsonLine(event));
  const onStart = (node: string) => recorder.noteStart(node);
  cluster = { network, processes: new NodeProcesses(Ledger.open(directory, owner), { onStart, onExit }) };
  directoryToMask = directory;
  return network.addresses;
}

async function handleRequest(ask: AskOf<keyof AgentProtocol>): Promise<unknown> {
  if (ask.kind === 'up') return up(ask);
  if (cluster === undefined) throw new EnvironmentError('the environment is not up');
  const { network, processes } = cluster;
  switch (ask.kind) {
    case 'start': {
      network.restart(ask.node);
      const listens = Object.entries(network.addresses.direct[ask.node] ?? {});
      return processes.start(ask, new Map(listens.map(([name, { port }]) => [name, port])));
    }
    case 'run':
      return runCommand(ask);
    case 'signal':
      return processes.signal(ask, network.addresses.direct[ask.node]?.['client']?.port ?? 0);
    case 'set-rules':
      return network.setRules(ask.rules);
    case 'link-ages':
      return network.linkAges();
    case 'probe':
      return network.probe(ask);
    case 'find-direct-connections':
      return directConnections(processes.processes);
    case 'tap':
      recorder.maxBytes = ask.maxBytes;
      checkRoutes ??= watchRoutes(recorder, network.addresses, () => processes.processes);
      return null;
    case 'take-traffic':
      if (ask.checksRoutes) checkRoutes?.();
      return recorder.take();
    case 'end':
      break;
  }
  directoryToMask = undefined;
  return processes.end();
}

// Also runs after an uncaught exception.
process.on('exit', () => {
  cluster?.processes.killAll();
  if (directoryToMask !== undefined)
    maskNodeFiles(directoryToMask, (text) => process.stderr.write(`${text}\n`));
});
for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) process.on(signal, () => process.exit(1));

const lines = createInterface({ input: process.stdin });
lines.on('line', (line) => {
  void replyTo(line, handleRequest).then((reply) => process.stdout.write(reply));
});
// The operating system closes this pipe when the controller exits, even after kill -9.
lines.on('close', () => process.exit(0));
lines.on('error', () => process.exit(1));
process.stdout.on('error', () => undefined);
