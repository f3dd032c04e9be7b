/** Advice may end with a colon and a command to copy. `text` keeps the colon. */
export function splitTrailingCommand(advice: string): { readonly text: string; readonly command?: string } {
  const [, text = advice, command] = /^(.*?: )((?:\S+=\S+ )?faultline .*)$/s.exec(advice) ?? [];
  return command === undefined ? { text } : { text, command };
}
