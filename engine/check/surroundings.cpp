// Lint rules for the environment of the servers: the operator's namespace matchers, ignored Helm values and exposed
// admin endpoints.

#include "base/words.h"
#include "check/families.h"
#include "check/server_facts.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace surroundings {

void lookForNamespaceMatchers(const View& view, Report& report)
{
    for (const Ignored& one : view.deployment().ignored)
        if (one.why == Ignored::Why::NamespaceMatcher)
            report.add(one.key.place,
                filled(Words::tr("%1 has no namespace label, so this route never matches it."),
                    {(one.about.empty() ? Words::tr("An alert") : one.about)}));
}

void lookForIgnoredValues(const View& view, Report& report)
{
    for (const Ignored& one : view.deployment().ignored)
        if (one.why == Ignored::Why::ChartDoesNotReadIt)
            report.add(one.key.place,
                filled(Words::tr("The chart ignores %1 here and uses its default values."), {one.key.value}));
}

/// Describes where other machines can reach the web port. Returns an empty string if the files show no such address.
std::string openAddress(const Server& server)
{
    const auto port = webPortOf(server);
    for (const Published& one : server.published)
        if (one.port == port && one.tcp && !isLoopback(one.address))
            return (one.address.empty() ? Words::tr("port ") : one.address + ":") +
                std::to_string(one.outside == 0 ? port : one.outside);
    if (isContainer(server) && !isOnHostNetwork(server))
        return {};
    const Text* given = server.flag("web.listen-address");
    const std::string host = given == nullptr ? std::string() : hostAndPort(given->value).host;
    return isLoopback(host) || !server.areFlagsKnown
        ? std::string()
        : (host.empty() ? Words::tr("port ") : host + ":") + std::to_string(port);
}

void lookForOpenSwitches(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        if (server.kind != Kind::Prometheus || server.flag("web.config.file") != nullptr)
            continue;
        const std::string address = openAddress(server);
        for (const std::string_view name : {"web.enable-lifecycle", "web.enable-admin-api"}) {
            const Text* given = server.flag(name);
            if (given == nullptr || given->value == "false" || address.empty())
                continue;
            const std::string harm = name == "web.enable-lifecycle"
                ? filled(Words::tr("stop %1"), {server.name})
                : filled(Words::tr("delete the samples of %1"), {server.name});
            report.add(given->place, filled(Words::tr("Anyone who can reach %1 can %2."), {address, harm}));
            break;
        }
    }
}

} // namespace surroundings

const Rule namespaceMatcher{
    .id = "namespace-matcher",
    .severity = Severity::Warning,
    .found = "An AlertmanagerConfig routes alerts that have no namespace label, and the operator uses its default "
             "matcher strategy.",
    .happens = "The operator adds a matcher for the namespace of the resource to the route. The alerts do not match "
               "it, so they go to the default receiver.",
    .fix = Words::marked("Set alertmanagerConfigMatcherStrategy.type: None, or provide the configuration as a Secret."),
    .evidence = "PO#3737 PO#3954 PO#5860",
    .look = surroundings::lookForNamespaceMatchers,
};

const Rule chartIgnoresIt{
    .id = "chart-ignores-it",
    .severity = Severity::Error,
    .found = "Values of kube-prometheus-stack are in a place that the chart ignores. This is the case for "
             "alertmanager.stringConfig without tplConfig: true. It is also the case for alertmanagerSpec outside "
             "alertmanager, and for prometheusSpec outside prometheus.",
    .happens = "The chart uses its default values instead, and its default configuration notifies nobody.",
    .fix = Words::marked(
        "Put these values below alertmanager.config, alertmanager.alertmanagerSpec or prometheus.prometheusSpec."),
    .evidence = "https://github.com/prometheus-community/helm-charts/blob/main/charts/kube-prometheus-stack/templates/"
                "alertmanager/secret.yaml",
    .look = surroundings::lookForIgnoredValues,
};

const Rule openToBeStopped{
    .id = "open-to-be-stopped",
    .severity = Severity::Warning,
    .found = "Anyone on the network can stop Prometheus or delete its samples. It runs with --web.enable-lifecycle or "
             "--web.enable-admin-api, its port is open beyond the machine, and no --web.config.file restricts access.",
    .happens = "One request stops a server, and two requests stop the pair.",
    .fix = Words::marked("Remove the flag, and reload Prometheus with SIGHUP."),
    .evidence = "https://prometheus.io/docs/operating/security/",
    .look = surroundings::lookForOpenSwitches,
};

} // namespace halab::deploy::lint
