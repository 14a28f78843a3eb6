#include "lint/releases.h"

#include "alertmanager/config/schema.h"
#include "alertmanager/external_url.h"
#include "alertmanager/options.h"
#include "base/flags.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/placeholders.h"
#include "deploy/sources/programs.h"
#include "deploy/upstream_releases.h"
#include "lint/files/typos.h"
#include "lint/server_facts.h"
#include "prometheus/flags/options.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/traits.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::lint {

namespace {

/// stands for the image tag "latest", which is newer than every known release
constexpr deploy::Version latestTagVersion{.major = 999};

/// The help, version and shell completion flags. Both Prometheus and Alertmanager have them.
constexpr std::array<std::string_view, 7> helpFlags{
    "completion-bash", "completion-script-bash", "completion-script-zsh", "help", "help-long", "help-man", "version"};

/// Looks up which releases of Prometheus or Alertmanager have the flag `name`. Returns std::nullopt if no upstream
/// build has the flag.
std::optional<ReleaseFlag> findUpstreamFlag(deploy::ServerKind kind, std::string_view name)
{
    if (std::ranges::contains(helpFlags, name))
        return ReleaseFlag{.name = name};
    const auto flag = deploy::findReleaseFlag(kind, name);
    return flag && !flag->isLabOnly() && flag->note != ReleaseFlag::Note::DebianOnly ? flag : std::nullopt;
}

/// Converts a release number as used in ReleaseFlag: 305 is 3.5.
constexpr deploy::Version versionFromReleaseNumber(int number)
{
    return {.major = number / 100, .minor = number % 100};
}

std::string formatMajorMinor(const deploy::Version& version)
{
    return std::to_string(version.major) + "." + std::to_string(version.minor);
}

/// Parses `flag` with the flag parser of HA Lab's node.
Status parseAsNodeFlag(
    const deploy::DeployedServer& server, const deploy::Version& version, const deploy::ServerFlag& flag)
{
    if (!flag.value.known || flag.value.value.empty())
        return {};
    Flags flags("", "");
    alertmanager::Options alertmanagerOptions(alertmanager::newestRelease());
    prometheus::Options prometheusOptions(prometheus::newestRelease());
    std::vector<std::string> arguments{"--" + flag.name + "=" + flag.value.value};
    if (server.kind == deploy::ServerKind::Prometheus) {
        prometheus::bindFlags(flags, prometheusOptions);
    } else {
        alertmanager::bindFlags(flags, alertmanagerOptions);
        arguments.push_back(
            "--like=" + alertmanager::likeFlagValue(version.major > 0 ? 99 : std::min(version.minor, 99)));
        if (isGossipOff(server) && flag.name != "cluster.listen-address")
            arguments.emplace_back("--cluster.listen-address=");
    }
    Status status = flags.parse(arguments);
    if (status && server.kind == deploy::ServerKind::Alertmanager)
        status = alertmanager::checkRelease(alertmanagerOptions);
    return status;
}

/// Returns the error if the value of `flag` is an invalid duration, or else an empty string. Other errors are ignored,
/// because the real server may accept values that HA Lab rejects.
std::string durationFlagError(
    const deploy::DeployedServer& server, const deploy::Version& version, const deploy::ServerFlag& flag)
{
    const Status status = parseAsNodeFlag(server, version, flag);
    const auto errorContains = [&](std::string_view text) { return status.error().message.contains(text); };
    return !status && (errorContains(" duration ") || errorContains("must be positive")) ? status.error().message + "."
                                                                                         : std::string();
}

/// Returns why `version` rejects `flag` according to release notes, or an empty string.
std::string announcedRejectionReason(
    deploy::ServerKind kind, const deploy::Version& version, const deploy::ServerFlag& flag)
{
    using enum deploy::AnnouncedChange;
    if (const auto since = findAnnouncement(kind, NewFlag, flag.name); since && version < *since)
        return formatText(I18n::tr("It was added in %1."), {formatImageTag(*since).substr(1)});
    for (const std::string& feature : splitAt(flag.name == "enable-feature" ? flag.value.value : "", ','))
        if (const auto until = findAnnouncement(kind, RemovedFeature, feature); until && version >= *until)
            return formatText(I18n::tr("The feature %1 was removed in %2."), {feature, formatMajorMinor(*until)});
    return {};
}

bool isKnownFeature(deploy::ServerKind kind, const std::string& name)
{
    return kind == deploy::ServerKind::Prometheus
        ? prometheus::featureSupport(name, prometheus::closestRelease(ReleaseFlag::never)) !=
            prometheus::FeatureSupport::Unknown
        : alertmanager::featuresOf({name}, alertmanager::newestRelease()).has_value();
}

/// Keys that no Prometheus release accepts at the top level of prometheus.yml.
constexpr std::array<std::string_view, 9> misplacedInPrometheus{"cluster", "external_labels", "groups", "inhibit_rules",
    "job_name", "receivers", "route", "scrape_interval", "static_configs"};
constexpr std::array<std::string_view, 8> misplacedInAlertmanager{
    "alerting", "cluster", "groups", "mesh", "peers", "routes", "rule_files", "scrape_configs"};

} // namespace

bool isReleaseAssumed(const deploy::DeployedServer& server)
{
    return std::ranges::any_of(server.gaps, [](const deploy::Gap& gap) {
        return gap.aspect == deploy::ServerAspect::Release && gap.reason == deploy::Gap::Reason::Assumed;
    });
}

std::optional<deploy::Version> releaseOf(const deploy::DeployedServer& server)
{
    if (server.isOperatorManaged)
        return isReleaseAssumed(server) ? std::nullopt : server.version;
    if (server.image.empty() || !deploy::hasDirectEntrypoint(server.image))
        return std::nullopt;
    const std::string_view name = std::string_view(server.image).substr(server.image.rfind('/') + 1);
    const bool isLatest = !name.contains('@') && (!name.contains(':') || name.ends_with(":latest"));
    return isLatest ? std::optional(latestTagVersion) : server.version;
}

std::optional<deploy::Version> findNewerRelease(const deploy::DeployedServer& server)
{
    const bool isNewer = server.version && server.kind != deploy::ServerKind::Other &&
        knowledgeOf(server.kind, *server.version) != deploy::ReleaseKnowledge::Complete;
    return isNewer ? server.version : std::nullopt;
}

bool runsUnknownRelease(const deploy::DeployedServer& server)
{
    const auto version = findNewerRelease(server);
    return version && knowledgeOf(server.kind, *version) == deploy::ReleaseKnowledge::None;
}

bool isFlagUnchecked(const deploy::DeployedServer& server, const deploy::ServerFlag& flag)
{
    const auto version = releaseOf(server);
    if (!version || !server.receivesFlagsDirectly ||
        knowledgeOf(server.kind, *version) == deploy::ReleaseKnowledge::Complete ||
        !flagRejectionReason(server, flag).empty())
        return false;
    if (flag.name == "enable-feature")
        return !std::ranges::all_of(
            splitAt(flag.value.value, ','), [&](const std::string& name) { return isKnownFeature(server.kind, name); });
    return !findUpstreamFlag(server.kind, flag.name) || !parseAsNodeFlag(server, *version, flag);
}

std::string releaseName(const deploy::DeployedServer& server)
{
    return std::string(server.kind == deploy::ServerKind::Prometheus ? "Prometheus" : "Alertmanager") +
        (server.version && !isReleaseAssumed(server) ? " " + formatMajorMinor(*server.version) : "");
}

std::string flagRejectionReason(const deploy::DeployedServer& server, const deploy::ServerFlag& flag)
{
    const auto version = releaseOf(server);
    // Each release that we emulate validates the URL, so an unknown release does too.
    if (server.kind == deploy::ServerKind::Alertmanager && flag.name == "web.external-url" &&
        server.receivesFlagsDirectly && flag.value.known && !deploy::hasPlaceholder(flag.value.value) &&
        (!server.version || *server.version >= deploy::Version{.minor = 25}) && !flag.value.value.starts_with("http"))
        if (const auto url = alertmanager::externalUrl(flag.value.value, "localhost", ":9093"); !url)
            return url.error().message + ".";
    if (!version || !server.receivesFlagsDirectly || server.kind == deploy::ServerKind::Other ||
        isLegacyRelease(server))
        return {};
    const bool isPrometheus = server.kind == deploy::ServerKind::Prometheus;
    if (flag.hasOneDash)
        return I18n::tr("Flags begin with two dashes.");
    if (auto reason = announcedRejectionReason(server.kind, *version, flag); !reason.empty())
        return reason;
    const auto known = findUpstreamFlag(server.kind, flag.name);
    if (runsUnknownRelease(server) && (!known || known->until == ReleaseFlag::never))
        return {};
    if (!known) {
        const deploy::ServerKind other =
            isPrometheus ? deploy::ServerKind::Alertmanager : deploy::ServerKind::Prometheus;
        if (findUpstreamFlag(other, flag.name))
            return formatText(I18n::tr("This is a flag of %1."), {isPrometheus ? "Alertmanager" : "Prometheus"});
        return knowledgeOf(server.kind, *version) == deploy::ReleaseKnowledge::Complete
            ? I18n::tr("There is no such flag.")
            : std::string();
    }
    const auto since = versionFromReleaseNumber(known->since), until = versionFromReleaseNumber(known->until);
    if (*version < since && known->note != ReleaseFlag::Note::Approximate)
        return formatText(I18n::tr("It was added in %1."), {formatMajorMinor(since)});
    if (*version < until || known->until == ReleaseFlag::never)
        return durationFlagError(server, *version, flag);
    const std::string removedMessage = formatText(I18n::tr("It was removed in %1."), {formatMajorMinor(until)});
    return known->replacement.empty()
        ? removedMessage
        : removedMessage + " " + formatText(I18n::tr("Use %1."), {"--" + std::string(known->replacement)});
}

bool isLegacyRelease(const deploy::DeployedServer& server)
{
    const auto version = releaseOf(server);
    return version &&
        *version <
        (server.kind == deploy::ServerKind::Prometheus ? deploy::Version{.major = 2} : deploy::Version{.minor = 15});
}

bool mayBeSupportedByBuild(const deploy::DeployedServer& server, std::string_view key)
{
    if (server.kind == deploy::ServerKind::Prometheus) // distribution builds omit these
        return key == "azuread" || key == "google_iam" || key == "sigv4";
    const auto version = releaseOf(server);
    return key.starts_with("hipchat_") && (!version || *version < deploy::Version{.minor = 21});
}

bool isInvalidInFutureReleases(deploy::ServerKind kind, std::string_view key, bool isTopLevel)
{
    const auto isAmong = [&](const auto& keys) { return std::ranges::contains(keys, key); };
    const bool isMisplaced =
        kind == deploy::ServerKind::Prometheus ? isAmong(misplacedInPrometheus) : isAmong(misplacedInAlertmanager);
    return (isTopLevel && isMisplaced) || isMistypedKey(key) || key == "scrape_classic_histograms" ||
        key == "hipchat_configs";
}

std::vector<UnsupportedKey> findUnsupportedIntegrations(
    const deploy::DeployedServer& server, const deploy::SourceDocument& configuration)
{
    std::vector<UnsupportedKey> out;
    const auto version = releaseOf(server);
    if (server.kind != deploy::ServerKind::Alertmanager || !version || version->major != 0)
        return out;
    for (const auto& receiver : yaml::itemsOf(yaml::memberOf(configuration.root.get(), "receivers")))
        for (const auto& member : receiver.members)
            for (const auto& kind : alertmanager::integrationKinds())
                if (member.key.text() == kind.key && kind.since > version->minor)
                    out.push_back({.key = deploy::scalarOf(&member.key, configuration.location.file),
                        .addedInRelease = releaseText(kind.since)});
    return out;
}

} // namespace halab::lint
