#include "export/releases.h"

#include "alertmanager/config/config.h"
#include "alertmanager/options.h"
#include "base/i18n.h"
#include "base/regex.h"
#include "base/release_flag.h"
#include "base/text.h"
#include "deploy/sources/programs.h"
#include "deploy/upstream_releases.h"
#include "export/plan.h"
#include "lint/files/unchecked_settings.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/flags/release_flags.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <charconv>

namespace halab::exports {

namespace {

using ReleaseSource = ExportRelease::Source;

/// Prometheus expands ${REPLICA} since 2.27, and Alertmanager reads a secret URL from a file since 0.26.
deploy::Version oldestVersionForPair(deploy::ServerKind kind)
{
    return kind == deploy::ServerKind::Prometheus ? deploy::Version{.major = 2, .minor = 27}
                                                  : deploy::Version{.minor = 26};
}

ExportRelease recommendedReleaseOf(deploy::ServerKind kind)
{
    return {.kind = kind, .version = deploy::recommendedRelease(kind).version};
}

/// Returns the patch release behind a node's --like, which names only "2.53".
std::optional<deploy::Version> emulatedPatchVersionOf(const deploy::DeployedServer& node)
{
    const int number = ExportRelease{.version = node.version.value_or(deploy::Version{})}.number();
    if (node.version && number >= recommendedReleaseOf(node.kind).number())
        return deploy::lastPatchOf(node.kind, *node.version).value_or(*node.version);
    const std::string version(node.kind == deploy::ServerKind::Prometheus
            ? prometheus::closestRelease(number).version
            : alertmanager::closestRelease(number).version);
    return deploy::versionOfImage("image:" + version.substr(0, version.find('+')));
}

/// Returns the release that an image tag, an operator resource or a design names, or std::nullopt.
std::optional<deploy::Version> pinnedVersionOf(const deploy::DeployedServer& server)
{
    if (server.flag("like") != nullptr)
        return emulatedPatchVersionOf(server);
    const bool isPinned = (!server.image.empty() || server.isOperatorManaged) && !lint::isReleaseAssumed(server);
    return isPinned ? server.version : std::nullopt;
}

std::optional<deploy::Version> newestPinnedVersionOf(const deploy::Deployment& deployment, deploy::ServerKind kind)
{
    std::optional<deploy::Version> out;
    for (const deploy::DeployedServer* server : deployment.serversOfKind(kind))
        out = std::max(out, pinnedVersionOf(*server));
    return out;
}

/// Parses an error such as "line 7: field runtime not found in type config.plain".
std::optional<UnknownKeyError> parseUnknownKeyError(std::string_view message)
{
    constexpr std::string_view prefix = ": field ", suffix = " not found in type", lineWord = "line ";
    const auto field = message.find(prefix);
    const auto end = message.find(suffix, field);
    const auto number = message.rfind(lineWord, field);
    if (field == std::string_view::npos || end == std::string_view::npos || number == std::string_view::npos)
        return std::nullopt;
    UnknownKeyError out{.key = std::string(message.substr(field + prefix.size(), end - field - prefix.size()))};
    std::from_chars(message.data() + number + lineWord.size(), message.data() + field, out.line);
    return out;
}

/// Returns a flag or key of `server` that the newest release has and `release` lacks, or an empty string.
std::string findNewerSetting(const deploy::DeployedServer& server, const ExportRelease& release)
{
    for (const deploy::ServerFlag& flag : server.flags)
        if (const auto known = deploy::findReleaseFlag(server.kind, flag.name); known && !known->isLabOnly() &&
            known->since > release.number() && known->note != ReleaseFlag::Note::Approximate)
            return "--" + flag.name;
    const deploy::ServerFile* main = mainConfigFile(server);
    const auto key = main != nullptr ? loadInRelease(main->document.text, release, false).unknownKey : std::nullopt;
    if (!key)
        return {};
    const ExportRelease newest = recommendedReleaseOf(server.kind);
    const auto other = loadInRelease(main->document.text, newest, false).unknownKey;
    return other && other->line == key->line ? "" : key->key;
}

/// Returns why the input's `release` cannot run the exported servers, or an empty string if it can.
std::string explainUnsuitableRelease(const ServerGroup& group, const ExportRelease& release, bool hasOperator)
{
    constexpr deploy::Version oldestOperatedPrometheus{.major = 2, .minor = 45};
    if (release.version < oldestVersionForPair(group.kind))
        return group.kind == deploy::ServerKind::Prometheus ? "it cannot take its replica label from a variable"
                                                            : "it cannot read a secret URL from a file";
    if (deploy::isPublished(group.kind, release.version) == deploy::Tristate::No)
        return "there is no release " + release.imageTag();
    if (hasOperator && group.kind == deploy::ServerKind::Prometheus && release.version < oldestOperatedPrometheus)
        return "prometheus-operator needs 2.45 or later";
    for (const PlannedServer& member : group.members)
        if (const auto setting = member.server != nullptr ? findNewerSetting(*member.server, release) : "";
            !setting.empty())
            return "it does not know `" + setting + "`";
    return {};
}

} // namespace

int ExportRelease::number() const { return std::min(version.major, 99) * 100 + std::min(version.minor, 99); }

std::string ExportRelease::imageTag() const { return deploy::formatImageTag(version); }

std::string ExportRelease::name() const
{
    if (isDebianBuild())
        return source == Source::Debian13 ? "Debian 13" : "Debian 12";
    return lint::kindName(kind, 1) + " " + releaseText(number());
}

bool ExportRelease::isOutdated() const
{
    return !isDebianBuild() && source != Source::User && number() < recommendedReleaseOf(kind).number();
}

std::string ExportRelease::explainChoice() const
{
    const std::string subject = lint::kindName(kind, 1) + " " + imageTag() + " is ";
    if (source == Source::Default)
        return subject + std::string(deploy::recommendedRelease(kind).reason) +
            ". The newest that HA Lab knows of is " + deploy::formatImageTag(deploy::newestPublishedVersion(kind)) +
            ".";
    const std::string origin = source == Source::Input ? "the release in your input."
        : source == Source::Design                     ? "the release that the servers of the design have."
        : source == Source::User                       ? "the release that you asked for."
                                                       : "the release of the export that this one replaces.";
    if (!isOutdated())
        return subject + origin;
    return subject + origin + " HA Lab recommends the newer " + recommendedReleaseOf(kind).name() +
        ". To get it, export again with `--" + programName(kind) + "-release=recommended`.";
}

ExportRelease debianReleaseOf(deploy::ServerKind kind, bool isDebian13)
{
    return {.kind = kind,
        .version = (isDebian13 ? deploy::bundles::debian13 : deploy::bundles::debian12).releaseOf(kind),
        .source = isDebian13 ? ReleaseSource::Debian13 : ReleaseSource::Debian12And13};
}

Result<deploy::Version> parseExportVersion(deploy::ServerKind kind, const std::string& text)
{
    static const Regex numbers = *Regex::compileAnchored(R"(v?\d{1,2}\.\d{1,2}(\.\d{1,3})?)");
    const ExportRelease oldest{.kind = kind, .version = oldestVersionForPair(kind)};
    const ExportRelease recommended = recommendedReleaseOf(kind);
    if (text == "recommended")
        return recommended.version;
    const auto version = numbers.matches(text) ? deploy::versionOfImage("image:" + text) : std::nullopt;
    if (!version || version->major > deploy::newestPublishedVersion(kind).major)
        return fail(ErrorKind::InvalidInput,
            "enter a release such as " + recommended.imageTag().substr(1) + ", or recommended");
    if (*version < oldest.version)
        return fail(ErrorKind::InvalidInput, "the pair needs " + oldest.name() + " or later");
    const auto lastPatch = deploy::lastPatchOf(kind, *version);
    if (deploy::isPublished(kind, *version) == deploy::Tristate::No)
        return fail(ErrorKind::InvalidInput,
            "there is no release " + text + ", try " +
                deploy::formatImageTag(lastPatch.value_or(recommended.version)).substr(1));
    return std::ranges::count(text, '.') == 1 ? lastPatch.value_or(*version) : *version;
}

ReleaseChoice releasesOf(const deploy::Deployment& deployment)
{
    return {.prometheus = newestPinnedVersionOf(deployment, deploy::ServerKind::Prometheus),
        .alertmanager = newestPinnedVersionOf(deployment, deploy::ServerKind::Alertmanager),
        .needsDebian13 = std::ranges::any_of(deployment.servers, [](const deploy::DeployedServer& server) {
            const auto variable = server.environment.find(debianReleaseVariable);
            return variable != server.environment.end() && variable->second.value == "13";
        })};
}

ExportRelease chooseRelease(ExportPlan& plan, deploy::ServerKind kind)
{
    const ExportOptions& options = *plan.options;
    if (plan.platform.isForDebian)
        return debianReleaseOf(kind,
            options.releases.needsDebian13 ||
                (!options.needsDebian12 &&
                    (plan.inputReleases.needsDebian13 || options.existingReleases.needsDebian13)));
    if (const auto& version = options.releases.of(kind))
        return {.kind = kind, .version = *version, .source = ReleaseSource::User};
    ExportRelease out = recommendedReleaseOf(kind);
    if (const auto& version = plan.inputReleases.of(kind); version && !plan.isLab) {
        const bool isDesign = std::ranges::any_of(plan.groupOf(kind).members, [](const PlannedServer& member) {
            return member.server != nullptr && member.server->flag("like") != nullptr;
        });
        const ExportRelease input{
            .kind = kind, .version = *version, .source = isDesign ? ReleaseSource::Design : ReleaseSource::Input};
        const std::string reason = explainUnsuitableRelease(plan.groupOf(kind), input, plan.platform.hasOperator);
        if (reason.empty())
            out = input;
        else
            plan.omissionNotes.push_back(input.name() + ": " + reason + ". The export uses " + out.imageTag() + ".");
    }
    if (const auto& version = options.existingReleases.of(kind); version && *version > out.version) {
        out = {.kind = kind, .version = *version, .source = ReleaseSource::ExistingExport};
        if (!plan.groupOf(kind).empty())
            plan.changeNotes.push_back(lint::kindName(kind, 1) + " stays at " + out.imageTag() +
                ", as in the export that this one replaces. To go back, use `--" + programName(kind) + "-release`.");
    }
    return out;
}

std::vector<std::string> listReleaseCaveats(const ExportPlan& plan, const deploy::Deployment& exported)
{
    std::vector<std::string> out;
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (const ExportRelease& release = group->release;
            release.source == ReleaseSource::Design && release.isOutdated())
            out.push_back(formatText(I18n::tr("The design has %1. HA Lab recommends the newer %2."),
                {release.name(), recommendedReleaseOf(group->kind).name()}));
    for (const ServerGroup* group : {&plan.prometheus, &plan.alertmanager})
        if (!group->empty() && deploy::isPublished(group->kind, group->release.version) != deploy::Tristate::Yes)
            out.push_back(formatText(I18n::tr("HA Lab does not know %1. Make sure that this image exists."),
                {lint::kindName(group->kind, 1) + " " + group->release.imageTag()}));
    if (auto sentence = lint::summarizeUncheckedSettings(lint::findUncheckedSettings(exported)); !sentence.empty())
        out.push_back(std::move(sentence));
    return out;
}

bool runsPrometheus3(const deploy::DeployedServer& server)
{
    return server.version ? server.version->major >= 3 : !server.image.empty() || server.isOperatorManaged;
}

LoadResult loadInRelease(const std::string& text, const ExportRelease& release, bool isRules)
{
    const auto toLoadResult = [](const auto& loaded) {
        return loaded ? LoadResult{} : LoadResult{loaded.error().message, parseUnknownKeyError(loaded.error().message)};
    };
    // The emulated releases are few, but each key records the exact release that added it.
    if (release.kind == deploy::ServerKind::Alertmanager) {
        alertmanager::Traits traits = alertmanager::closestRelease(release.number());
        traits.minor = std::clamp(release.number(), alertmanager::defaultRelease().minor, traits.minor);
        return toLoadResult(alertmanager::loadConfig(text, "alertmanager.yml", traits));
    }
    prometheus::Traits traits = prometheus::closestRelease(release.number());
    traits.number = std::max(release.number(), prometheus::defaultRelease().number);
    promql::Semantics semantics = *traits.semantics;
    semantics.hasExperimentalFunctions = true;
    return isRules ? toLoadResult(prometheus::readRuleFile(text, "rules", traits, semantics))
                   : toLoadResult(prometheus::readConfig(text, "prometheus.yml", traits));
}

} // namespace halab::exports
