// The verbs that wait for an event of a node: `before`, `after` and `hold`.

import { isMessageEvent, messageEvents, type Trigger, triggerEvents } from '../../checkers/faults/trigger.ts';
import type { HeldMessage } from '../api/scenario.ts';
import { defined } from '../core/defined.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { shown } from '../generator/validate.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { holdCall, releaseCall } from '../nemesis/network/hold.ts';
import type { Awaited } from '../nemesis/triggers/moment.ts';
import type { FaultVerbs } from './fault-verbs.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { Stage } from './script.ts';
import type { Caller } from './verbs.ts';
import { parseMs } from './waits.ts';

/** Each method rejects with ImpossibleStep. */
export class TriggerVerbs {
  readonly #stage: Stage;
  readonly #faults: FaultVerbs;
  #holds = 0;

  constructor(stage: Stage, faults: FaultVerbs) {
    this.#stage = stage;
    this.#faults = faults;
  }

  /** After a timeout, the action is taken all the same, and gets no trigger. */
  async act(
    when: Trigger['when'],
    [nodes, event, ...rest]: readonly unknown[],
    caller: Caller,
  ): Promise<unknown> {
    const action = typeof rest[0] === 'function' ? rest[0] : undefined;
    if (rest[0] instanceof Promise || rest.length > (action ? 2 : 1))
      throw new ImpossibleStep(
        `its action must be a function that comes before the options, as in ${when}(node, 'vote', () => kill(node))`,
      );
    const { to, timeoutMs } = parseOptions(rest[action ? 1 : 0], ['to', 'timeoutMs']);
    const trigger = await this.#wait(this.#parse(when, nodes, event, to), timeoutMs, caller);
    return action === undefined ? trigger : action(trigger);
  }

  /** After a timeout, nothing is held. */
  async hold(
    [from, to, event = 'message', options]: readonly unknown[],
    caller: Caller,
  ): Promise<HeldMessage> {
    const { timeoutMs } = parseOptions(options, ['timeoutMs']);
    if (to === undefined) throw new ImpossibleStep('its receiver is missing, as in hold(from, to)');
    const trigger = await this.#wait(this.#parse('before', from, event, to), timeoutMs, caller);
    if (trigger === undefined) return { release: async () => {} };
    const make = (f: string, isHeal: boolean, value: number | readonly string[]) =>
      this.#faults.make({ fault: holdCall, f, isHeal }, value, caller.place);
    const number = ++this.#holds;
    await make(holdCall, false, [trigger.node]);
    return {
      async release() {
        await make(releaseCall, true, number);
      },
    };
  }

  async #wait(awaited: Awaited, timeoutMs: unknown, caller: Caller): Promise<Trigger | undefined> {
    const { context, signal } = this.#stage;
    const { triggers } = context;
    const obstacle = triggers.whyImpossible(awaited);
    if (obstacle !== undefined) throw new ImpossibleStep(obstacle);
    using _ = awaited.event === 'reply' ? triggers.pausePolls(awaited.nodes) : undefined;
    const trigger = await triggers.wait(awaited, {
      signal,
      timeoutMs: timeoutMs === undefined ? undefined : parseMs(timeoutMs),
    });
    if (trigger === undefined) caller.onMissed?.();
    else this.#faults.noteTrigger(trigger);
    // Like any promise of the stage, it never settles once the scenario has ended.
    return signal.aborted ? new Promise(() => {}) : trigger;
  }

  #parse(when: Trigger['when'], nodes: unknown, name: unknown, to: unknown): Awaited {
    const all = nodeNames(this.#stage.context.environment);
    const known = to === undefined ? triggerEvents : messageEvents;
    const event = triggerEvents.find((each) => each === name);
    if (event === undefined)
      throw new ImpossibleStep(`unknown event ${shown(name)}; ${allowedInstead(String(name), known)}`);
    if (to !== undefined && !isMessageEvent(event))
      throw new ImpossibleStep(`'${event}' is not a message between nodes, so it has no receiver`);
    return {
      when,
      event,
      nodes: parseNodes(nodes, all),
      ...defined({ to: to === undefined ? undefined : parseNodes(to, all) }),
    };
  }
}

function parseOptions(options: unknown = {}, known: readonly string[]): Readonly<Record<string, unknown>> {
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new ImpossibleStep(
      `its options must be an object such as { timeoutMs: 2000 }, but are ${shown(options)}`,
    );
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown === undefined) return { ...options };
  throw new ImpossibleStep(`unknown option '${unknown}'; ${allowedInstead(unknown, known)}`);
}
