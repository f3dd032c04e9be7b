// Two machines, `a` and `b`, with a connection from `a` to `b`.

import type { Connection, Host } from '../../../server/host.ts';
import { encodeFrame, FrameDecoder } from '../../../server/peers/frames.ts';
import { calmProfile, type NetworkProfile } from '../profile.ts';
import { World } from '../world.ts';

export interface Lines {
  readonly world: World;
  /** Runs the simulation for this long. */
  readonly pass: (ms: number) => Promise<void>;
  /** Notes of both processes, in order. */
  readonly notes: string[];
  /** The connection from `a` to `b`. */
  line: Connection | undefined;
}

export const toB = { from: 'a', to: 'b' };

/** Notes what `b` receives from `a`: the payloads of complete frames, and anything else as text. */
export function linesOf(network: Partial<NetworkProfile> = {}, seed = 1): Lines {
  const profile = { ...calmProfile, network: { ...calmProfile.network, ...network } };
  const world = new World({ seed, nodes: ['a', 'b'], ports: ['peer', 'client'], profile });
  const lines: Lines = {
    world,
    notes: [],
    line: undefined,
    pass: (ms) => world.time.pass(ms),
  };
  listen(lines);
  dial(lines);
  return lines;
}

export function listen({ world, notes }: Lines): void {
  world.machine('b').start(async ({ host }) => {
    await host.network.listen(world.address('b', 'peer'), () => {
      const decoder = new FrameDecoder();
      return {
        onData(bytes) {
          if (bytes[0] !== 0) notes.push(bytes.toString());
          else for (const payload of decoder.push(bytes)) notes.push(JSON.stringify(payload));
        },
        onClose: (reason) => notes.push(`b closed: ${reason}`),
      };
    });
    await host.network.serve(world.address('b', 'client'), { maxBodyBytes: 10 }, async (request) => {
      notes.push(
        `${request.method} ${request.path} ${request.tooLarge ? 'too large' : request.body.toString()}`,
      );
      if (request.path === '/slow') await sleep(host, 100);
      if (request.path === '/broken') throw new Error('broken');
      return { status: 200, body: `done ${request.path}` };
    });
  });
}

function sleep(host: Host, ms: number): Promise<void> {
  return new Promise((resolve) => {
    host.clock.timer(ms, resolve);
  });
}

export function dial(lines: Lines): void {
  const { world, notes } = lines;
  world.machine('a').start(({ host }) => {
    host.clock.timer(5, () => {
      lines.line = host.network.connect(world.address('b', 'peer'), {
        onOpen: () => notes.push('a open'),
        onData() {},
        onClose: (reason) => notes.push(`a closed: ${reason}`),
      });
    });
  });
}

export function write({ line }: Lines, text: string): void {
  line?.write(Buffer.from(text));
}

export function raftFrame(n: number): Buffer {
  return encodeFrame({ kind: 'raft', n });
}
