#!/usr/bin/env bash
# reference.sh BIN_FOLDER PAGE: prints PAGE with its generated table made anew from the program's help.
#
# The table follows the line "<!-- generated: rules -->", after one empty line.
# check.sh fails if a page differs from this output.
set -euo pipefail
export LC_ALL=C.UTF-8
halab=$(realpath "${1:?usage: reference.sh BIN_FOLDER PAGE}")/halab
page=${2:?usage: reference.sh BIN_FOLDER PAGE}

print_rules() {
    printf '| Severity | Rules |\n|---|---|\n'
    "$halab" check --explain | awk -v RS= -F '[ ()\n]+' '{ print $1, $2 }' | LC_ALL=C sort | awk '
        { names[$2] = names[$2] ", `" $1 "`" }
        END {
            split("error warning hint", severities)
            for (i = 1; i in severities; i++)
                print "| " severities[i] " | " substr(names[severities[i]], 3) " |"
        }'
}

is_in_table=false
while IFS= read -r line; do
    if [[ $line == '<!-- generated: rules -->' ]]; then
        printf '%s\n\n' "$line"
        print_rules
        read -r line # the empty line
        is_in_table=true
    elif ! $is_in_table || [[ $line != '|'* ]]; then
        is_in_table=false
        printf '%s\n' "$line"
    fi
done <"$page"
