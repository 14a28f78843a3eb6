// Decides which command-line flags of a deployment are carried over to its export.

#include "base/append_unique.h"
#include "base/text.h"
#include "deploy/upstream_releases.h"
#include "export/plan.h"
#include "export/targets/writers.h"
#include "prometheus/flags/release_flags.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <span>

namespace halab::exports {

namespace {

/// How to export the flags with a given name or prefix. The first matching rule applies. Other flags are kept if the
/// release has them.
struct FlagRule {
    enum class Action {
        SetByTarget, ///< The flag is not copied, because each export format (such as Compose) sets its own value.
        /// The flag sets a gossip cluster timing. It is dropped when a lab is exported, because the defaults suit real
        /// networks.
        DropIfLab,
        Keep,
        NotInDebian, ///< Only the container images support the flag, so Debian exports omit it.
        Obsolete, ///< Current releases do not need the flag and reject it.
        AgentOnly, ///< The flag is for Prometheus' agent mode. It is dropped, because the export runs full servers.
        HaLabOnly, ///< The flag is dropped from the export, because only HA Lab's emulated servers support it.
    };
    std::string_view name;
    Action action = Action::Keep;
    bool isPrefix = false;
    bool isSetByKubernetesTargets = false;
};

constexpr auto prometheusFlagRules = std::to_array<FlagRule>({
    {"config.file", FlagRule::Action::SetByTarget}, {"storage.tsdb.path", FlagRule::Action::SetByTarget},
    {"web.listen-address", FlagRule::Action::SetByTarget}, {"web.external-url", FlagRule::Action::SetByTarget},
    {"web.console.templates", FlagRule::Action::SetByTarget}, {"web.console.libraries", FlagRule::Action::SetByTarget},
    {"web.config.file", FlagRule::Action::SetByTarget}, {"web.local-assets", FlagRule::Action::Obsolete},
    {"agent", FlagRule::Action::AgentOnly}, {"storage.agent.", FlagRule::Action::AgentOnly, true},
    {"storage.tsdb.no-lockfile", FlagRule::Action::NotInDebian}, // Debian's builds have use-lockfile
});

constexpr auto alertmanagerFlagRules = std::to_array<FlagRule>({
    {"config.file", FlagRule::Action::SetByTarget},
    {"storage.path", FlagRule::Action::SetByTarget},
    {"web.listen-address", FlagRule::Action::SetByTarget},
    {"web.external-url", FlagRule::Action::SetByTarget},
    {"cluster.listen-address", FlagRule::Action::SetByTarget},
    {"cluster.advertise-address", FlagRule::Action::SetByTarget},
    {"cluster.peer", FlagRule::Action::SetByTarget},
    {"cluster.peer-name", FlagRule::Action::SetByTarget},
    {"cluster.label", FlagRule::Action::Keep, false, true},
    {"cluster.reconnect-timeout", FlagRule::Action::DropIfLab, false, true},
    {"cluster.allow-insecure-public-advertise-address-discovery", FlagRule::Action::SetByTarget},
    {"mesh.", FlagRule::Action::SetByTarget, true},
    {"web.systemd-socket", FlagRule::Action::SetByTarget},
    {"cluster.forget-left-nodes", FlagRule::Action::HaLabOnly},
    {"cluster.thorough-gossip", FlagRule::Action::HaLabOnly},
    {"cluster.tls-config", FlagRule::Action::SetByTarget},
    {"web.config.file", FlagRule::Action::SetByTarget},
    {"web.ui-path", FlagRule::Action::Obsolete},
    {"cluster.", FlagRule::Action::DropIfLab, true},
});

FlagRule findFlagRule(deploy::ServerKind kind, std::string_view flag)
{
    const auto baseName = flag.starts_with("no-") ? flag.substr(3) : flag;
    const auto matches = [baseName](const FlagRule& candidate) {
        return candidate.isPrefix ? baseName.starts_with(candidate.name) : baseName == candidate.name;
    };
    using Rules = std::span<const FlagRule>;
    const Rules rules = kind == deploy::ServerKind::Prometheus ? Rules(prometheusFlagRules) : alertmanagerFlagRules;
    const auto found = std::ranges::find_if(rules, matches);
    return found == rules.end() ? FlagRule{baseName} : *found;
}

/// Values of --enable-feature that the export drops without a warning. Each is empty, specific to HA Lab, set by the
/// export target itself, or always enabled.
constexpr std::array<std::string_view, 7> ignoredFeatures{
    "", "agent", "expand-external-labels", "pass-over-unsupported", "promql-3", "utf8-mode", "utf8-names"};

/// Returns true for a flag that the operator sets for its own needs.
bool isOperatorDetail(const ServerGroup& group, const deploy::DeployedServer& server, const deploy::ServerFlag& flag)
{
    if (!server.isOperatorManaged)
        return false;
    if (flag.name == "web.route-prefix")
        return flag.value.value == "/" && externalUrlPath(group).empty();
    return flag.value.origin() == deploy::ValueOrigin::Default &&
        (flag.name == "web.enable-lifecycle" || flag.name.starts_with("cluster."));
}

/// Returns why the flag `name`, which `rule` matches, is left out of the export, or an empty string. A flag that HA Lab
/// does not know has worked on the user's server, so the images are assumed to have it.
std::string flagOmissionReason(const FlagRule& rule, const std::string& name, const ExportRelease& release)
{
    using Action = FlagRule::Action;
    const auto flag = findReleaseFlag(release.kind, name);
    const bool isDebian = release.isDebianBuild();
    if (rule.action == Action::SetByTarget || name == "storage.tsdb.retention") // exported under its new name
        return {};
    if (rule.action == Action::HaLabOnly || (flag && flag->isLabOnly()))
        return "only nodes of HA Lab have this flag.";
    if (rule.action == Action::AgentOnly)
        return "the export runs complete servers. They do everything that an agent does.";
    if (rule.action == Action::Obsolete ||
        (flag && flag->until != ReleaseFlag::never && (isDebian || flag->until <= release.number())))
        return "current releases no longer have this flag, and do not need it.";
    if (isDebian &&
        (rule.action == Action::NotInDebian || !flag || !flag->existsIn(debianReleaseOf(release.kind, true).number())))
        return "the programs of Debian 12 and 13 do not know this flag.";
    if (flag && flag->since > release.number() && release.mayLackSettings())
        return release.name() + " does not know this flag." +
            (isDebian ? " To keep it, export with `--debian-release=13`." : "");
    return {};
}

/// Converts an --enable-feature value to arguments for the exported release. A feature that has become a flag is
/// replaced by that flag. Ignored and unsupported features are dropped. The rest stay in one --enable-feature argument.
std::vector<std::string> convertFeatureFlags(std::string_view value, const ExportRelease& release,
    const std::function<void(const std::string& sentence)>& reportOmission)
{
    const auto& traits = release.kind == deploy::ServerKind::Alertmanager
        ? prometheus::newestRelease()
        : prometheus::closestRelease(
              (release.isDebianBuild() ? debianReleaseOf(release.kind, true) : release).number());
    std::vector<std::string> out, kept;
    for (const std::string& feature : splitAt(value, ',')) {
        const auto support = prometheus::featureSupport(feature, traits);
        const auto* known = prometheus::releaseFeature(feature);
        const auto replacement =
            known != nullptr ? findReleaseFlag(release.kind, known->replacement) : std::optional<ReleaseFlag>();
        const bool isUnknown =
            support == prometheus::FeatureSupport::Unknown && (known != nullptr || release.isDebianBuild());
        const bool keepsRelease = release.source == ExportRelease::Source::Input;
        if (std::ranges::contains(ignoredFeatures, feature) ||
            (!keepsRelease && support == prometheus::FeatureSupport::AlwaysOn))
            continue;
        if (!keepsRelease && replacement && replacement->existsIn(release.number()))
            out.push_back("--" + std::string(known->replacement));
        else if (keepsRelease || !isUnknown)
            kept.push_back(feature);
        else if (release.mayLackSettings())
            reportOmission("`--enable-feature=" + feature + "`: " + release.name() + " does not know this feature.");
    }
    if (!kept.empty())
        out.push_back("--enable-feature=" + joined(kept, ","));
    return out;
}

} // namespace

std::string ServerGroup::flagValue(std::string_view flag, std::string_view fallback) const
{
    const std::string prefix = "--" + std::string(flag) + "=";
    const auto found =
        std::ranges::find_if(arguments, [&](const std::string& candidate) { return candidate.starts_with(prefix); });
    return found == arguments.end() ? std::string(fallback) : found->substr(prefix.size());
}

void planArguments(
    ServerGroup& group, const PlatformTraits& platform, bool isLab, std::vector<std::string>& omissionNotes)
{
    std::set<std::string> reported; // report each omission only once
    bool hasTimings = false;
    const auto reportOmission = [&](const std::string& sentence) {
        if (reported.insert(sentence).second)
            omissionNotes.push_back(sentence);
    };
    const auto isOnAllMembers = [&](const deploy::ServerFlag& flag) {
        return std::ranges::all_of(group.members, [&](const PlannedServer& member) {
            const auto isSameFlag = [&](const deploy::ServerFlag& candidate) {
                return candidate.name == flag.name && candidate.value.value == flag.value.value;
            };
            return member.server == nullptr || std::ranges::any_of(member.server->flags, isSameFlag);
        });
    };
    const auto add = [&](const std::string& argument) { appendUnique(group.arguments, argument); };
    for (const PlannedServer& member : group.members) {
        if (member.server == nullptr)
            continue;
        for (const deploy::ServerFlag& flag : member.server->flags) {
            const bool isSuperseded = // both flags existed until 3.0
                flag.name == "storage.tsdb.retention" && member.server->flag("storage.tsdb.retention.time") != nullptr;
            if (flag.name == "like" || isSuperseded || isOperatorDetail(group, *member.server, flag))
                continue; // --like means nothing to a real program
            const FlagRule rule = findFlagRule(group.kind, flag.name);
            const std::string text = flag.argument();
            if (rule.action == FlagRule::Action::DropIfLab && isLab)
                hasTimings = true;
            else if (const std::string reason = flagOmissionReason(rule, flag.name, group.release); !reason.empty())
                reportOmission("`" + text + "`: " + reason);
            else if (rule.action == FlagRule::Action::SetByTarget ||
                (rule.isSetByKubernetesTargets && platform.isKubernetes) ||
                std::ranges::contains(group.arguments, text))
                continue;
            else if (!flag.value.known)
                reportOmission("`" + text + "`: your files do not give its value. Add the flag by hand.");
            else if (!isOnAllMembers(flag))
                reportOmission("`" + text + "`: only " + member.name +
                    " has this flag, but all servers of a kind use the same flags.");
            else if (platform.isForDebian && text.find_first_of(" \"'\\$`") != std::string::npos)
                reportOmission("`" + text + "`: systemd would not pass this value on unchanged. Add the flag by hand.");
            else if (flag.name == "storage.tsdb.retention")
                add("--storage.tsdb.retention.time=" + flag.value.value);
            else if (flag.name != "enable-feature")
                add(text);
            else
                for (const std::string& argument : convertFeatureFlags(flag.value.value, group.release, reportOmission))
                    add(argument);
        }
    }
    // The operator fills in the replica label itself, and the Debian target always writes this flag.
    if (group.kind == deploy::ServerKind::Prometheus && group.release.number() < prometheus::v3_0 &&
        !platform.hasOperator && !platform.isForDebian)
        add("--enable-feature=expand-external-labels");
    if (hasTimings)
        omissionNotes.emplace_back(
            "The lab's short cluster timings (`--cluster.*-interval` and `--cluster.*-timeout`): the "
            "defaults suit real networks.");
}

} // namespace halab::exports
