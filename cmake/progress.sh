# Sourced by setup.sh: shows the progress of long steps. On a terminal it updates one line in place. Otherwise it
# prints a line at most every 30 seconds.
# shellcheck shell=bash
progress_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

# show_progress TEXT: replaces the progress line with TEXT. An empty TEXT clears it.
show_progress() {
    if [ -t 1 ]; then
        printf '\r%s\e[K' "$1"
    elif [ -n "$1" ] && [ "$SECONDS" -ge "$progress_next" ]; then
        printf '%s\n' "$1"
        progress_next=$((SECONDS + 30))
    fi
}

# follow_apt: shows progress from the output of apt-get with APT::Status-Fd=1, read from stdin.
follow_apt() {
    local kind percent progress_next=$((SECONDS + 30))
    trap '' INT # on Ctrl+C apt-get exits, which ends this loop
    while IFS=: read -r kind _ percent _; do
        case $kind in
        dlstatus) show_progress "  fetching packages: ${percent%.*} %" ;;
        pmstatus) show_progress "  installing them: ${percent%.*} %" ;;
        esac
    done
    show_progress ''
}

# describe_estimate PERCENT [SECONDS]: prints the progress line for the output of estimate.awk.
describe_estimate() {
    local left=${2:-}
    if [ -z "$left" ]; then
        echo "  $1 % compiled"
    elif [ "$left" -lt 45 ]; then
        echo "  $1 % compiled, less than a minute left"
    else
        left=$(((left + 5) / 10 * 10))
        echo "  $1 % compiled, about $(format_duration "$left") left"
    fi
}

# format_duration SECONDS
format_duration() {
    [ "$1" -lt 60 ] || printf '%d min ' $(($1 / 60))
    echo "$(($1 % 60)) s"
}

# follow_ninja FOLDER JOBS: shows progress while it reads the output of ninja with NINJA_STATUS='@ '. Tool output
# passes through, except lrelease's warning about duplicate messages.
follow_ninja() {
    local folder=$1 jobs=$2 line='' part code started=$SECONDS estimated=$SECONDS progress_next=$((SECONDS + 30))
    local started_ns percent left
    started_ns=$(date +%s%N)
    trap '' INT # on Ctrl+C ninja exits, which ends this loop
    while true; do
        code=0
        IFS= read -r -t 2 part || code=$?
        line+=$part
        if [ $code -eq 0 ]; then
            if [[ ! $line =~ ^('@ '|'ninja: '(no work|Entering)|'Warning: dropping duplicate messages'|'(try -verbose for') ]]; then
                [ ! -t 1 ] || show_progress ''
                printf '%s\n' "$line"
            fi
            line=''
        elif [ $code -le 128 ]; then
            break # end of input; a code above 128 is a read timeout
        fi
        # Ninja creates its log when the first command has finished.
        if [ -s "$folder/work.txt" ] && [ -e "$folder/.ninja_log" ] && [ $((SECONDS - estimated)) -ge 2 ]; then
            estimated=$SECONDS
            # The third column of the log is the modification time of the output.
            read -r percent left < <(awk -v since="$started_ns" '$3 >= since' "$folder/.ninja_log" |
                awk -f "$progress_folder/estimate.awk" -v jobs="$jobs" -v elapsed=$((SECONDS - started)) "$folder/work.txt" -)
            show_progress "$(describe_estimate "$percent" "$left")"
        fi
    done
    show_progress ''
}

# run_ninja TITLE FOLDER [TARGET...]: builds the targets. Prints TITLE and the progress if there is anything to compile.
run_ninja() {
    local title=$1 folder=$2 jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
    shift 2
    # A dry run of build.ninja itself would only report that CMake has to check its globs.
    echo 'include build.ninja' >"$folder/dry_run.ninja"
    ninja -C "$folder" -f dry_run.ninja -n -v "$@" | awk -f "$progress_folder/list_work.awk" >"$folder/work.txt"
    [ ! -s "$folder/work.txt" ] || echo "$title"
    NINJA_STATUS='@ ' ninja -C "$folder" -j "$jobs" "$@" | follow_ninja "$folder" "$jobs"
}
