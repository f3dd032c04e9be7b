// The script of `faultline cluster up`: it serves commands from the end of the warm-up until it is told to end.

import { once } from 'node:events';
import { errorMessage } from '../../../checkers/error-message.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import type { Node } from '../../core/environment.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import type { ScenarioEnd } from '../../facts/scenario-end.ts';
import { ImpossibleStep, parseNodes } from '../../scenario/impossible-step.ts';
import type { Stage } from '../../scenario/script.ts';
import type { Reply } from './control-port.ts';
import { introduction } from './introduction.ts';
import { openRelays } from './register-relay.ts';
import { Session } from './session.ts';
import type { DoneStep } from './session-scenario.ts';
import { statusTable } from './status-table.ts';

interface Serving {
  readonly stage: Stage;
  readonly session: Session;
  /** By node. */
  readonly addresses: ReadonlyMap<string, string>;
}

export class SessionScript {
  readonly #plan: TestPlan;
  readonly #dir: string;
  readonly #onReady: (introduction: string) => void;
  readonly #ready = Promise.withResolvers<Serving>();
  readonly #ending = new AbortController();
  #session: Session | undefined;

  /** `dir` is the value of `--dir`. */
  constructor(plan: TestPlan, dir: string, onReady: (introduction: string) => void) {
    this.#plan = plan;
    this.#dir = dir;
    this.#onReady = onReady;
  }

  /** Undefined until it takes commands. */
  get steps(): readonly DoneStep[] | undefined {
    return this.#session?.steps;
  }

  get isServing(): boolean {
    return this.#session !== undefined && !this.#ending.signal.aborted;
  }

  async run(stage: Stage): Promise<ScenarioEnd> {
    const { environment, system } = stage.context;
    const { nodes } = environment;
    const session = new Session(stage, this.#plan);
    this.#session = session;
    using relays = await openRelays(system.isBuiltIn ? nodes : []);
    const addresses = system.isBuiltIn ? relays.urls : clientAddresses(nodes, system.ports);
    const status = await statusTable(stage, nodes, addresses);
    const [url] = relays.urls.values();
    this.#onReady(introduction(status, session.grammar, this.#dir, url));
    this.#ready.resolve({ stage, session, addresses });
    const ended = AbortSignal.any([this.#ending.signal, stage.signal]);
    if (!ended.aborted) await once(ended, 'abort');
    if (!stage.signal.aborted) await Promise.race([session.settled(), once(stage.signal, 'abort')]);
    return { kind: 'finished', steps: session.steps.length, outsideKeys: [...relays.changedKeys] };
  }

  /** A command that comes early waits for the warm-up. It never settles if the run ends first. */
  async serve(words: readonly string[], closed: AbortSignal): Promise<Reply> {
    const serving = await this.#ready.promise;
    const [action, ...others] = words;
    try {
      if (this.#ending.signal.aborted) throw new ImpossibleStep('the cluster is shutting down');
      // It changes nothing, so it need not wait for an open command.
      if (action === 'status') return await statusReply(serving, others);
      return await serving.session.run(words, AbortSignal.any([closed, this.#ending.signal]));
    } catch (error) {
      const kind = error instanceof ImpossibleStep || error instanceof UsageError ? 'impossible' : 'failed';
      return { kind, text: `cluster ${shellWords(words)}: ${errorMessage(error)}` };
    }
  }

  end(): void {
    this.#ending.abort();
  }
}

async function statusReply({ stage, session, addresses }: Serving, words: readonly string[]): Promise<Reply> {
  const all = session.grammar.nodes;
  const names = words.length === 0 ? all : parseNodes(words.join().split(','), all);
  const nodes = stage.context.environment.nodes.filter(({ name }) => names.includes(name));
  return { kind: 'done', text: await statusTable(stage, nodes, addresses), exitCode: exitCodes.valid };
}

function clientAddresses(nodes: readonly Node[], ports: readonly string[]): ReadonlyMap<string, string> {
  const addresses = new Map<string, string>();
  for (const node of ports.includes('client') ? nodes : []) {
    const { host, port } = node.endpoint('client');
    addresses.set(node.name, `${host}:${port}`);
  }
  return addresses;
}
