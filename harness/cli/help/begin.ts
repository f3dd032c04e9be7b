// What to type first, for the command line without a command.

import { runnable } from '../../terminal/runnable-commands.ts';

const text = `Faultline tests whether a replicated store stays linearizable while its network,
processes and machines fail. To begin:

  # test the built-in store for 30 seconds
  faultline test register
  # find a planted bug in a simulation
  faultline test register --env sim --mutant stale-read \\
    --nemesis partition --seed 3
  # check a recorded history
  faultline check FILE --model register
  # show the report of the last run
  faultline open
  # list what can be tested, and all commands
  faultline list
  faultline --help
`;

export function begin(): string {
  return runnable(text);
}
