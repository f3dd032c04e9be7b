// Generates ids on all nodes at once; no id may appear twice.

import { repeat } from '../harness/generator/sources.ts';
import type { WorkloadParts } from './registry.ts';

export function idsWorkload(): WorkloadParts {
  return {
    calls: ['generate'],
    generator: repeat({ f: 'generate' }),
    checker: { checker: 'ids' },
    required: ['generate'],
    progressCalls: ['generate'],
  };
}
