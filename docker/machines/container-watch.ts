// Detects that someone else has removed, stopped or paused a node's container, so that the store is not blamed for it. The engine's
// events do not say who asked, and may arrive late. An event is therefore never proof by itself: the container must also be in
// another state than the one that Faultline has put it in.

import { setTimeout as sleep } from 'node:timers/promises';
import type Dockerode from 'dockerode';
import type { Json } from '../../checkers/json.ts';
import { errorText } from '../../harness/core/error-text.ts';
import { eventually } from '../../harness/core/process/os-process.ts';
import { type ContainerAction, watchContainers } from '../engine/container-events.ts';
import type { Engine } from '../engine/engine.ts';

/** `unwatched`: the container does not exist yet, is being replaced, or belongs to a run that is over. */
type ExpectedState = 'unwatched' | 'stopped' | 'running' | 'frozen';

type ContainerState = Dockerode.ContainerInspectInfo['State'];

/** How long after a container's streams have closed the engine may report why. Also covers an engine that is going down. */
const eventDelayMs = 2_000;
/** After a quick freeze and thaw, containerd's late events make Docker show the container as paused again for a moment. */
const minPauseMs = 1_000;

export class ContainerWatch {
  /** The container's name. */
  readonly container: string;
  readonly #engine: Pick<Engine, 'look'>;
  readonly #onLost: (reason: string) => void;
  /** A new object for each change, so that a check can tell that it has been overtaken. */
  #expected: { readonly state: ExpectedState } = { state: 'unwatched' };
  /** The events since the container last started. */
  #events = new Set<ContainerAction>();
  #isLost = false;

  constructor(engine: Pick<Engine, 'look'>, container: string, onLost: (reason: string) => void) {
    this.#engine = engine;
    this.container = container;
    this.#onLost = onLost;
  }

  /** Call it before a request that stops, freezes or removes the container, and after one that does the opposite. */
  expect(state: ExpectedState): void {
    this.#expected = { state };
  }

  async onEvent(what: ContainerAction): Promise<void> {
    if (what === 'start') this.#events = new Set();
    this.#events.add(what);
    if (what === 'destroy') await this.#checkExists();
    if (what === 'pause') await this.#checkRuns();
  }

  /**
   * Call it when the container's streams have closed. Returns how the container ended if its own processes or the kernel ended it,
   * and undefined if Faultline or someone else did.
   */
  async explainExit(): Promise<Json | undefined> {
    if (!this.#isExpected('running', 'frozen')) return undefined;
    const [expected, atExit] = [this.#expected, this.#events];
    // `docker restart` begins a new set of events. So does a start by Faultline, whose events do not count.
    const saw = (what: ContainerAction): boolean =>
      atExit.has(what) || (this.#expected === expected && this.#events.has(what));
    // Podman reports no `kill` for a stop.
    const wasStopped = (): boolean => saw('kill') || saw('stop') || saw('restart');
    // Until the exit is reported, a container that is being removed shows as running.
    await eventually(() => wasStopped() && saw('die'), eventDelayMs);
    const state = await this.#look();
    if (wasStopped()) this.#lose(changedFromOutside(this.container, 'stopped'));
    if (this.#isLost) return undefined;
    if (state === undefined) return {};
    const { OOMKilled, ExitCode, Error: reason } = state;
    return { exitCode: ExitCode, outOfMemory: OOMKilled, ...(reason === '' ? {} : { reason }) };
  }

  async #checkExists(): Promise<void> {
    if (!this.#isExpected('unwatched')) await this.#look();
  }

  async #checkRuns(): Promise<void> {
    const expected = this.#expected;
    await sleep(minPauseMs, undefined, { ref: false });
    if (!this.#isExpected('running')) return;
    const state = await this.#look();
    if (this.#expected !== expected) return this.#checkRuns();
    if (state?.Paused === true) this.#lose(changedFromOutside(this.container, 'paused'));
  }

  /** Undefined if the container or the engine is gone, which is reported unless Faultline has removed the container. */
  async #look(): Promise<ContainerState | undefined> {
    const expected = this.#expected;
    try {
      const state = (await this.#engine.look(this.container))?.State;
      if (state !== undefined && state.Status !== 'removing') return state;
      if (this.#expected === expected && expected.state !== 'unwatched')
        this.#lose(changedFromOutside(this.container, 'removed'));
    } catch (error) {
      this.#lose(errorText(error));
    }
    return undefined;
  }

  #isExpected(...states: readonly ExpectedState[]): boolean {
    return states.includes(this.#expected.state);
  }

  #lose(reason: string): void {
    if (!this.#isLost) this.#onLost(reason);
    this.#isLost = true;
  }
}

/**
 * Passes the engine's events to the watches, and returns a function that stops that. The end of the events is no failure: an
 * engine may be set up to have none, and the helpers notice an engine that is gone.
 */
export function followEvents(engine: Engine, watches: readonly ContainerWatch[]): Promise<() => void> {
  return watchContainers(
    engine,
    watches.map(({ container }) => container),
    ({ name, what }) => void watches.find(({ container }) => container === name)?.onEvent(what),
    () => undefined,
  );
}

export function changedFromOutside(container: string, change: 'removed' | 'stopped' | 'paused'): string {
  return `the container ${container} was ${change} from outside Faultline`;
}
