#!/usr/bin/env bash
# terminal.sh PAGE: types the commands of a page into one shell in a terminal of 80×24, and compares the output.
# check.sh calls it in a temporary folder, with halab in PATH.
#
# All blocks marked `console terminal` form one session, so `cd` and a running lab last from one block to the next.
# - "$ COMMAND" is typed into the shell. It must end with exit code 0, or with the one in "# exit code N".
#   A backslash continues it on the next line.
# - "halab> COMMAND" is typed at HA Lab's prompt. A prompt without a command presses Enter.
# - The output must contain the other lines in this order. "…" matches any text.
#
# A command is typed only after the lines above it have appeared. So end the output of each command at HA Lab's prompt
# with a line which shows that the lab is ready for the next command.
set -euo pipefail
page=${1:?usage: terminal.sh PAGE}
readonly timeout_seconds=180 # Only ends the wait for a line that never comes.
readonly lab_prompt='^halab( \([^)]*\))?>( (.*))?$' shell_prompt='^\[exit code ([0-9]+)\]$'
number=0 unmatched='' transcript='' expected_status=0 is_continued=false

# At speed 1, lab time goes on while the machine stalls, so a check of an exercise can miss its deadline. At any other
# speed, lab time leaves stalls out.
# shellcheck disable=SC2317 # the shell in the terminal calls it
halab() {
    if [ "${1:-}" = run ]; then command halab "$@" --speed=2; else command halab "$@"; fi
}
export -f halab

fail() {
    echo "$page:$number: $1. The terminal showed:"
    printf %s "$transcript" | sed 's/.*\r//; s/\x1b\[[0-9;?]*[a-zA-Z]//g' | tail -n 60
    exit 1
}

# read_output_line DEADLINE: reads the terminal's next line into `unmatched`. Fails after DEADLINE, a value of SECONDS.
read_output_line() {
    [ "$SECONDS" -lt "$1" ] && IFS= read -r -t "$timeout_seconds" -u "$output" unmatched || return 1
    unmatched=${unmatched%$'\r'}
    transcript+=$unmatched$'\n'
}

wait_for_text() {
    local text=$1 deadline=$((SECONDS + timeout_seconds))
    until [[ $unmatched == *"$text"* ]]; do
        if [[ $unmatched =~ $shell_prompt ]] || ! read_output_line "$deadline"; then
            fail "the output lacks \"$text\""
        fi
    done
    unmatched=${unmatched#*"$text"}
}

wait_for_shell() {
    local deadline=$((SECONDS + timeout_seconds))
    until [[ $unmatched =~ $shell_prompt ]]; do
        read_output_line "$deadline" || fail "the previous command does not end"
    done
    [ "${BASH_REMATCH[1]}" = "$expected_status" ] ||
        fail "the previous command has exit code ${BASH_REMATCH[1]}, not $expected_status"
}

type_line() {
    unmatched=''
    printf '%s\n' "$1" >&"$input"
}

play_line() {
    local line=$1 part
    if [[ $line == '$ '* ]]; then
        wait_for_shell
        expected_status=0
        if [[ $line =~ \#\ exit\ code\ ([0-9]+) ]]; then expected_status=${BASH_REMATCH[1]}; fi
        type_line "${line#\$ }"
    elif $is_continued; then
        type_line "$line"
    elif [[ $line =~ $lab_prompt ]]; then
        type_line "${BASH_REMATCH[3]}"
    else
        while read -r part; do
            wait_for_text "$part"
        done <<<"${line//…/$'\n'}"
        return
    fi
    if [[ $line == *\\ ]]; then is_continued=true; else is_continued=false; fi
}

# Without echo, only what a command prints can match the page.
shell="stty cols 80 rows 24 -echo; PS1='\n[exit code \$?]\n' exec bash --norc --noediting"
coproc { SHELL=$BASH TERM=xterm NO_COLOR=1 INPUTRC=/dev/null exec script -qc "$shell" /dev/null 2>&1; }
terminal=$!
exec {output}<&"${COPROC[0]}" {input}>&"${COPROC[1]}"
trap 'kill "$terminal"; wait' EXIT

is_in_block=false
while IFS= read -r line; do
    number=$((number + 1))
    if [[ $line == '```console terminal' ]]; then
        is_in_block=true
    elif [[ $line == '```'* ]]; then
        is_in_block=false
    elif $is_in_block; then
        play_line "$line"
    fi
done <"$page"
wait_for_shell
trap - EXIT
type_line 'exit 0'
wait "$terminal"
