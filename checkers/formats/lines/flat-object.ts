// Most results of a key-value store are small flat objects that occur once, such as {"value":3,"revision":7}.

const member = String.raw`"\w+": ?(?:0|[1-9]\d{0,14}|"[\w./=+-]*"|true|false|null)`;
const flatObject = new RegExp(String.raw`^\{${member}(?:, ?${member}){0,15}\}$`);

/** The `canonicalJson` of such an object, without parsing it. Undefined for any other text, and if a name is repeated. */
export function canonicalFlatObject(text: string): string | undefined {
  if (!flatObject.test(text)) return undefined;
  const compact = text.includes(' ') ? text.replaceAll(' ', '') : text;
  if (!compact.includes(',')) return compact;
  // The closing quote sorts before every character of a name, so this sorts by name.
  const members = compact.slice(1, -1).split(',').sort();
  const repeatsName = members.some((each, at) =>
    members[at + 1]?.startsWith(each.slice(0, each.indexOf(':'))),
  );
  return repeatsName ? undefined : `{${members.join(',')}}`;
}
