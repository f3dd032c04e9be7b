// Maelstrom nodes, which exchange messages as JSON lines on stdin and stdout.

import { dirname } from 'node:path';
import { parseJson } from '../../../checkers/json.ts';
import { errorLine, logStart } from '../../../harness/core/crash-logs/process-log.ts';
import type { Node, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { Stream } from '../../../harness/core/random.ts';
import type { System } from '../../../harness/core/system.ts';
import { systemDefaults } from '../../../harness/core/system-defaults.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import type { Message, MessageNetwork } from '../../../harness/environments/messages/message-network.ts';
import { openPipes, type ProcessPipes } from '../../../harness/environments/messages/process-pipes.ts';
import { broadcastCalls, type MessageCalls, messageCalls } from './message-calls.ts';
import { MessageConnection, messageClient } from './message-client.ts';
import { services } from './services.ts';
import { type TopologyName, topologyOf } from './topologies.ts';

export interface MaelstromBinary {
  /** For reports. */
  readonly name: string;
  readonly argv: readonly string[];
  readonly workingDirectory: string;
  readonly network: MessageNetwork;
  /** The source of the services' random choices. */
  readonly stream: Stream;
  /** Runs the set workload as a broadcast: each node is sent its neighbors, and elements are messages. */
  readonly broadcasts?: TopologyName;
}

const answerMs = 30_000;
/** The base name of the pipes to a process, in its node's directory. */
const pipeName = 'program';

export function maelstromSystem(program: MaelstromBinary): System {
  const { name, argv, workingDirectory, network, stream, broadcasts } = program;
  const calls: Readonly<Record<string, MessageCalls>> =
    broadcasts === undefined ? messageCalls : { set: broadcastCalls };
  const pipes = new Map<NodeName, ProcessPipes>();
  const greeted = new Map<NodeName, Promise<void>>();
  const keys = new Map<string, number>();
  const numberOf = (key: string): number => {
    const number = keys.get(key) ?? keys.size + 1;
    keys.set(key, number);
    return number;
  };

  /** The requests that a program gets before all others. */
  async function greet(node: NodeName): Promise<void> {
    const connection = new MessageConnection(network, node);
    const limit = realTime.timeout(answerMs);
    const { nodes } = network;
    const requests = [
      { type: 'init', node_id: node, node_ids: nodes },
      ...(broadcasts === undefined ? [] : [{ type: 'topology', topology: topologyOf(broadcasts, nodes) }]),
    ];
    for (const request of requests) {
      const { type } = request;
      const reply = await connection.ask(request, limit).catch(() => undefined);
      if (reply === undefined) throw new Error(`it did not answer ${type} within ${answerMs / 1000} s`);
      if (reply['type'] !== `${type}_ok`) connection.refuse(type, reply, `${type}_ok`);
    }
    connection.close();
  }

  return {
    ...systemDefaults,
    name,
    ports: [],
    description: { command: argv.join(' ') },
    objects: Object.fromEntries(Object.entries(calls).map(([object, all]) => [object, Object.keys(all)])),

    async setUp(node, [first]) {
      await node.wipe();
      if (node !== first) return;
      keys.clear();
      for (const [service, answer] of Object.entries(services(stream))) {
        network.attach(service, ({ src, body }) => {
          const reply = answer(src, body);
          network.send({ src: service, dest: src, body: { ...reply, in_reply_to: body['msg_id'] ?? null } });
        });
      }
    },

    async start(node) {
      pipes.get(node.name)?.close();
      const directory = dirname(node.logFiles[0] ?? '');
      const opened = await openPipes(directory, pipeName, (line) => {
        const message = messageOf(line);
        if (message !== undefined) network.send(message);
        else if (line.trim() !== '') network.onMisuse?.(node.name, noMessage(line, node));
      });
      pipes.set(node.name, opened);
      await node.start({ argv: opened.argvOf(argv, workingDirectory) });
      network.attach(node.name, (message) => opened.write(message));
      const answered = greet(node.name);
      answered.catch(() => undefined);
      greeted.set(node.name, answered);
    },

    async awaitReady(node, signal) {
      const aborted = new Promise<never>((_, reject) => {
        signal.addEventListener('abort', () => reject(new Error('interrupted')), { once: true });
      });
      try {
        await Promise.race([greeted.get(node.name), aborted]);
      } catch (error) {
        throw new EnvironmentError(`${(error as Error).message}${stderrOf(node)}`, { node: node.name });
      }
    },

    async openClient(node, _signal, object = 'register') {
      return messageClient(new MessageConnection(network, node.name), calls[object] ?? {}, numberOf);
    },

    async stop(node) {
      await node.signal('SIGKILL');
      pipes.get(node.name)?.close();
    },
  };
}

/** Undefined if the line is no message. */
function messageOf(line: string): Message | undefined {
  const { src, dest, body } = Object(parseJson(line)) as Partial<Message>;
  const isMessage = typeof src === 'string' && typeof dest === 'string' && typeof body === 'object';
  return isMessage && body !== null && !Array.isArray(body) ? { src, dest, body } : undefined;
}

function noMessage(line: string, node: Node): string {
  return `wrote a line to stdout that is not a message: ${line.trim().slice(0, 200)}. Messages are lines such as {"src":"${node.name}","dest":"c1","body":{…}}; log everything else to stderr`;
}

/** What the program says about itself. */
function stderrOf({ logFiles: [file] }: Node): string {
  const cause = file === undefined ? '' : errorLine(logStart(file));
  return cause === '' ? '' : `; stderr: ${cause}`;
}
