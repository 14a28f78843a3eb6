// Writes the steps that the three targets for Docker share, and reload.sh, which applies a change in conf/.

#include "export/targets/writers.h"

namespace halab::exports {

namespace {

constexpr std::string_view reloadScriptTemplate = R"sh(#!/bin/sh
# Applies a change in conf/ or secrets/ to the containers of this machine. It reloads none unless all accept the files.
# shellcheck disable=SC2086 # the variables are lists of words
set -eu
cd "$(dirname "$0")"
fail() { echo "$*" >&2 && exit 1; }
inside() { container=$1 && shift && @EXEC@ "$@"; }
prometheus_servers=@PROMETHEUS@
alertmanagers=@ALERTMANAGERS@

# loaded_at SERVER URL: prints when it has last loaded its files. Prints nothing if its metrics need TLS or a password.
loaded_at() {
  inside "$1" wget -q -O - "$2" 2>/dev/null | grep '^[a-z]*_config_last_reload_success_timestamp_seconds' || true
}

# reload SERVER URL. The signal comes from inside, because Docker does not restart a container after `docker kill`.
reload() {
  before=$(loaded_at "$@") started=$(date +%s)
  inside "$1" kill -HUP 1
  for _ in $(seq 30); do
    sleep 1
    if [ -n "$before" ]; then
      now=$(loaded_at "$@")
      [ "${now:-$before}" != "$before" ] || continue
    else
      @LOGS@ 2>&1 | grep -q 'Completed loading of configuration file' || continue
    fi
    echo "$1 runs with the new files."
    return
  done
  fail "$1 has not loaded the new files. Its log says why."
}

# The servers run as another user. The folder secrets/ keeps the users of this machine out.
chmod -R a+rX conf
[ ! -d secrets ] || { chmod -R a+rX secrets && chmod 700 secrets; }
for server in $prometheus_servers; do
  inside $server promtool@FEATURES@ check config /etc/prometheus/prometheus.yml || fail "Nothing was reloaded."
done
for server in $alertmanagers; do
  inside $server amtool check-config /etc/alertmanager/alertmanager.yml || fail "Nothing was reloaded."
done
for server in $alertmanagers; do reload $server @ALERTMANAGER-URL@; done
for server in $prometheus_servers; do reload $server @PROMETHEUS-URL@; done
)sh";

std::string metricsUrlInContainer(const ServerGroup& group)
{
    return quotedForShell(
        "http://127.0.0.1:" + std::to_string(defaultWebPort(group.kind)) + routePrefixOf(group) + "/metrics");
}

} // namespace

void addContainerSteps(const ExportPlan& plan, ExportResult& out, const ContainerCommands& commands)
{
    const auto machines = plan.platform.hasMachines ? plan.machineNames : std::vector<std::string>();
    const bool hasSecrets = !plan.prometheus.secretFiles.empty() || !plan.alertmanager.secretFiles.empty();
    std::string modes = "chmod -R a+rX conf";
    modes += plan.platform.hasTestReceiver && usesLabReceiver(plan) ? " webhook" : "";
    modes += hasSecrets ? " secrets && chmod 700 secrets" : "";
    out.runbook.installation.push_back({modes,
        std::string("Let the containers read their files, whatever your umask is.") +
            (hasSecrets ? " No other user of the machine can read the secrets." : ""),
        {}, machines});
    const auto namesOf = [&](const ServerGroup& group) {
        return group.empty() ? "''" : commands.serversOnThisMachine(group);
    };
    addScript(out, "reload.sh",
        fillPlaceholders(reloadScriptTemplate,
            {{"EXEC", fillPlaceholders(commands.exec, {{"NAME", "$container"}})},
                {"LOGS", fillPlaceholders(commands.logsSince, {{"TIME", "$started"}, {"NAME", "$1"}})},
                {"PROMETHEUS", namesOf(plan.prometheus)}, {"ALERTMANAGERS", namesOf(plan.alertmanager)},
                {"FEATURES", promtoolFeatureFlag(plan)}, {"PROMETHEUS-URL", metricsUrlInContainer(plan.prometheus)},
                {"ALERTMANAGER-URL", metricsUrlInContainer(plan.alertmanager)}}));
    out.runbook.reload.push_back({"./reload.sh",
        "Run this after each change in `conf/` or `secrets/`. It checks the files with `promtool check config` and "
        "`amtool check-config` inside the containers, and stops at an error. Then it reloads one server after the "
        "other, and confirms that each runs with the new files.",
        {}, machines});
}

} // namespace halab::exports
