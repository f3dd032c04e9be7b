// Sends strings that a node must echo back.

import { fromFunction } from '../harness/generator/sources.ts';
import type { WorkloadParts } from './registry.ts';

export function echoWorkload(): WorkloadParts {
  return {
    calls: ['echo'],
    answers: ['echo'],
    generator: fromFunction((n) => ({ f: 'echo', value: `Please echo ${n + 1}` })),
    checker: { checker: 'echo' },
    required: ['echo'],
    progressCalls: ['echo'],
  };
}
