/** A user's model broke its contract, so no verdict can rely on it. */
export class ModelError extends Error {
  override name = 'ModelError';
}
