#include "lint/advice.h"

#include "base/i18n.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <utility>

namespace halab::lint {

namespace {

/// Returns the values for the chart of `server` as one line of YAML, or an empty string.
std::string chartValuesFor(
    const ChartAdvice& advice, const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    const auto below = [](const std::string& key, std::string_view values) {
        return values.empty() ? std::string() : key + ": {" + std::string(values) + "}";
    };
    const auto isParentChart = [&](const deploy::DeployedServer& other) {
        return other.site == server.site && other.subchartKey == server.subchartKey &&
            other.syntax == deploy::ServerSyntax::PrometheusChart;
    };
    switch (server.syntax) {
    case deploy::ServerSyntax::StackChart:
        return server.kind == deploy::ServerKind::Prometheus ? below("prometheus", advice.stackPrometheus)
                                                             : below("alertmanager", advice.stackAlertmanager);
    case deploy::ServerSyntax::PrometheusChart:
        return server.kind == deploy::ServerKind::Prometheus ? below("server", advice.prometheus) : std::string();
    case deploy::ServerSyntax::AlertmanagerChart:
        return std::ranges::any_of(deployment.servers, isParentChart) ? below("alertmanager", advice.alertmanager)
                                                                      : std::string(advice.alertmanager);
    default:
        return {};
    }
}

/// Returns where to mount a volume for the server's data. An image has only its working folder. Docker would create a
/// folder below that for root, and the server could not write there.
std::string volumeMountPoint(const deploy::DeployedServer& server)
{
    const std::string working = server.kind == deploy::ServerKind::Prometheus ? "/prometheus" : "/alertmanager";
    return server.storage.path.starts_with(working + "/") ? working : server.storage.path;
}

} // namespace

std::string adviceFor(const LintRule& rule, const deploy::Deployment& deployment, const deploy::DeployedServer& server)
{
    if (const auto values = chartValuesFor(rule.chartAdvice, deployment, server); !values.empty())
        return formatText(I18n::tr("In the chart's values, set `%1`."),
            {server.subchartKey.empty() ? values : server.subchartKey + ": {" + values + "}"});
    for (const SyntaxAdvice& advice : rule.syntaxAdvice)
        if (advice.syntax == server.syntax && (advice.kind == deploy::ServerKind::Other || advice.kind == server.kind))
            return formatText(I18n::tr(advice.text), {kindName(server.kind, 1), volumeMountPoint(server)});
    return {};
}

void tailorAdvice(const deploy::Deployment& deployment, std::vector<CheckFinding>& findings)
{
    for (CheckFinding& finding : findings)
        if (const auto* server = finding.servers.empty() ? nullptr : deployment.server(finding.servers.front()))
            if (auto advice = adviceFor(ruleOf(finding), deployment, *server); !advice.empty())
                finding.fix = std::move(advice);
}

} // namespace halab::lint
