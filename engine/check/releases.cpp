#include "check/releases.h"

#include "alertmanager/config/schema.h"
#include "alertmanager/options.h"
#include "base/flags.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "deploy/sources/programs.h"
#include "deploy/yaml_values.h"
#include "prometheus/flags/options.h"
#include "prometheus/flags/release_flags.h"
#include "prometheus/traits.h"

#include <algorithm>
#include <array>

namespace halab::deploy::lint {

namespace releases {

constexpr Version newest{.major = 999}; ///< stands for the image tag "latest", which is newer than every known release

/// Flags that both Prometheus and Alertmanager have.
constexpr std::array<std::string_view, 7> flagsForHelp{
    "completion-bash", "completion-script-bash", "completion-script-zsh", "help", "help-long", "help-man", "version"};

/// Returns the flag, or std::nullopt if no upstream build of any release has it.
std::optional<ReleaseFlag> findFlag(Kind kind, std::string_view name)
{
    if (std::ranges::find(flagsForHelp, name) != flagsForHelp.end())
        return ReleaseFlag{.name = name};
    const auto flag = kind == Kind::Prometheus ? prometheus::releaseFlag(name) : alertmanager::releaseFlag(name);
    return flag && !flag->isOurs() && flag->note != ReleaseFlag::Note::Debian ? flag : std::nullopt;
}

/// Converts a release number as used in ReleaseFlag: 305 is 3.5.
constexpr Version versionOf(int number) { return {.major = number / 100, .minor = number % 100}; }

std::string textOf(const Version& version)
{
    return std::to_string(version.major) + "." + std::to_string(version.minor);
}

/// Returns the newest release whose flags and keys we know completely.
Version lastKnown(Kind kind)
{
    auto out =
        versionOf(kind == Kind::Prometheus ? prometheus::newestRelease().number : alertmanager::newestRelease().minor);
    out.patch = 999;
    return out;
}

/// Returns our flag parser's error for an invalid duration, or an empty string. Other errors are ignored, because
/// upstream may accept values that we do not.
std::string wrongDuration(const Server& server, const Version& version, const Flag& flag)
{
    if (!flag.value.known || flag.value.value.empty())
        return {};
    Flags flags("", "");
    alertmanager::Options ofAlertmanager(alertmanager::newestRelease());
    prometheus::Options ofPrometheus(prometheus::newestRelease());
    std::vector<std::string> arguments{"--" + flag.name + "=" + flag.value.value};
    if (server.kind == Kind::Prometheus) {
        prometheus::bindFlags(flags, ofPrometheus);
    } else {
        alertmanager::bindFlags(flags, ofAlertmanager);
        arguments.push_back("--like=" + alertmanager::likeOf(version.major > 0 ? 99 : std::min(version.minor, 99)));
        if (isGossipOff(server) && flag.name != "cluster.listen-address")
            arguments.emplace_back("--cluster.listen-address=");
    }
    Status status = flags.parse(arguments);
    if (status && server.kind == Kind::Alertmanager)
        status = alertmanager::checkRelease(ofAlertmanager);
    const auto says = [&](std::string_view words) { return status.error().message.find(words) != std::string::npos; };
    return !status && (says(" duration ") || says("must be positive")) ? status.error().message + "." : std::string();
}

/// Keys that are invalid at the top level of the file in any release.
constexpr std::array<std::string_view, 9> misplacedInPrometheus{"cluster", "external_labels", "groups", "inhibit_rules",
    "job_name", "receivers", "route", "scrape_interval", "static_configs"};
constexpr std::array<std::string_view, 8> misplacedInAlertmanager{
    "alerting", "cluster", "groups", "mesh", "peers", "routes", "rule_files", "scrape_configs"};

} // namespace releases

bool isReleaseAssumed(const Server& server)
{
    return std::ranges::any_of(
        server.gaps, [](const Gap& gap) { return gap.aspect == Aspect::Release && gap.why == Gap::Why::Assumed; });
}

std::optional<Version> releaseOf(const Server& server)
{
    if (server.isOperated)
        return isReleaseAssumed(server) ? std::nullopt : server.version;
    if (server.image.empty() || !startsPlainly(server.image))
        return std::nullopt;
    const std::string_view name = std::string_view(server.image).substr(server.image.rfind('/') + 1);
    const bool isLatest = name.find('@') == std::string_view::npos &&
        (name.find(':') == std::string_view::npos || name.ends_with(":latest"));
    return isLatest ? std::optional(releases::newest) : server.version;
}

std::string releaseName(const Server& server)
{
    return std::string(server.kind == Kind::Prometheus ? "Prometheus" : "Alertmanager") +
        (server.version && !isReleaseAssumed(server) ? " " + releases::textOf(*server.version) : "");
}

std::string refusalOf(const Server& server, const Flag& flag)
{
    const auto version = releaseOf(server);
    if (!version || !server.getsFlags || server.kind == Kind::Other || isAncient(server))
        return {};
    const bool isPrometheus = server.kind == Kind::Prometheus;
    if (flag.hasOneDash)
        return Words::tr("Flags begin with two dashes.");
    const std::string name = flag.name.starts_with("no-") ? flag.name.substr(3) : flag.name;
    const auto known = releases::findFlag(server.kind, name);
    if (!known) {
        const Kind other = isPrometheus ? Kind::Alertmanager : Kind::Prometheus;
        if (releases::findFlag(other, name))
            return filled(Words::tr("This is a flag of %1."), {isPrometheus ? "Alertmanager" : "Prometheus"});
        return *version <= releases::lastKnown(server.kind) ? Words::tr("There is no such flag.") : std::string();
    }
    const auto since = releases::versionOf(known->since), until = releases::versionOf(known->until);
    if (*version < since && known->note != ReleaseFlag::Note::About)
        return filled(Words::tr("It was added in %1."), {releases::textOf(since)});
    if (*version < until || known->until == ReleaseFlag::never)
        return releases::wrongDuration(server, *version, flag);
    const std::string gone = filled(Words::tr("It was removed in %1."), {releases::textOf(until)});
    return known->instead.empty() ? gone
                                  : gone + " " + filled(Words::tr("Use %1."), {"--" + std::string(known->instead)});
}

bool isAncient(const Server& server)
{
    const auto version = releaseOf(server);
    return version && *version < (server.kind == Kind::Prometheus ? Version{.major = 2} : Version{.minor = 15});
}

bool mayBeKnownKey(const Server& server, std::string_view key)
{
    if (server.kind == Kind::Prometheus) // distribution builds omit these
        return key == "azuread" || key == "google_iam" || key == "sigv4";
    const auto version = releaseOf(server);
    return key.starts_with("hipchat_") && (!version || *version < Version{.minor = 21});
}

bool isNeverKey(Kind kind, std::string_view key, bool isAtTop)
{
    const auto isAmong = [&](const auto& keys) { return std::ranges::find(keys, key) != keys.end(); };
    const bool isMisplaced = kind == Kind::Prometheus ? isAmong(releases::misplacedInPrometheus)
                                                      : isAmong(releases::misplacedInAlertmanager);
    return (isAtTop && isMisplaced) || key == "scrape_classic_histograms" || key == "hipchat_configs";
}

std::vector<LaterKey> laterReceivers(const Server& server, const Document& configuration)
{
    std::vector<LaterKey> out;
    const auto version = releaseOf(server);
    if (server.kind != Kind::Alertmanager || !version || version->major != 0)
        return out;
    for (const auto& receiver : itemsOf(memberOf(configuration.root.get(), "receivers")))
        for (const auto& member : receiver.members)
            for (const auto& kind : alertmanager::integrationKinds())
                if (member.key.text() == kind.key && kind.since > version->minor)
                    out.push_back(
                        {.key = textOf(&member.key, configuration.place.file), .since = releaseText(kind.since)});
    return out;
}

} // namespace halab::deploy::lint
