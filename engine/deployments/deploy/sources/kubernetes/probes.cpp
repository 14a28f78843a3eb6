#include "deploy/sources/kubernetes/probes.h"

#include "base/i18n.h"
#include "base/regex.h"
#include "deploy/sources/kubernetes/manifest.h"
#include "kubernetes/probe.h"
#include "settings/yaml_values.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

/// Returns true if the probe requests /-/ready. During WAL replay, /-/ready responds with 503, whereas /-/healthy
/// responds with 200.
bool needsReadiness(const yaml::Node* probe)
{
    const auto mentionsReadyPath = [](const yaml::Node& word) { return word.scalar.contains("/-/ready"); };
    const auto* path = memberAt(probe, "httpGet.path");
    return (path != nullptr && mentionsReadyPath(*path)) ||
        std::ranges::any_of(itemsOf(memberAt(probe, "exec.command")), mentionsReadyPath);
}

/// Parses the timing settings of a probe. Returns std::nullopt if one of its numbers is a placeholder or invalid.
std::optional<k8s::ProbeTiming> timingOf(const yaml::Node* probe, const k8s::ProbeTiming& defaults = {})
{
    std::vector<k8s::ManifestError> errors;
    const auto timing = k8s::readProbeTiming(k8s::ManifestField::forUserDeployment(probe, errors), defaults);
    return errors.empty() ? std::optional(timing) : std::nullopt;
}

bool isWebPort(const yaml::Node& container, std::string port, const DeployedServer& server)
{
    for (const yaml::Node& declared : itemsOf(memberOf(&container, "ports")))
        if (memberText(&declared, "name") == port)
            port = memberText(&declared, "containerPort");
    if (const SourceValue* address = server.flag("web.listen-address"))
        return address->value.ends_with(":" + port);
    return port == (server.kind == ServerKind::Prometheus ? "9090" : "9093");
}

/// Returns true if the server answers a GET of `path` with a success or a redirect.
bool isServedPath(std::string path, const DeployedServer& server)
{
    static const Regex origin = *Regex::compile(R"(^\w+://[^/]*|/+$)");
    static const Regex page = *Regex::compileAnchored(R"(|/-/healthy|/-/ready|/metrics|/graph|/status|/api/v2/status)");
    const SourceValue* flag = server.flag("web.route-prefix");
    if (flag == nullptr)
        flag = server.flag("web.external-url");
    const std::string prefix = flag == nullptr ? "" : origin.replaceAll(flag->value, "");
    path = origin.replaceAll(path.substr(0, path.find('#')), "");
    return path.empty() || (path.starts_with(prefix) && page.matches(path.substr(prefix.size())));
}

} // namespace

std::vector<Gap> findStrayProbes(const yaml::Node& container, const std::string& file, const DeployedServer& server)
{
    std::vector<Gap> out;
    for (const char* name : {"startupProbe", "livenessProbe", "readinessProbe"}) {
        const auto* probe = memberOf(&container, name);
        const auto* request = memberOf(probe, memberOf(probe, "httpGet") != nullptr ? "httpGet" : "tcpSocket");
        if (request != nullptr &&
            (!isWebPort(container, memberText(request, "port"), server) ||
                !isServedPath(memberText(request, "path"), server)))
            out.push_back({.reason = Gap::Reason::Skipped,
                .location = locationOf(*request, file),
                .text = formatText(I18n::tr("The %1 asks a port or a path at which the server is not known to answer. "
                                            "HA Lab runs no probes."),
                    {name}),
                .impact = AlertingImpact::Delivery});
    }
    return out;
}

std::optional<StartupDeadline> startLimitOf(const yaml::Node& container, const std::string& file)
{
    // If the startup probe passes during the replay, the liveness probe sets the deadline. The liveness probe cannot
    // run before the startup probe's initial delay has elapsed.
    const auto *startup = memberOf(&container, "startupProbe"), *liveness = memberOf(&container, "livenessProbe");
    const bool startupChecksReadiness = needsReadiness(startup);
    const auto* probe = startupChecksReadiness ? startup : liveness;
    const auto timing = timingOf(probe), startupTiming = timingOf(startup);
    const bool isUnclear = !startupChecksReadiness && startup != nullptr && memberOf(startup, "tcpSocket") == nullptr &&
        !memberText(memberOf(startup, "httpGet"), "path").ends_with("/-/healthy");
    if (!needsReadiness(probe) || !timing || !startupTiming || isUnclear)
        return std::nullopt;
    const auto firstRun = startupChecksReadiness || startup == nullptr
        ? timing->firstRun()
        : timing->firstRunAfterStartup(startupTiming->firstRun());
    return StartupDeadline{.time = timing->lastFailure(firstRun),
        .probe = startupChecksReadiness ? "startupProbe" : "livenessProbe",
        .location = locationOf(*probe, file)};
}

/// Computes the deadline of the startup probe as pkg/prometheus/promcfg.go of prometheus-operator does. A
/// maximumStartupDurationSeconds of 0 counts as unset, because the Helm chart omits that value.
std::optional<StartupDeadline> operatorStartLimit(const yaml::Node* spec, const SourceLocation& resourceLocation)
{
    constexpr int periodMax = 60, secondsMax = 86'400 * 30;
    k8s::ProbeTiming defaults{.period = std::chrono::seconds{15}, .failureThreshold = 60};
    SourceLocation location = resourceLocation;
    if (const auto* maxDuration = memberOf(spec, "maximumStartupDurationSeconds");
        maxDuration != nullptr && numberOf(maxDuration) != 0) {
        if (!numberOf(maxDuration))
            return std::nullopt;
        const int startupSeconds = std::clamp(*numberOf(maxDuration), periodMax, secondsMax);
        defaults.failureThreshold = (startupSeconds + periodMax - 1) / periodMax;
        defaults.period =
            std::chrono::seconds{(startupSeconds + defaults.failureThreshold - 1) / defaults.failureThreshold};
        location = locationOf(*maxDuration, resourceLocation.file);
    }
    const yaml::Node* patch = nullptr;
    for (const auto& container : itemsOf(memberOf(spec, "containers")))
        if (memberText(&container, "name") == "prometheus")
            patch = memberOf(&container, "startupProbe");
    const bool overridesHandler = memberAt(patch, "httpGet.path") != nullptr || memberOf(patch, "exec") != nullptr;
    const auto timing = timingOf(patch, defaults);
    if (!timing || (overridesHandler && !needsReadiness(patch)))
        return std::nullopt;
    return StartupDeadline{.time = timing->lastFailure(timing->firstRun()),
        .probe = "startupProbe",
        .location = patch != nullptr ? locationOf(*patch, resourceLocation.file) : location};
}

} // namespace halab::deploy::kubernetes
