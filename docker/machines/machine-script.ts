// The first process of a node's container: a shell script that runs the commands it reads. It needs only `sh`, `base64` and
// `setsid`. When the controller is gone the engine closes the input, which ends the script and the container.
//
// Input: `<id> run <base64>`, `<id> start <base64>`, `0 keep -`. Output for run: the command's output as `out <id> <base64>`, and
// `done <id> <status>`. Output for start: `out <id> <pid>`, `done <id> 0`, and at the end of the program `ended <pid> <status>`.
// Lines are short enough for an atomic write to a pipe, so that the lines of several subshells do not mix.
//
// A shell's background jobs ignore SIGINT and SIGQUIT, and a script cannot trap a signal that it inherits as ignored. The node's
// process therefore runs in the foreground of a second loop.
//
// A shell exits if it cannot fork, as when the store has used up its container's PIDs. `command eval` and the trap make that the
// status 126 of one command. A command's subshell inherits that `eval`, and must not go on as a second copy of the loop.

export const machineScript = `
say() { printf '%s\\n' "$1"; }
decoded() { printf %s "$1" | base64 -d; }
run_command() {
  is_command=yes
  trap 'say "done $id \${status:-126}" >&3' EXIT
  status=$({
    { sh -c "$(decoded "$body")" </dev/null 2>&1 3>&- 4>&-; echo "$?" >&4; } | base64 -w 2000 | {
      while read -r chunk; do say "out $id $chunk"; done
      [ -z "$chunk" ] || say "out $id $chunk"
    } >&3
  } 4>&1)
  exit
}
kept= is_command=
exec 3>&1
begin='echo "$$"; printf "out %s %s\\ndone %s 0\\n" "$1" "$$" "$1" >&3; exec 3>&- >&4 2>&4 4>&-; eval "$2"'
{
  while IFS=' ' read -r id kind body; do
    case $kind in
    run) command eval 'run_command >&3 &' 2>/dev/null || { [ -z "$is_command" ] || exit; say "done $id 126" >&3; } ;;
    start) say "$id $body" ;;
    keep) kept=yes ;;
    esac
  done
  while [ -n "$kept" ]; do sleep 3600; done
  kill $$
} | while read -r id body; do
  { pid=$(exec setsid sh -c "$begin" sh "$id" "$(decoded "$body")" </dev/null); } 4>&2 2>/dev/null
  say "ended $pid $?"
done
`;
