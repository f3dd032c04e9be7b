// The state letter of a process in /proc/PID/stat. A traced process shows `t` both while it is paused and during the brief stops of its
// tracer (see clock-skew/). Only a paused one has SIGSTOP in the field `exit_code`, so `t` is read as `T` or `R`.

const sigstop = 19;
/** Counted from the state, which is field 1. */
const exitCodeField = 50;

/** `fields` are the fields after the process name. */
export function stateLetter(fields: readonly string[]): string {
  const [letter = 'X'] = fields;
  if (letter !== 't') return letter;
  return (Number(fields[exitCodeField - 1]) & 127) === sigstop ? 'T' : 'R';
}

/** A shell version of the function above, which takes the fields as arguments and sets `letter`. */
export const stateLetterFunction: string = `state_letter() {
  letter=$1
  [ "$1" = t ] || return 0
  if [ $((\${${exitCodeField}:-0} & 127)) = ${sigstop} ]; then letter=T; else letter=R; fi
}`;
