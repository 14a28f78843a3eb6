#include "export/targets/shell_functions.h"

namespace halab::exports {

std::string reloadShellFunctions()
{
    return R"sh(# loaded_at SERVER: prints when it has last accepted its files. Prints nothing if its metrics need credentials.
loaded_at() {
  { metrics_of "$1" http || metrics_of "$1" https; } 2>/dev/null |
    sed -n 's/^[a-z]*_config_last_reload_success_timestamp_seconds //p'
}

# reload_by_log SERVER. Alertmanager logs "Completed loading" before it builds its receivers, which can still fail. So
# only the line of a second reload shows that the first has ended.
reload_by_log() {
  sleep 1 # leaves out the lines of an earlier reload
  started=$(date +%s)
  for _ in $(seq 10); do
    signal_reload "$1" || return 1
    sleep 2
    log=$(log_since "$1" "$started" 2>&1) || return 1
    case $log in
    *'Error reloading config'* | *'Loading configuration file failed'* | *'failed to apply new config'*) return 1 ;;
    *'Completed loading of configuration file'*'Completed loading of configuration file'*) return 0 ;;
    esac
  done
  outcome='has logged no error, but neither its log nor its protected metrics confirm the new files'
}

# reload SERVER: fails if it refuses its files. Otherwise `outcome` says what is known.
reload() {
  outcome='runs with the new files' before=$(loaded_at "$1")
  if [ -z "$before" ]; then
    reload_by_log "$1"
    return
  fi
  signal_reload "$1" || return 1
  for _ in $(seq 30); do
    sleep 1
    now=$(loaded_at "$1")
    [ "${now:-$before}" = "$before" ] || return 0
  done
  return 1
}
)sh";
}

std::string containerShellFunctions(std::string_view metricsAddress)
{
    return R"sh(# The request stays inside the container and has no secret, so any certificate will do.
metrics_of() { inside "$1" wget -q -Y off --no-check-certificate -O - "$2://)sh" +
        std::string(metricsAddress) + R"sh("; }
# The signal comes from inside, because Docker does not restart a container after `docker kill`.
signal_reload() { inside "$1" kill -HUP 1; }
)sh";
}

std::string restartShellFunction()
{
    return R"sh(# restart SERVICE: waits until it listens and has read its data. Prometheus loads its files only after that.
restart() {
  systemctl restart "$1" || return 1
  for _ in $(seq 600); do
    sleep 1
    systemctl is-active --quiet "$1" || break
    code=0 && metrics_of "$1" http >/dev/null || code=$?
    case $code in 7 | 28) continue ;; esac # curl could not connect, or got no answer
    [ "$(loaded_at "$1")" = 0 ] || return 0
  done
  return 1
}
)sh";
}

std::string formatNonlocalBindCommand(bool isIpv6, const std::string& file)
{
    return "echo net.ipv" + std::string(isIpv6 ? "6" : "4") + ".ip_nonlocal_bind=1 | sudo tee " + file +
        " && sudo sysctl --system";
}

} // namespace halab::exports
