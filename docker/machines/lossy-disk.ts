// A node's disk that supports power loss. A separate container mounts it, so the node's container needs no privileges: the
// engine mounts the same device as its volume.

import { EnvironmentError } from '../../harness/core/errors.ts';
import { diskTimeoutMs, losePower, makeLossyDisk, syncDisk } from '../../harness/core/process/lossy-disk.ts';
import { createAttachable, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { machineScript } from './machine-script.ts';
import { MachineShell } from './machine-shell.ts';

export interface LossyDisk {
  /** On the engine's machine. */
  readonly device: string;
  /** The device for another of the node's volumes, which loses power with the first. */
  deviceFor(volume: string): Promise<string>;
  sync(): Promise<void>;
  /** Only after the node's container has ended. */
  losePower(): Promise<void>;
  /** The container keeps running after the controller has ended. */
  keep(): void;
}

interface LossyDiskOptions {
  readonly container: string;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly sizeMiB?: number | undefined;
  /** Called if a power loss fails, after which the disk cannot be used. */
  readonly onBroken: (error: unknown) => void;
  /** The user and group ID of each volume's directory. */
  readonly ownerId: number;
}

/** Throws EnvironmentError if the engine's machine does not allow it. */
export async function startLossyDisk(
  engine: Engine,
  { container, image, labels, sizeMiB, ownerId, onBroken }: LossyDiskOptions,
): Promise<LossyDisk> {
  await createAttachable(engine, {
    name: container,
    Image: image,
    Labels: { ...labels },
    User: '0:0',
    Entrypoint: ['/bin/sh', '-c', machineScript],
    // An overlay cannot hold the files of loop devices on every kernel.
    Volumes: { '/disk': {} },
    HostConfig: {
      // Needed for mounts and loop devices. An engine that itself runs in a container cannot grant more.
      CapAdd: ['SYS_ADMIN'],
      DeviceCgroupRules: ['b 7:* rwm', 'c 10:237 rw'],
      SecurityOpt: ['apparmor=unconfined', 'label=disable'],
      NetworkMode: 'none',
      Init: true,
      // Loop devices that are created later appear only in the host's /dev.
      Mounts: [{ Type: 'bind', Source: '/dev', Target: '/dev' }],
    },
  });
  const shell = new MachineShell(container, await startAttached(engine, container), () => undefined);
  const run = async (script: string) => {
    const { stdout, status } = await shell.run(script, diskTimeoutMs);
    if (status !== 0) throw new EnvironmentError(`${container}: ${stdout.trim()}`);
    return stdout.trim();
  };
  const devices = new Map<string, Promise<string>>();
  const deviceFor = (volume: string): Promise<string> => {
    const script = `mkdir /mnt/${volume}\n${makeLossyDisk(`/disk/${volume}`, `/mnt/${volume}`, sizeMiB, ownerId)}`;
    const device = devices.get(volume) ?? run(script);
    devices.set(volume, device);
    return device;
  };
  const onEachDevice = async (script: (directory: string) => string): Promise<void> => {
    await Promise.all([...devices.keys()].map((volume) => run(script(`/mnt/${volume}`))));
  };
  return {
    device: await deviceFor('data'),
    deviceFor,
    sync: () => onEachDevice(syncDisk),
    losePower: () =>
      onEachDevice(losePower).catch((error: unknown) => {
        onBroken(error);
        throw error;
      }),
    keep: () => shell.keep(),
  };
}
