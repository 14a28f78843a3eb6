# Sourced by setup.sh: shows the progress of long steps. On a terminal it updates one line in place. Otherwise it
# prints a line at most every 30 seconds.
# shellcheck shell=bash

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

# follow_ninja TOTAL: shows progress from the output of ninja with NINJA_STATUS='@ '. TOTAL is the number of files to
# compile, which dominates the time. Tool output passes through, except lrelease's warning about duplicate messages.
follow_ninja() {
    local total=$1 line='' part code finished=0 started=$SECONDS estimated_end=0 left jobs progress_next=$((SECONDS + 30))
    jobs=$(($(nproc) + 1))
    trap '' INT # on Ctrl+C ninja exits, which ends this loop
    while true; do
        code=0
        IFS= read -r -t 2 part || code=$?
        line+=$part
        if [ $code -eq 0 ]; then
            if [[ $line = '@ Building CXX object '* ]]; then
                finished=$((finished + 1))
                # Running jobs count as half done.
                estimated_end=$((SECONDS + (SECONDS - started) * (2 * (total - finished) - jobs) / (2 * finished + jobs)))
            elif [[ ! $line =~ ^('@ '|'ninja: no work to do.'|'Warning: dropping duplicate messages'|'(try -verbose for') ]]; then
                [ ! -t 1 ] || show_progress ''
                printf '%s\n' "$line"
            fi
            line=''
        elif [ $code -le 128 ]; then
            break # end of input; a code above 128 is a read timeout
        fi
        left=''
        if [ "$finished" -ge 3 ] && [ "$finished" -lt "$total" ]; then
            left=$(((estimated_end - SECONDS + 59) / 60))
            left=", $([ $left -gt 1 ] && echo "about $left minutes" || echo "a minute") left"
        fi
        [ "$total" -eq 0 ] || show_progress "  $finished of $total pieces$left"
    done
    show_progress ''
}
