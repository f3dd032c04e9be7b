/** Whether a model is named by its file, and not by the name of a built-in one. */
export function isModelFile(name: string): boolean {
  return /\/|\.[cm]?[jt]s$/.test(name);
}
