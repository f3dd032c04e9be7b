// The default name of a saved finding, which is also the name of its file.

export function findingName(signature: string): string {
  const words = signature.toLowerCase().match(/[a-z\d]+/g);
  return words?.slice(0, 4).join('-').slice(0, 60) ?? 'finding';
}
