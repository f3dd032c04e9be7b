// A container beside a node's, for the commands that need rights or resources that the store must not have: signals to another user's
// processes, the clock tracer, and filling the disk. It shares the node's PID namespace and changes its root to the node's, so that a
// script sees the same processes and files in either container. The kernel ends it with the node's container.

import { quoted } from '../../harness/core/process/shell.ts';
import { createAttachable, endContainer, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { machineScript } from './machine-script.ts';
import { MachineShell } from './machine-shell.ts';
import { tools } from './toolbox.ts';

export interface SidecarParts {
  readonly container: string;
  /** An image with the toolbox. */
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
}

interface NodeParts {
  readonly container: string;
  /** The container whose network the node shares. */
  readonly helper: string;
  /** The PATH of the node's image. */
  readonly path: string;
  readonly securityOptions: readonly string[];
}

const capabilities = [
  'CHOWN',
  'DAC_OVERRIDE',
  'FOWNER',
  'KILL',
  'SETGID',
  'SETUID',
  'SYS_CHROOT',
  'SYS_PTRACE',
];

export class Sidecar {
  readonly #engine: Engine;
  readonly #parts: SidecarParts;

  constructor(engine: Engine, parts: SidecarParts) {
    this.#engine = engine;
    this.#parts = parts;
  }

  /** The node's container must exist. */
  async create(node: NodeParts): Promise<void> {
    const { container, image, labels } = this.#parts;
    // Docker's own AppArmor profile may signal and trace only the processes that have it too.
    const hasOtherProfile = node.securityOptions.some((option) => option.startsWith('apparmor='));
    await createAttachable(this.#engine, {
      name: container,
      Image: image,
      Labels: { ...labels },
      User: '0:0',
      Entrypoint: [`${tools}/chroot`, '/proc/1/root', `${tools}/sh`, '-c', machineScript],
      Env: [`PATH=${tools}:${node.path}`],
      HostConfig: {
        PidMode: `container:${node.container}`,
        NetworkMode: `container:${node.helper}`,
        CapDrop: ['ALL'],
        CapAdd: capabilities,
        SecurityOpt: ['no-new-privileges', ...(hasOtherProfile ? ['apparmor=unconfined'] : [])],
      },
    });
  }

  /** The node's container must be running. */
  async start(): Promise<MachineShell> {
    const { container } = this.#parts;
    return new MachineShell(container, await startAttached(this.#engine, container), () => undefined);
  }

  async stop(): Promise<void> {
    await endContainer(this.#engine, this.#parts.container);
  }

  async remove(): Promise<void> {
    const { container } = this.#parts;
    await this.#engine.attempt(`remove the container ${container}`, (docker) =>
      docker.getContainer(container).remove({ force: true }),
    );
  }
}

/** Makes a sidecar's script run as another user. Without a namespace to enter, BusyBox's `nsenter` only sets the IDs. */
export function asUser(uid: string, gid: string, script: string): string {
  return `exec nsenter -S ${quoted(uid)} -G ${quoted(gid)} ${tools}/sh -c ${quoted(script)}`;
}
