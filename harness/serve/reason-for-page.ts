/** What went wrong, without the part of a message that says what to type: a reader of a page has no command line. */
export function reasonForPage(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  const [first = text, ...others] = text.replaceAll(/ \([^()]*--\w[^()]*\)/g, '').split('; ');
  return [first, ...others.filter((part) => !/--\w|faultline |^give /.test(part))].join('; ');
}
