// Parses the JSON that Faultline has stored, and checks the shape of any JSON.

import * as v from 'valibot';
import { UsageError } from '../../core/errors.ts';

/** Throws UsageError that names the file. */
export function jsonOf(text: string, path: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new UsageError(`${path}: is not JSON: ${(error as Error).message}`, { cause: error });
  }
}

/** Throws UsageError that names the file and the member. */
export function shaped<Shape extends v.GenericSchema>(
  json: unknown,
  shape: Shape,
  path: string,
): v.InferOutput<Shape> {
  const parsed = v.safeParse(shape, json);
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new UsageError(`${path}: ${v.getDotPath(issue) ?? 'the file'}: ${issue.message}`);
}
