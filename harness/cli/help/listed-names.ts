// Everything that is chosen by name on the command line, with descriptions.

import { models } from '../../../checkers/objects/registry.ts';
import { mutants } from '../../../cluster/built-in/mutants/catalogue.ts';
import { systems } from '../../../cluster/systems/registry.ts';
import { classicScenarios } from '../../../workloads/classic-scenarios.ts';
import { allWorkloads } from '../../../workloads/registry.ts';
import { faultDescriptions, faultSets } from '../../nemesis/registry.ts';
import { environments } from '../../plan/environments.ts';
import type { ListName } from '../commands.ts';

export interface NameList {
  readonly title: string;
  readonly entries: readonly { readonly name: string; readonly about: string }[];
}

export const nameLists: Readonly<Record<ListName, NameList>> = {
  workloads: { title: 'Workloads (faultline test NAME)', entries: allWorkloads },
  scenarios: {
    title: 'Scenarios, for stores with a leader (faultline test NAME)',
    entries: classicScenarios,
  },
  systems: { title: 'Systems under test (--system NAME)', entries: systems },
  faults: { title: 'Faults (--nemesis NAME,NAME)', entries: [...faultDescriptions, ...faultSets] },
  environments: { title: 'Environments (--env NAME)', entries: environments },
  models: {
    title: 'Models (faultline check PATH --model NAME)',
    entries: [
      ...models.map(({ name, description }) => ({ name, about: description })),
      { name: 'kv', about: 'keys with versions: get, put, create, update, delete, list, watch' },
    ],
  },
  mutants: { title: 'Mutants: the built-in register with an injected bug (--mutant NAME)', entries: mutants },
};
