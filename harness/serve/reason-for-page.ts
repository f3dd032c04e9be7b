import { errorMessage } from '../../checkers/error-message.ts';

/** An error message without its suggested command, since the reader of a web page has no command line. */
export function reasonForPage(error: unknown): string {
  const text = errorMessage(error);
  const [first = text, ...others] = text.replaceAll(/ \([^()]*--\w[^()]*\)/g, '').split('; ');
  return [first, ...others.filter((part) => !/--\w|faultline |^give /.test(part))].join('; ');
}
