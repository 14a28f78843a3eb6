// Writes the steps that the three targets for Docker share, and reload.sh, which applies a change in conf/.

#include "base/shell_quote.h"
#include "export/documents/promtool_features.h"
#include "export/targets/shell_functions.h"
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

@CONTAINER@
log_since() { @LOGS@; }

@RELOAD@

# reload_all PORT/PATH SERVER...
reload_all() {
  metrics=$1 && shift
  for server in "$@"; do
    reload $server || fail "$server has not loaded the new files. Its log says why."
    echo "$server $outcome."
  done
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
reload_all @ALERTMANAGER-METRICS@ $alertmanagers
reload_all @PROMETHEUS-METRICS@ $prometheus_servers
)sh";

std::string metricsPortAndPath(const ServerGroup& group)
{
    return quotedForShell(std::to_string(defaultWebPort(group.kind)) + routePrefixOf(group) + "/metrics");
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
                {"LOGS", fillPlaceholders(commands.logsSince, {{"TIME", "$2"}, {"NAME", "$1"}})},
                {"PROMETHEUS", namesOf(plan.prometheus)}, {"ALERTMANAGERS", namesOf(plan.alertmanager)},
                {"FEATURES", promtoolFeatureFlag(plan)}, {"RELOAD", reloadShellFunctions()},
                {"CONTAINER", containerShellFunctions("127.0.0.1:$metrics")},
                {"PROMETHEUS-METRICS", metricsPortAndPath(plan.prometheus)},
                {"ALERTMANAGER-METRICS", metricsPortAndPath(plan.alertmanager)}}));
    out.runbook.reload.push_back({"./reload.sh",
        "Run this after each change in `conf/` or `secrets/`. It checks the files with `promtool check config` and "
        "`amtool check-config` inside the containers, and stops at an error. Then it reloads one server after the "
        "other, and confirms that each runs with the new files.",
        {}, machines});
}

} // namespace halab::exports
