// Says which of the settings of a pair each release accepts. Source: the changelogs of Prometheus and Alertmanager.

#include "export/configuration/pair_needs.h"
#include "lint/releases.h"

namespace halab::exports {

namespace {

std::optional<deploy::Version> findFirstRelease(deploy::ServerKind kind, PairFeature feature)
{
    using deploy::Version;
    const bool isPrometheus = kind == deploy::ServerKind::Prometheus;
    switch (feature) {
    case PairFeature::ClusterFlags:
        return isPrometheus ? std::nullopt : std::optional(Version{.minor = 15});
    case PairFeature::RouteMatchers:
        return isPrometheus ? std::nullopt : std::optional(Version{.minor = 22});
    case PairFeature::SeveralListenAddresses:
        return isPrometheus ? Version{.major = 2, .minor = 55} : Version{.minor = 25};
    case PairFeature::WebhookUrlFile:
        return isPrometheus ? std::nullopt : std::optional(Version{.minor = 26});
    case PairFeature::LabelVariables:
        return isPrometheus ? std::optional(Version{.major = 2, .minor = 27}) : std::nullopt;
    }
    return std::nullopt;
}

} // namespace

bool hasFeature(deploy::ServerKind kind, const deploy::Version& release, PairFeature feature)
{
    const auto first = findFirstRelease(kind, feature);
    return first && release >= *first;
}

deploy::Tristate hasFeature(const deploy::DeployedServer& server, PairFeature feature)
{
    auto release = lint::releaseOf(server);
    if (!release)
        release = server.version;
    if (!release)
        return deploy::Tristate::Unknown;
    return hasFeature(server.kind, *release, feature) ? deploy::Tristate::Yes : deploy::Tristate::No;
}

} // namespace halab::exports
