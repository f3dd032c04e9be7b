// Spells the names in a configuration file's fields as Faultline does, whatever their capitals. Paths, and the names that users
// choose, stay as they are.

import { mutants } from '../../../cluster/built-in/mutants/catalogue.ts';
import { topologyNames } from '../../../cluster/systems/maelstrom/topologies.ts';
import { systems } from '../../../cluster/systems/registry.ts';
import { allWorkloads } from '../../../workloads/registry.ts';
import { knownSpelling, withSpelledFields } from '../../core/known-spelling.ts';
import { withLowerCaseFault } from '../../nemesis/fault-targets.ts';
import { allowableKinds } from '../../plan/checks/allow-findings.ts';

type Spelling = (text: string) => string;

/** For a name, or several with commas between them. */
function among(names: readonly string[]): Spelling {
  return (text) => text.replaceAll(/[^,\s]+/g, (word) => knownSpelling(word, names));
}

const namesOf = (entries: readonly { readonly name: string }[]): readonly string[] =>
  entries.map(({ name }) => name);

const lowerCase: Spelling = (text) => text.toLowerCase();

const workload = among(namesOf(allWorkloads));

export const topLevelSpellings = { requiredWorkloads: workload, requiredFaults: withLowerCaseFault };

/** For a test, and for the campaign. */
export const settingSpellings = {
  workload,
  system: (text: string) => knownSpelling(text, namesOf(systems)),
  environment: lowerCase,
  nemesis: withLowerCaseFault,
  except: withLowerCaseFault,
  seeds: lowerCase,
  consistency: lowerCase,
  values: lowerCase,
  without: lowerCase,
  allow: among(allowableKinds),
  mutant: among(namesOf(mutants)),
  topology: among(topologyNames),
};

export const expectedSpellings = {
  workload,
  environment: lowerCase,
  fault: withLowerCaseFault,
  faults: withLowerCaseFault,
  // Some kinds have capitals of their own, such as G1c, but none has only capitals.
  kind: (text: string) => text.replace(/^[A-Z -]+$/, lowerCase),
};

/** Spells the object's fields as in `shape`, and their values by `spellings`. What has the wrong type stays, to be refused. */
export function withKnownNames<Given>(
  given: Given,
  shape: object,
  spellings: Readonly<Record<string, Spelling>>,
): Given {
  const spelled = withSpelledFields(given, Object.keys(shape));
  if (typeof spelled !== 'object' || spelled === null || Array.isArray(spelled)) return given;
  const entries = Object.entries(spelled).map(([field, value]) => {
    const spelling = Object.hasOwn(spellings, field) ? spellings[field] : undefined;
    return [field, spelling === undefined ? value : respelled(value, spelling)];
  });
  return Object.fromEntries(entries) as Given;
}

function respelled(value: unknown, spelling: Spelling): unknown {
  if (Array.isArray(value)) return value.map((each) => respelled(each, spelling));
  return typeof value === 'string' ? spelling(value.trim()) : value;
}
