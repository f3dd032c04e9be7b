// The helper for a container that Faultline did not start. It joins the target's network namespace and sees its processes
// through the host's PID namespace, so the target needs no extra software. A restart gives the target a new network
// namespace, which the helper joins again. The helper's container name acts as a lock that reserves the target for one run.

import { EnvironmentError } from '../../harness/core/errors.ts';
import { HelperConnection } from '../../harness/network/helper/helper-connection.ts';
import type { Hello } from '../../harness/network/helper/protocol.ts';
import { createAttachable, endContainer, startAttached } from '../engine/attach-stream.ts';
import { type Engine, statusOf } from '../engine/engine.ts';
import { ownerLabel } from '../engine/labels.ts';
import { describeOwner } from '../engine/owner.ts';
import { cgroupMount } from '../helper/container-processes.ts';
import { helperSettings } from '../links/helper-container.ts';
import { copyClockBinary } from '../machines/clock/clock-in-container.ts';
import { addressesOn, type Target } from './target.ts';

interface JoinOptions {
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The network that connects the nodes. */
  readonly network: string;
  readonly onLost: (reason: string) => void;
  /** Gives the helper `faultline-clock`, and the capabilities to trace any user's processes and write to their memory. */
  readonly patchesClock: boolean;
  /** Gives the helper write access to the host's cgroups. */
  readonly limitsCpu: boolean;
}

const endTimeoutMs = 10_000;

export const helperPrefix = 'faultline-joined-';

export function helperName({ id }: Pick<Target, 'id'>): string {
  return helperPrefix + id.slice(0, 12);
}

export class JoinedHelper {
  readonly container: string;
  readonly #engine: Engine;
  readonly #options: JoinOptions;
  #connection: Promise<HelperConnection>;
  #hello: Hello | undefined;

  private constructor(engine: Engine, target: Target, options: JoinOptions) {
    this.container = helperName(target);
    this.#engine = engine;
    this.#options = options;
    this.#connection = this.#open(target);
  }

  /** Throws EnvironmentError on failure, including if another run holds the container. */
  static async join(engine: Engine, target: Target, options: JoinOptions): Promise<JoinedHelper> {
    await create(engine, target, options);
    const helper = new JoinedHelper(engine, target, options);
    await helper.#connection;
    return helper;
  }

  get hello(): Hello {
    if (this.#hello === undefined) throw new Error(`${this.container} has not completed its handshake`);
    return this.#hello;
  }

  /** Waits if the helper is in the middle of joining a new network namespace. */
  ask: HelperConnection['ask'] = async (ask, extraMs) => (await this.#connection).ask(ask, extraMs);

  /** Joins the new network namespace of a restarted target. */
  async rejoin(target: Target): Promise<void> {
    const before = this.#connection;
    this.#connection = this.#leave(before).then(() => this.#open(target));
    await this.#connection;
  }

  /** Tells the helper to undo its changes and exit; see `endHelper`. */
  leave(): void {
    void this.#connection.then(
      (connection) => connection.end(),
      () => undefined,
    );
  }

  /** Ignores errors, because there is nothing to undo in a network namespace that no longer exists. */
  async #leave(before: Promise<HelperConnection>): Promise<void> {
    (await before.catch(() => undefined))?.end();
    await endContainer(this.#engine, this.container);
  }

  async #open(target: Target): Promise<HelperConnection> {
    const { id, pid, quota, node } = target;
    const attached = await startAttached(this.#engine, this.container);
    attached.stderr.resume();
    const connection = await HelperConnection.open(
      node,
      attached,
      this.#options.onLost,
      addressesOn(target, this.#options.network),
      { id, pid, ...(quota === undefined ? {} : { quota }) },
    );
    this.#hello = connection.hello;
    return connection;
  }
}

async function create(engine: Engine, target: Target, options: JoinOptions): Promise<void> {
  const name = helperName(target);
  const settings = helperSettings(options.image, options.labels);
  const wanted = {
    ...settings,
    name,
    HostConfig: {
      ...settings.HostConfig,
      NetworkMode: `container:${target.id}`,
      PidMode: 'host',
      // PIDs and cgroup names are the host's.
      CgroupnsMode: 'host',
      UsernsMode: 'host',
      CapAdd: [
        ...settings.HostConfig.CapAdd,
        'KILL',
        ...(options.patchesClock ? ['SYS_PTRACE', 'DAC_OVERRIDE'] : []),
      ],
      SecurityOpt: [...settings.HostConfig.SecurityOpt, ...securityOptionsFor(target)],
      Binds: options.limitsCpu ? [`/sys/fs/cgroup:${cgroupMount}`] : [],
    },
  };
  try {
    await createAttachable(engine, wanted);
  } catch (error) {
    if (statusOf(error) === 409) await refuseHeld(engine, target);
    throw error;
  }
  if (options.patchesClock) await copyClockBinary(engine, name);
}

/**
 * An engine's default AppArmor profile lets a process signal and trace only processes under the same profile (see `baseTemplate` in
 * moby/profiles). The helper keeps that profile where it can, because it also protects the host's processes from the helper. Hosts
 * without AppArmor or SELinux ignore these options.
 */
export function securityOptionsFor({ hasDefaultProfile }: Target): readonly string[] {
  return hasDefaultProfile ? ['label=disable'] : ['label=disable', 'apparmor=unconfined'];
}

/** Throws EnvironmentError if a run already holds the container. */
export async function refuseHeld(
  engine: Engine,
  { id, container }: Pick<Target, 'id' | 'container'>,
): Promise<void> {
  const helper = await engine.look(helperName({ id }));
  if (helper === undefined) return;
  throw new EnvironmentError(
    `another run is testing ${container} (${describeOwner(helper.Config.Labels[ownerLabel])}); wait for it to finish, or run: faultline heal`,
  );
}

/** Stops a helper, which makes it undo its changes, and removes it. Returns false if some changes may remain. */
export async function endHelper(engine: Engine, container: string): Promise<boolean> {
  // Its controller may be on another machine.
  const code = await endContainer(engine, container, 'SIGTERM', endTimeoutMs).catch(() => undefined);
  await engine.find('remove a helper', (docker) => docker.getContainer(container).remove({ force: true }));
  return code === 0;
}
