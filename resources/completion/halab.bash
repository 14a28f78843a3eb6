# Completes halab's command lines in bash. The program itself lists the completions. If it lists none, bash completes
# file names.

_halab() {
    # Split the line here, because COMP_WORDS is also split at "=" and ":".
    local words line=${COMP_LINE:0:COMP_POINT}
    read -ra words <<<"$line"
    [[ $line == *[[:space:]] ]] && words+=("")
    local last=${words[-1]} joined
    mapfile -t COMPREPLY < <("$1" --complete "${words[@]:1}" 2>/dev/null | cut -f 1)
    # Readline replaces only what follows the last of its separators.
    if [[ $last == *=* && $COMP_WORDBREAKS == *=* ]]; then
        joined=${last%"${last##*=}"}
        COMPREPLY=("${COMPREPLY[@]#"$joined"}")
    fi
}
complete -o bashdefault -o default -F _halab halab
