// Reads a name whatever its capitals. Pure.

/** The one name that differs from `word` at most in case. Otherwise `word`, which the caller may then refuse as it was typed. */
export function knownSpelling(word: string, names: readonly string[]): string {
  const [match, ...others] = new Set(names.filter((name) => name.toLowerCase() === word.toLowerCase()));
  return match !== undefined && others.length === 0 ? match : word;
}

/** Spells an object's fields as in `names`. A field that is there twice keeps both spellings, so that neither is dropped. */
export function withSpelledFields<Value>(value: Value, names: readonly string[]): Value {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  const given = Object.keys(value);
  const entries = Object.entries(value).map(([field, member]) => {
    const isAlone = given.filter((each) => each.toLowerCase() === field.toLowerCase()).length === 1;
    return [isAlone ? knownSpelling(field, names) : field, member];
  });
  return Object.fromEntries(entries) as Value;
}
