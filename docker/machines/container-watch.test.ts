import type Dockerode from 'dockerode';
import { it } from 'vitest';
import type { ContainerAction } from '../engine/container-events.ts';
import { ContainerWatch } from './container-watch.ts';

const exited = { Status: 'exited', ExitCode: 137, OOMKilled: true, Error: '' };
const crash = { exitCode: 137, outOfMemory: true };
const paused = { Status: 'paused', Paused: true };

/** A watch on a container that Faultline has started. `look` gives the state that the engine shows. */
function watching(look: () => object | undefined) {
  const losses: string[] = [];
  const engine = {
    look: async () => {
      const State = look();
      return State && ({ State } as Dockerode.ContainerInspectInfo);
    },
  };
  const watch = new ContainerWatch(engine, 'n1', (reason) => losses.push(reason));
  watch.expect('running');
  return { watch, losses };
}

const fromOutside = (change: string) => [`the container n1 was ${change} from outside Faultline`];

it.concurrent.for<[string, ContainerAction[], object | undefined, string]>([
  ['docker rm -f', ['kill', 'die'], { Status: 'removing' }, 'removed'],
  ['a removal without events', [], undefined, 'removed'],
  ['docker kill', ['kill', 'die'], exited, 'stopped'],
  ['podman stop', ['die', 'stop'], exited, 'stopped'],
  ['docker restart', ['kill', 'die', 'stop', 'start'], { Status: 'running' }, 'stopped'],
])('%s is no crash', async ([, events, state, change], { expect }) => {
  const { watch, losses } = watching(() => state);
  const end = watch.explainExit();
  for (const event of events) await watch.onEvent(event);
  expect(await end).toBeUndefined();
  expect(losses).toEqual(fromOutside(change));
});

it.concurrent('an exit is no crash if the engine is gone', async ({ expect }) => {
  const { watch, losses } = watching(() => {
    throw new Error('could not inspect the container n1');
  });
  expect(await watch.explainExit()).toBeUndefined();
  expect(losses).toEqual([expect.stringContaining('could not inspect')]);
});

it.concurrent('an exit is a crash although Faultline kills the container before and after it', async ({
  expect,
}) => {
  const { watch, losses } = watching(() => exited);
  for (const event of ['kill', 'die', 'start'] as const) await watch.onEvent(event);
  const end = watch.explainExit();
  watch.expect('stopped');
  for (const event of ['die', 'start', 'kill', 'die'] as const) await watch.onEvent(event);
  expect(await end).toEqual(crash);
  expect(losses).toEqual([]);
});

it.concurrent.for([
  ['running', fromOutside('paused')],
  ['frozen', []],
] as const)('a pause of a container that should be %s', async ([state, expected], { expect }) => {
  const { watch, losses } = watching(() => paused);
  watch.expect(state);
  await watch.onEvent('pause');
  expect(losses).toEqual(expected);
});

it.concurrent.for([
  ['pause', 'frozen', paused],
  ['destroy', 'unwatched', undefined],
] as const)(
  "a late %s event is not mistaken for Faultline's next change",
  async ([event, next, state], { expect }) => {
    const { watch, losses } = watching(() => {
      watch.expect(next);
      return state;
    });
    await watch.onEvent(event);
    expect(losses).toEqual([]);
  },
);
