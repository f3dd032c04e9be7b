import { canonicalJson, isJsonObject, type Json } from '../../../checkers/json.ts';

export type JsonObject = { readonly [member: string]: Json | undefined };

/** `undefined` if the text is not an object, or has a number that a double cannot hold. */
export function parseObject(text: string): JsonObject | undefined {
  try {
    // Through canonical text, so that equal values such as `0` and `-0` become identical.
    const parsed = JSON.parse(canonicalJson(JSON.parse(text) as Json)) as Json;
    return isJsonObject(parsed) ? parsed : undefined;
  } catch {
    return undefined;
  }
}
