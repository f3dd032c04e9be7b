export type FindingState = 'ok' | 'degraded' | 'missing';

export interface DoctorCheck {
  readonly name: string;
  readonly state: FindingState;
  readonly seen: string;
  /** What needs it. */
  readonly why: string;
  /** How to correct it; absent if it is ok. */
  readonly fix?: string;
}

export function finding(
  name: string,
  why: string,
  result: { readonly state: FindingState; readonly seen: string; readonly fix?: string },
): DoctorCheck {
  const { state, seen, fix } = result;
  return { name, state, seen: oneLine(seen), why, ...(state === 'ok' || fix === undefined ? {} : { fix }) };
}

export function oneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}
