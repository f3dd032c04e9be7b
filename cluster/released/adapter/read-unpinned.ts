// Reads an adapter without a pin, which may use the name of a later field for a member of its own. This is the directory's only entry point.

import type { AdapterReading } from '../../adapter/adapter-reading.ts';
import type { StoreWithRoles } from '../../adapter/roles/role-fields.ts';
import { setsFieldOf07 } from './fields-of-07.ts';
import { findRefusedField } from './mistyped-fields.ts';
import { guessActions, ignoredPropertyWarnings } from './own-actions.ts';
import { allowOwnConnection } from './own-connection.ts';
import { rememberSource } from './own-members.ts';
import { declaredRoles, hasRoles, ignoredRoleWarnings } from './own-roles.ts';
import { SwitchWatch } from './own-switches.ts';
import { ignoredFieldWarnings, withRecognizedFields } from './recognized-fields.ts';
import { attemptedPinWarnings, misspelledFields, unknownFieldWarnings } from './unknown-fields.ts';

/** `source` is the text of the adapter's file. A string says what is wrong, as a clause without its subject. */
export function readUnpinned(written: StoreWithRoles, source?: string): AdapterReading | string {
  const watch = SwitchWatch.of(written, source);
  if (source !== undefined) rememberSource(watch.adapter, source);
  return watch.unobserved(() => findRefusedField(watch.adapter) ?? readingOf(watch));
}

function readingOf(watch: SwitchWatch): AdapterReading {
  const written = watch.adapter;
  const adapter = withRecognizedFields(written);
  const actions = guessActions(written);
  const warnings = [
    ...attemptedPinWarnings(written),
    ...ignoredFieldWarnings(written),
    ...ignoredPropertyWarnings(written),
    ...unknownFieldWarnings(written),
    ...(hasRoles(written) ? [] : ignoredRoleWarnings(written)),
  ];
  const owners = [adapter, ...declaredRoles(adapter).map(([, role]) => role)];
  const findings = {
    definitionWarnings: warnings,
    misspelledFields: misspelledFields(written),
    ...(owners.some(setsFieldOf07) && { usesFieldOf07: true as const }),
    ...(watch.hasSwitches && { watchOwnSwitches: watch.listen.bind(watch, adapter) }),
  };
  return {
    adapter,
    hasRoles: hasRoles(written),
    ...(actions && { actions }),
    wrapPoll: allowOwnConnection(),
    complete: (build) => ({ ...watch.unobserved(build), ...findings }),
  };
}
