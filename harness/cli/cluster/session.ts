// Makes typed commands with the verbs of a scenario, one at a time, and remembers those that happened.

import { once } from 'node:events';
import { isRead } from '../../../checkers/history/reads.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { runningMembers } from '../../nemesis/choose-nodes.ts';
import { vocabularyOf } from '../../plan/plan-scenario.ts';
import { ImpossibleStep } from '../../scenario/impossible-step.ts';
import type { Stage } from '../../scenario/script.ts';
import { type Caller, makeVerbs, type Verb, type Vocabulary } from '../../scenario/verbs.ts';
import type { Reply } from './control-port.ts';
import type { DoneStep } from './session-scenario.ts';
import { replyTo } from './step-reply.ts';
import {
  type Argument,
  type Grammar,
  isNodes,
  parseCommand,
  roleWords,
  type TypedCommand,
} from './typed-command.ts';

const waitTimeoutMs = 20_000;

interface OpenCommand extends Caller {
  readonly deadlineMs: number;
  /** Aborted when the command has exited, or the session ends. */
  readonly signal: AbortSignal;
  lastAttempt: string;
}

export class Session {
  readonly steps: DoneStep[] = [];
  readonly grammar: Grammar;
  readonly #stage: Stage;
  readonly #vocabulary: Vocabulary;
  readonly #verbs: ReadonlyMap<string, Verb>;
  #last: Promise<unknown> = Promise.resolve();
  #open: OpenCommand | undefined;

  constructor(stage: Stage, plan: TestPlan) {
    const { nodes, checker } = plan.summary;
    this.#stage = stage;
    this.#vocabulary = vocabularyOf(plan);
    this.#verbs = makeVerbs(
      withSleep(stage, (ms) => this.#sleep(ms)),
      this.#vocabulary,
    );
    const isRegister = checker?.checker === 'linearizable' && checker.model === 'cas-register';
    this.grammar = { ...this.#vocabulary, nodes, verbs: [...this.#verbs.keys()], isRegister };
  }

  /** Rejects with ImpossibleStep or UsageError, after which the session goes on. `signal` ends its waits. */
  run(words: readonly string[], signal: AbortSignal): Promise<Reply> {
    const reply = this.#last.then(() => this.#run(words, signal));
    this.#last = reply.catch(() => {});
    return reply;
  }

  /** Resolves when no command is open. */
  async settled(): Promise<void> {
    await this.#last;
  }

  async #run(words: readonly string[], signal: AbortSignal): Promise<Reply> {
    if (signal.aborted) throw cancelled();
    const typed = parseCommand(words, this.grammar);
    const startMs = this.#stage.nowMs();
    const open: OpenCommand = {
      signal,
      deadlineMs: startMs + waitTimeoutMs,
      lastAttempt: '',
      onRetry({ node, error }) {
        open.lastAttempt = `; its last attempt, at ${node}, got ${error?.message ?? error?.code}`;
      },
    };
    this.#open = open;
    const leader = this.#namesRole(typed) ? ((await this.#use('leader', [])) as string) : undefined;
    const named = { ...typed, args: typed.args.map((each) => this.#withNodeNames(each, leader)) };
    const command = this.#fitted(named);
    const result = await this.#use(command.verb, command.args);
    const found = command.verb === 'leader' ? (result as string) : leader;
    this.steps.push({ ...command, leader: found, startMs, endMs: this.#stage.nowMs() });
    return replyTo(command, result, isRead({ f: command.verb }, this.#vocabulary.reads));
  }

  async #use(verb: string, args: readonly Argument[]): Promise<unknown> {
    const values = args.map((each) =>
      isNodes(each) ? (each.isList ? each.names : each.names[0]) : each.json,
    );
    return this.#verbs.get(verb)?.(values, this.#open ?? {});
  }

  #namesRole({ args }: TypedCommand): boolean {
    const names = args.filter(isNodes).flatMap((each) => each.names);
    return names.some((name) => roleWords.includes(name) && !this.grammar.nodes.includes(name));
  }

  #withNodeNames(argument: Argument, leader: string | undefined): Argument {
    if (!isNodes(argument) || leader === undefined) return argument;
    const members = runningMembers(this.#stage.context).map(({ name }) => name);
    const names = argument.names.flatMap((name) => {
      if (this.grammar.nodes.includes(name)) return [name];
      return name === 'leader' ? [leader] : members.filter((member) => member !== leader);
    });
    return { ...argument, names: [...new Set(names)] };
  }

  /** Two verbs depend on the nodes' states: `start` also resumes paused nodes, and `grow` can only bring back removed ones. */
  #fitted(command: TypedCommand): TypedCommand {
    const { nodeStates } = this.#stage.context;
    const [target] = command.args;
    const nodes = target !== undefined && isNodes(target) ? target.names : this.grammar.nodes;
    if (command.verb === 'grow' && !nodes.some((node) => nodeStates.has(node, 'removed')))
      throw new ImpossibleStep(
        'only a removed node can be added; for a spare node, start the cluster with more --nodes and remove one',
      );
    if (command.verb !== 'start') return command;
    const states = nodes.map((node) => nodeStates.state(node));
    if (!states.includes('paused')) return command;
    if (states.includes('dead'))
      throw new ImpossibleStep('start the dead nodes and the paused ones separately');
    return { ...command, verb: 'resume' };
  }

  /** Every verb that waits sleeps between its attempts, so this is where a wait ends. */
  async #sleep(ms: number): Promise<void> {
    const { signal, deadlineMs, lastAttempt } = this.#open as OpenCommand;
    if (this.#stage.nowMs() > deadlineMs)
      throw new ImpossibleStep(`it was still waiting after ${waitTimeoutMs / 1000} s${lastAttempt}`);
    const slept = new AbortController();
    if (!signal.aborted)
      await Promise.race([this.#stage.sleep(ms), once(signal, 'abort', { signal: slept.signal })]);
    slept.abort();
    if (signal.aborted) throw cancelled();
  }
}

function withSleep(stage: Stage, sleep: Stage['sleep']): Stage {
  return new Proxy(stage, {
    get(target, name): unknown {
      const member: unknown = name === 'sleep' ? sleep : Reflect.get(target, name);
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
}

function cancelled(): ImpossibleStep {
  return new ImpossibleStep(
    'it was cancelled, because the cluster is shutting down or the command has exited',
  );
}
