# Runs the named stages of a script, and says at the end what failed and how to repeat only that.
#
# The script sets `stages` to the names in their order, defines a function `stage_NAME` for each, and calls `run_stages "$@"`.
# Stages that are also in `release_stages` run only by name, or with `--all`.
# It may also define `needs STAGE`, which prints the stages that must run with that one, and `clean_up`.
#
# A stage runs in a subshell that stops at the first error. Its arguments are the files that were selected as STAGE:FILE.
# It can use `$scratch`, a directory that is removed at the end, and list the files that failed in `$FAILED_FILES`.

release_stages=()
needs() { :; }
clean_up() { :; }

fail() {
  echo "ci: $*" >&2
  exit 1
}

# Sets a variable in this stage and in all later ones.
share() {
  export "$1=$2"
  printf 'export %s=%q\n' "$1" "$2" >>"$scratch/environment"
}

declare -A is_whole=() files_of=()
pending=()
summary=()
to_repeat=()

select_stages() {
  local argument stage needed
  if [ "$*" = --all ]; then
    set -- "${stages[@]}"
  elif [ $# -eq 0 ]; then
    for stage in "${stages[@]}"; do
      [[ " ${release_stages[*]} " == *" $stage "* ]] || set -- "$@" "$stage"
    done
  fi
  for argument; do
    stage=${argument%%:*}
    if [[ " ${stages[*]} " != *" $stage "* ]]; then
      echo "ci: unknown stage \"$stage\"; give --all alone, or some of ${stages[*]}" >&2
      exit 2
    fi
    if [ "$stage" = "$argument" ]; then is_whole[$stage]=yes; else files_of[$stage]+=" ${argument#*:}"; fi
    for needed in $(needs "$stage"); do is_whole[$needed]=yes; done
  done
  for stage in "${stages[@]}"; do
    if [ -n "${is_whole[$stage]-}" ]; then files_of[$stage]=; fi
    if [ -n "${is_whole[$stage]-}${files_of[$stage]-}" ]; then pending+=("$stage"); fi
  done
}

# Takes a stage and its files. Without files, all of the stage is repeated.
repeat_later() {
  local stage=$1
  shift
  if [ $# -eq 0 ]; then to_repeat+=("$stage"); else to_repeat+=("${@/#/$stage:}"); fi
}

minutes() { printf '%3d:%02d' $(($1 / 60)) $(($1 % 60)); }

# Takes a name, the elapsed seconds, the CPU seconds and an outcome.
summary_line() { printf '%-12s %s %s CPU%s' "$1" "$(minutes "$2")" "$(minutes "$3")" "${4:+  $4}"; }

# The CPU time of the processes that this script has waited for, which leaves out containers.
cpu_seconds() { awk -v hz="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); print int(($14 + $15) / hz) }' "/proc/$$/stat"; }

run_stage() {
  local stage=$1 started=$SECONDS cpu_before outcome=passed
  cpu_before=$(cpu_seconds)
  echo "ci: stage $stage"
  : >"$FAILED_FILES"
  # Bash would ignore `set -e` if this were the condition of an `if`.
  (
    set -e
    "stage_${stage//-/_}" ${files_of[$stage]-}
  )
  if [ $? -ne 0 ]; then
    outcome=FAILED
    if [ -s "$FAILED_FILES" ]; then files_of[$stage]=$(<"$FAILED_FILES"); fi
    repeat_later "$stage" ${files_of[$stage]-}
  fi
  summary+=("$(summary_line "$stage" $((SECONDS - started)) $(($(cpu_seconds) - cpu_before)) "$outcome")")
  echo "ci: ${summary[-1]}"
  source "$scratch/environment"
}

finish() {
  local code=$? stage
  trap - EXIT
  source "$scratch/environment"
  clean_up
  rm -rf "$scratch"
  for stage in "${pending[@]}"; do
    summary+=("$(printf '%-31s %s' "$stage" 'not finished')")
    repeat_later "$stage" ${files_of[$stage]-}
  done
  echo
  printf '%s\n' "${summary[@]}" "$(summary_line total "$SECONDS" "$(cpu_seconds)")"
  if [ ${#to_repeat[@]} -gt 0 ]; then
    printf '\nTo repeat what did not pass:\n%s\n' "$0 ${to_repeat[*]}"
    [ "$code" -ne 0 ] || code=1
  fi
  exit "$code"
}

run_stages() {
  select_stages "$@"
  scratch=$(mktemp -d "${TMPDIR:-/tmp}/faultline-ci.XXXXXX") || exit 1
  : >"$scratch/environment"
  export FAILED_FILES=$scratch/failed-files
  trap finish EXIT
  trap 'exit 129' HUP
  trap 'exit 130' INT
  trap 'exit 143' TERM
  while [ ${#pending[@]} -gt 0 ]; do
    run_stage "${pending[0]}"
    pending=("${pending[@]:1}")
  done
}
