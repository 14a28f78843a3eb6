#!/usr/bin/env bash
# check.sh BIN_FOLDER [PAGE...]: tests README.md and docs/ against the program. ctest runs it as scripts.manual.
# With PAGE, such as docs/pair.md, it tests only those pages, and not whether README.md lists them.
#
# - Relative links and anchors must resolve, and every page and image must be linked.
# - Each flag that follows `halab COMMAND` must be in that command's help.
# - A block marked `sh` must succeed.
# - A block marked `console` is "$ COMMAND", optionally with "# exit code N", and lines that the output must contain
#   in this order. "…" matches any text.
# - The blocks marked `console terminal` are one interactive session, which terminal.sh plays.
# - Generated tables must be what reference.sh prints.
set -euo pipefail
export LC_ALL=C.UTF-8
bin=$(realpath "${1:?usage: check.sh BIN_FOLDER [PAGE...]}")
shift
PATH=$bin:$PATH
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export HOME=$scratch XDG_DATA_HOME=$scratch/data XDG_CONFIG_HOME=$scratch/config
unset HALAB_OWN_LABS HALAB_LANGUAGE
fence='```' failures=0 blocks=0

fail() {
    echo "FAIL $*"
    failures=$((failures + 1))
}

strip_code_blocks() { sed "/^$fence/,/^$fence/d" "$1"; }

list_anchors() { strip_code_blocks "$1" | sed -nE '/^#+ /{s/^#+ //; s/[^[:alnum:] _-]//g; s/ /-/g; s/.*/\L&/p}'; }

check_links() {
    local page=$1 link target
    while read -r link; do
        target=$page
        [[ $link == \#* ]] || target=$(dirname "$page")/${link%%#*}
        if [ ! -e "$target" ]; then
            fail "$page: $link does not exist"
        elif [[ $link == *#* ]] && ! grep -qxF -- "${link#*#}" <<<"$(list_anchors "$target")"; then
            fail "$page: $link names no heading"
        fi
    done < <(strip_code_blocks "$page" | grep -oP '\]\(\K[^):]+(?=\))' | sort -u)
}

check_flags() {
    local page=$1 usage words help flag
    while read -r usage; do
        read -ra words <<<"$usage"
        [ "${words[0]}" = test ] || words=("${words[0]}")
        help=$(halab "${words[@]:0:2}" --help 2>&1) || fail "$page: halab $usage: unknown command"
        while read -r flag; do
            grep -qP -- "--(\[no-\])?\Q$flag\E(?![\w.-])" <<<"$help" || fail "$page: halab $usage: --$flag is unknown"
        done < <(grep -oP ' --(no-)?\K[\w.-]+' <<<"$usage")
    done < <(grep -oP '\bhalab \K[a-z]+ [^\x60|#]*--[^\x60|#]*' "$page" | sort -u)
}

# run_block LOCATION FOLDER LANGUAGE LINE...
run_block() {
    local location=$1 folder=$2 language=$3 script expected_text='' expected_status=0 status=0 output rest part
    shift 3
    script=$(printf '%s\n' "$@")
    if [ "$language" = console ]; then
        script=${1#\$ }
        expected_text=$(printf '%s\n' "${@:2}")
        if [[ $script =~ \#\ exit\ code\ ([0-9]+) ]]; then expected_status=${BASH_REMATCH[1]}; fi
    fi
    blocks=$((blocks + 1))
    output=$(cd "$folder" && bash -eo pipefail -c "$script" 2>&1 </dev/null) || status=$?
    [ "$status" = "$expected_status" ] || fail "$location: exit code $status, not $expected_status"$'\n'"$output"
    rest=$output
    while read -r part; do
        if [[ $rest != *"$part"* ]]; then
            fail "$location: the output lacks: $part"$'\n'"$output"
            break
        fi
        rest=${rest#*"$part"}
    done <<<"${expected_text//…/$'\n'}"
}

check_terminal_session() {
    local page=$PWD/$1 folder=$2 player=$PWD/tests/manual/terminal.sh count output
    count=$(grep -cxF "${fence}console terminal" "$page") || return 0
    blocks=$((blocks + count))
    output=$(cd "$folder" && "$player" "$page" 2>&1) || fail "${output#"$PWD/"}"
}

# Runs a page's blocks in order, in a new folder with copies of the samples.
check_commands() {
    local page=$1 folder=$scratch/pages/$1 line number=0 language='' lines=()
    mkdir -p "$folder"
    cp -r --parents docs/examples tests/compare/logs tests/deployments/deploy/notifications "$folder"
    while IFS= read -r line; do
        number=$((number + 1))
        if [[ $line != "$fence"* ]]; then
            lines+=("$line")
            continue
        fi
        case $language in sh | console) run_block "$page:$number" "$folder" "$language" "${lines[@]}" ;; esac
        language=${line#"$fence"} lines=()
    done <<<"$(<"$page")"
    check_terminal_session "$page" "$folder"
}

check_page() {
    local page=$1
    check_links "$page"
    [[ $page == README.md || $page == docs/* ]] || return 0
    check_flags "$page"
    check_commands "$page"
    tests/manual/reference.sh "$bin" "$page" | cmp -s - "$page" ||
        fail "$page is out of date. Run: tests/manual/reference.sh $bin $page >new.md && mv new.md $page"
}

check_whole_manual() {
    local page image
    for page in *.md docs/*.md tests/*.md app/*.md engine/*/*.md; do
        check_page "$page"
    done
    for page in docs/*.md; do
        grep -qF "($page)" README.md || fail "README.md does not list $page"
    done
    for image in docs/images/*; do
        grep -qF "${image#docs/})" README.md docs/*.md || fail "no page shows $image"
    done
    [ "$blocks" -gt 0 ] || fail "no code block was run"
}

[ $# -gt 0 ] || check_whole_manual
for page in "$@"; do
    if [ -f "$page" ]; then
        check_page "$(realpath --relative-to=. "$page")"
    else
        fail "$page does not exist. Name a page by its path in the repository, such as docs/pair.md."
    fi
done
echo "$blocks code blocks run, $failures failures"
[ "$failures" = 0 ]
