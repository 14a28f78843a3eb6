#include "deploy/sources/kubernetes/probes.h"

#include "deploy/sources/kubernetes/manifest.h"
#include "deploy/yaml_values.h"
#include "kubernetes/probe.h"

#include <algorithm>

namespace halab::deploy::kubernetes {

namespace {

/// Returns true if the probe requests /-/ready, which responds with 503 during WAL replay, while /-/healthy responds
/// with 200.
bool needsReadiness(const yaml::Node* probe)
{
    const auto namesIt = [](const yaml::Node& word) { return word.scalar.find("/-/ready") != std::string::npos; };
    const auto* path = memberAt(probe, "httpGet.path");
    return (path != nullptr && namesIt(*path)) ||
        std::ranges::any_of(itemsOf(memberAt(probe, "exec.command")), namesIt);
}

/// Returns std::nullopt if a number is a placeholder or invalid.
std::optional<k8s::ProbeTiming> timingOf(const yaml::Node* probe, const k8s::ProbeTiming& defaults = {})
{
    std::vector<k8s::Mistake> mistakes;
    const auto timing = k8s::readProbeTiming(k8s::Field::ofDeployment(probe, mistakes), defaults);
    return mistakes.empty() ? std::optional(timing) : std::nullopt;
}

} // namespace

std::optional<StartLimit> startLimitOf(const yaml::Node& container, const std::string& file)
{
    // A startup probe that passes during the replay hands over to the liveness probe, at the earliest after its delay.
    const auto *startup = memberOf(&container, "startupProbe"), *liveness = memberOf(&container, "livenessProbe");
    const bool waits = needsReadiness(startup);
    const auto* probe = waits ? startup : liveness;
    const auto timing = timingOf(probe), startupTiming = timingOf(startup);
    const bool isUnclear = !waits && startup != nullptr && memberOf(startup, "tcpSocket") == nullptr &&
        !memberText(memberOf(startup, "httpGet"), "path").ends_with("/-/healthy");
    if (!needsReadiness(probe) || !timing || !startupTiming || isUnclear)
        return std::nullopt;
    const auto firstRun =
        waits || startup == nullptr ? timing->firstRun() : timing->firstRunAfterStartup(startupTiming->firstRun());
    return StartLimit{.time = timing->lastFailure(firstRun),
        .probe = waits ? "startupProbe" : "livenessProbe",
        .place = placeOf(*probe, file)};
}

/// Follows pkg/prometheus/promcfg.go of prometheus-operator. The chart writes maximumStartupDurationSeconds only if it
/// is not 0.
std::optional<StartLimit> operatedStartLimit(const yaml::Node* spec, const Place& resource)
{
    constexpr int periodMax = 60, longest = 86'400 * 30;
    k8s::ProbeTiming defaults{.period = std::chrono::seconds{15}, .failureThreshold = 60};
    Place place = resource;
    if (const auto* given = memberOf(spec, "maximumStartupDurationSeconds"); given != nullptr && numberOf(given) != 0) {
        if (!numberOf(given))
            return std::nullopt;
        const int wanted = std::clamp(*numberOf(given), periodMax, longest);
        defaults.failureThreshold = (wanted + periodMax - 1) / periodMax;
        defaults.period = std::chrono::seconds{(wanted + defaults.failureThreshold - 1) / defaults.failureThreshold};
        place = placeOf(*given, resource.file);
    }
    const yaml::Node* patch = nullptr;
    for (const auto& container : itemsOf(memberOf(spec, "containers")))
        if (memberText(&container, "name") == "prometheus")
            patch = memberOf(&container, "startupProbe");
    const bool asksElsewhere = memberAt(patch, "httpGet.path") != nullptr || memberOf(patch, "exec") != nullptr;
    const auto timing = timingOf(patch, defaults);
    if (!timing || (asksElsewhere && !needsReadiness(patch)))
        return std::nullopt;
    return StartLimit{.time = timing->lastFailure(timing->firstRun()),
        .probe = "startupProbe",
        .place = patch != nullptr ? placeOf(*patch, resource.file) : place};
}

} // namespace halab::deploy::kubernetes
