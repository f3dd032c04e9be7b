// The building blocks for user-defined generators.

export { concurrencyLimit, onUpdate, processLimit, untilOk } from './feedback.ts';
export { type OpGenerator, pipe } from './generator.ts';
export { concurrentKeys } from './keys.ts';
export { filter, map } from './map-calls.ts';
export { concat, cycle, flipFlop, limit, once, phases, synchronize } from './order.ts';
export { any, during, mix } from './parallel.ts';
export { fromFunction, none, repeat, sequence } from './sources.ts';
export { eachThread, onClients, onThreads, reserve } from './threads.ts';
export { delay, sleep, stagger, timeLimit } from './timing.ts';
