// Decides which command-line flags of a deployment are carried over to its export.

#include "alertmanager/options.h"
#include "export/plan.h"
#include "prometheus/flags/release_flags.h"

#include <algorithm>
#include <array>
#include <functional>
#include <set>

namespace halab::deploy {

namespace arguments_detail {

/// How to export the flags with a given name or prefix. The first matching rule applies. Other flags are handled by
/// flagActionByRelease().
struct Rule {
    enum class Then {
        Targets, ///< The export target writes its own value.
        Timing, ///< A cluster timing. Dropped from a lab, because the defaults suit real networks.
        Keep,
        KeepLater, ///< Supported by Debian 13 but not 12, so omitted from Debian exports.
        KeepInImages, ///< Supported only by the container images.
        NamesFile, ///< Dropped, because the file is not exported.
        Ended, ///< Current releases do not need the flag and reject it.
        OfAgent, ///< Dropped, because the export runs full servers.
        Ours, ///< Only HA Lab's own nodes have the flag.
    };
    std::string_view name;
    Then then = Then::Keep;
    bool isPrefix = false;
    bool isOwnInClusters = false;
};

constexpr auto prometheusRules = std::to_array<Rule>({
    {"config.file", Rule::Then::Targets}, {"storage.tsdb.path", Rule::Then::Targets},
    {"web.listen-address", Rule::Then::Targets}, {"web.external-url", Rule::Then::Targets},
    {"web.console.templates", Rule::Then::Targets}, {"web.console.libraries", Rule::Then::Targets},
    {"web.config.file", Rule::Then::NamesFile}, {"web.local-assets", Rule::Then::Ended}, {"agent", Rule::Then::OfAgent},
    {"storage.agent.", Rule::Then::OfAgent, true}, {"storage.tsdb.retention"}, // exported under its new name
    {"storage.tsdb.no-lockfile", Rule::Then::KeepInImages}, // Debian's builds have use-lockfile
});

constexpr auto alertmanagerRules = std::to_array<Rule>({
    {"config.file", Rule::Then::Targets},
    {"storage.path", Rule::Then::Targets},
    {"web.listen-address", Rule::Then::Targets},
    {"web.external-url", Rule::Then::Targets},
    {"cluster.listen-address", Rule::Then::Targets},
    {"cluster.advertise-address", Rule::Then::Targets},
    {"cluster.peer", Rule::Then::Targets},
    {"cluster.peer-name", Rule::Then::Targets},
    {"cluster.label", Rule::Then::KeepLater, false, true},
    {"cluster.reconnect-timeout", Rule::Then::Timing, false, true},
    {"cluster.allow-insecure-public-advertise-address-discovery", Rule::Then::Targets},
    {"mesh.", Rule::Then::Targets, true},
    {"web.systemd-socket", Rule::Then::Targets},
    {"cluster.forget-left-nodes", Rule::Then::Ours},
    {"cluster.thorough-gossip", Rule::Then::Ours},
    {"cluster.tls-config", Rule::Then::NamesFile},
    {"web.config.file", Rule::Then::NamesFile},
    {"web.ui-path", Rule::Then::Ended},
    {"cluster.peers-resolve-timeout", Rule::Then::KeepInImages},
    {"cluster.", Rule::Then::Timing, true},
});

/// Chooses the action from the releases that support the flag. Debian 12 and 13 ship Prometheus 2.42 and 2.53, and
/// Alertmanager 0.25 and 0.28. An unknown flag worked on the user's server, so the current images are assumed to
/// support it.
Rule::Then byRelease(Kind kind, std::string_view name)
{
    const bool isPrometheus = kind == Kind::Prometheus;
    const auto flag = isPrometheus ? prometheus::releaseFlag(name) : alertmanager::releaseFlag(name);
    const int older = isPrometheus ? 242 : 25, newer = isPrometheus ? 253 : 28;
    if (flag && flag->isOurs())
        return Rule::Then::Ours;
    if (flag && flag->until != ReleaseFlag::never)
        return Rule::Then::Ended;
    if (!flag || !flag->isOf(newer))
        return Rule::Then::KeepInImages;
    return flag->isOf(older) ? Rule::Then::Keep : Rule::Then::KeepLater;
}

Rule ruleFor(Kind kind, std::string_view flag)
{
    const auto plain = flag.starts_with("no-") ? flag.substr(3) : flag;
    const auto fits = [plain](
                          const Rule& one) { return one.isPrefix ? plain.starts_with(one.name) : plain == one.name; };
    const auto first = [&](const auto& rules) {
        const auto* found = std::ranges::find_if(rules, fits);
        return found == rules.end() ? Rule{plain, byRelease(kind, plain)} : *found;
    };
    return kind == Kind::Prometheus ? first(prometheusRules) : first(alertmanagerRules);
}

/// Values of --enable-feature that are dropped silently: empty, specific to HA Lab, set by the target, or always on.
constexpr std::array<std::string_view, 7> pointlessFeatures{
    "", "agent", "expand-external-labels", "pass-over-unsupported", "promql-3", "utf8-mode", "utf8-names"};

std::string written(const Flag& flag)
{
    return "--" + flag.name + (flag.value.value.empty() ? "" : "=" + flag.value.value);
}

/// Returns the user-facing reason why the rule omits a flag, or an empty string if there is nothing to report.
std::string whyNot(const Rule& rule, bool isForDebian)
{
    using Then = Rule::Then;
    if (rule.then == Then::Ours)
        return "only nodes of HA Lab have this flag.";
    if (rule.then == Then::NamesFile)
        return "this file is not exported. Add the file and the flag by hand.";
    if (rule.then == Then::Ended)
        return "current releases no longer have this flag, and do not need it.";
    if (rule.then == Then::OfAgent)
        return "the export runs complete servers. They do everything that an agent does.";
    if (isForDebian && rule.then == Then::KeepInImages)
        return "the programs of Debian 12 and 13 do not know this flag.";
    if (isForDebian && rule.then == Then::KeepLater)
        return "Debian 12 does not know this flag. On Debian 13, add it by hand.";
    return {};
}

/// Converts an --enable-feature value to arguments: the flags that have replaced features, plus one argument for the
/// remaining features.
std::vector<std::string> features(
    std::string_view value, bool isForDebian, const std::function<void(const std::string& sentence)>& tell)
{
    const auto& release = isForDebian ? prometheus::releaseFor("2.53") : prometheus::newestRelease();
    std::string kept;
    std::vector<std::string> out;
    for (std::size_t at = 0; at <= value.size();) {
        const auto end = std::min(value.find(',', at), value.size());
        const std::string one(value.substr(at, end - at));
        at = end + 1;
        const auto kind = prometheus::kindOf(one, release);
        const auto* known = prometheus::releaseFeature(one);
        const bool isGone = known != nullptr && kind == prometheus::FeatureKind::Unknown;
        if (std::ranges::find(pointlessFeatures, one) != pointlessFeatures.end() ||
            kind == prometheus::FeatureKind::Usual)
            continue;
        if (known != nullptr && !known->instead.empty() && !(isForDebian && isGone))
            out.push_back("--" + std::string(known->instead));
        else if (isForDebian && kind == prometheus::FeatureKind::Unknown)
            tell("`--enable-feature=" + one + "`: the programs of Debian 12 and 13 do not know this feature.");
        else if (!isGone)
            kept.append(kept.empty() ? "" : ",").append(one);
    }
    if (!kept.empty())
        out.push_back("--enable-feature=" + kept);
    return out;
}

} // namespace arguments_detail

std::string Fleet::argument(std::string_view flag, std::string_view otherwise) const
{
    const std::string begin = "--" + std::string(flag) + "=";
    const auto found = std::ranges::find_if(arguments, [&](const std::string& one) { return one.starts_with(begin); });
    return found == arguments.end() ? std::string(otherwise) : found->substr(begin.size());
}

void planArguments(Fleet& fleet, const Manner& manner, bool isLab, std::vector<std::string>& leftOut)
{
    using arguments_detail::Rule;
    std::set<std::string> told; // report each omission only once
    bool hasTimings = false;
    const auto tell = [&](const std::string& sentence) {
        if (told.insert(sentence).second)
            leftOut.push_back(sentence);
    };
    const auto isEverywhere = [&](const Flag& flag) {
        return std::ranges::all_of(fleet.members, [&](const Member& member) {
            const auto same = [&](const Flag& one) {
                return one.name == flag.name && one.value.value == flag.value.value;
            };
            return member.server == nullptr || std::ranges::any_of(member.server->flags, same);
        });
    };
    const auto add = [&](const std::string& argument) {
        if (std::ranges::find(fleet.arguments, argument) == fleet.arguments.end())
            fleet.arguments.push_back(argument);
    };
    for (const Member& member : fleet.members) {
        if (member.server == nullptr)
            continue;
        for (const Flag& flag : member.server->flags) {
            const bool isOutdone = // both flags existed until 3.0
                flag.name == "storage.tsdb.retention" && member.server->flag("storage.tsdb.retention.time") != nullptr;
            if (flag.name == "like" || isOutdone)
                continue; // --like means nothing to a real program
            const Rule rule = arguments_detail::ruleFor(fleet.kind, flag.name);
            const std::string text = arguments_detail::written(flag);
            if (const std::string why = arguments_detail::whyNot(rule, manner.isForDebian); !why.empty())
                tell("`" + text + "`: " + why);
            else if (rule.then == Rule::Then::Timing && isLab)
                hasTimings = true;
            else if (rule.then == Rule::Then::Targets || (rule.isOwnInClusters && manner.isCluster) ||
                std::ranges::find(fleet.arguments, text) != fleet.arguments.end())
                continue;
            else if (!isEverywhere(flag))
                tell("`" + text + "`: only " + member.name +
                    " has this flag, but all servers of a kind use the same flags.");
            else if (manner.isForDebian && text.find_first_of(" \"'\\$`") != std::string::npos)
                tell("`" + text + "`: systemd would not pass this value on unchanged. Add the flag by hand.");
            else if (flag.name == "storage.tsdb.retention")
                add("--storage.tsdb.retention.time=" + flag.value.value);
            else if (flag.name != "enable-feature")
                add(text);
            else
                for (const std::string& one : arguments_detail::features(flag.value.value, manner.isForDebian, tell))
                    add(one);
        }
    }
    if (hasTimings)
        leftOut.emplace_back("The lab's short cluster timings (`--cluster.*-interval` and `--cluster.*-timeout`): the "
                             "defaults suit real networks.");
}

} // namespace halab::deploy
