# Sourced by the scripts that run a test in a namespace of its own.
# shellcheck shell=sh

# exec_in_namespace UNSHARE_FLAG SETUP COMMAND...: runs the shell code SETUP and then COMMAND in a new namespace. A user
# other than root has the namespace's privileges only during SETUP.
exec_in_namespace() {
    flag=$1 setup=$2
    shift 2
    if [ "$(id -u)" -eq 0 ]; then
        exec unshare "$flag" sh -c "$setup"' && exec "$@"' sh "$@"
    fi
    exec unshare --user --map-current-user --keep-caps "$flag" \
        sh -c "$setup"' && exec setpriv --inh-caps=-all --ambient-caps=-all "$@"' sh "$@"
}
