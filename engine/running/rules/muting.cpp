// The live rule that detects silences and inhibitions that mute all alerts that the rules can produce, or all urgent
// ones.

#include "alertmanager/config/matcher_utf8.h"
#include "base/ascii.h"
#include "base/rfc3339.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "deploy/yaml_values.h"
#include "model/heartbeat.h"
#include "running/rules/live_rule.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>

namespace halab::running {

using deploy::lint::Report;
using deploy::lint::Rule;
using deploy::lint::Severity;

namespace muting_detail {

using model::Labels, model::Matcher;
using Matchers = std::vector<Matcher>;

constexpr Duration maintenance = std::chrono::hours{24}; ///< A silence that lasts longer was probably forgotten.
/// Placeholder for a label that is present, but whose value the rule does not determine.
constexpr char anyValue[] = "{{?}}";

/// Returns the labels that every alert of the rule has when it reaches Alertmanager, or std::nullopt if relabelling
/// drops it.
std::optional<Labels> labelsOf(const deploy::Server& server, const deploy::AlertRule& alert)
{
    auto all = deploy::lint::externalLabelsOf(server).value_or(std::map<std::string, std::string>());
    for (const auto& [name, value] : alert.labels)
        all[name] = value.find("{{") == std::string::npos ? value : anyValue;
    all.try_emplace("instance", anyValue);
    all.try_emplace("job", anyValue);
    all["alertname"] = alert.name.value;
    auto out = Labels::from({all.begin(), all.end()});
    return prometheus::relabel(out, server.prometheus->alertRelabelling) ? std::optional(out) : std::nullopt;
}

/// The label sets of the alerts that the cluster's rules can produce, except for heartbeats.
struct Expected {
    std::vector<Labels> alerts;
    bool isWhole = true; ///< If false, there may be other rules.
};

Expected expectedOf(const Cluster& cluster)
{
    Expected out;
    for (const Member& member : cluster.prometheus) {
        const auto& setup = member.server->prometheus;
        out.isWhole = out.isWhole && setup && setup->areRulesKnown;
        for (std::size_t i = 0; setup && i < setup->alerts.size(); ++i)
            if (auto labels = labelsOf(*member.server, setup->alerts[i]);
                labels && !model::isHeartbeatName(labels->get("alertname")))
                out.alerts.push_back(std::move(*labels));
    }
    if (out.alerts.empty() || !out.isWhole) {
        out.isWhole = false;
        out.alerts.push_back(
            {{"alertname", anyValue}, {"instance", anyValue}, {"job", anyValue}, {"severity", "critical"}});
    }
    return out;
}

/// Returns whether `matcher` matches for all label values that the rule leaves open. A matcher for a specific alert
/// name never counts, because it targets that alert even if there is no other.
bool surelyMatches(const Matcher& matcher, const Labels& alert)
{
    const auto value = alert.get(matcher.name());
    const bool takesAll = (matcher.type() == Matcher::Type::Regex && matcher.matches(anyValue)) ||
        (matcher.type() == Matcher::Type::NotEqual && matcher.value().empty());
    if (value.empty()) // its series may have the label
        return takesAll && matcher.matchesEmpty();
    if (value == anyValue)
        return takesAll;
    return matcher.matches(value) && (matcher.name() != "alertname" || matcher.matches(anyValue));
}

bool surelyMatch(const Matchers& matchers, const Labels& alert)
{
    return std::ranges::all_of(matchers, [&](const Matcher& one) { return surelyMatches(one, alert); });
}

/// Returns a phrase such as "the alerts of all rules" if all alerts or all urgent alerts are muted. Otherwise returns
/// an empty string.
std::string mutedOf(const Expected& expected, const std::function<bool(const Labels&)>& isMuted)
{
    if (expected.isWhole && std::ranges::all_of(expected.alerts, isMuted))
        return Words::tr("the alerts of all rules");
    for (const Labels& alert : expected.alerts) {
        const std::string severity(alert.get("severity"));
        if (lowerAscii(severity) != "critical" && lowerAscii(severity) != "page")
            continue;
        const auto isGone = [&](const Labels& one) { return one.get("severity") != severity || isMuted(one); };
        return std::ranges::all_of(expected.alerts, isGone)
            ? filled(Words::tr("all alerts with severity=\"%1\""), {severity})
            : std::string();
    }
    return {};
}

/// Reports the active silences that mute all alerts or all urgent ones. `handled` prevents duplicate findings.
void lookAtSilences(const Member& member, const Expected& expected, std::set<std::string>& told, Report& report)
{
    for (const auto& [id, silence] : *member.facts.alertmanager->silences) {
        if (silence.state != "active" || silence.parsed.empty() || !told.insert(id).second)
            continue;
        const auto muted = mutedOf(expected, std::bind_front(surelyMatch, std::cref(silence.parsed)));
        if (muted.empty())
            continue;
        auto& finding = report.add(member.page("/#/silences/" + id),
            filled(Words::tr("The silence %1, created by %2, mutes %3 until %4."),
                {silence.matchers, silence.createdBy, muted,
                    formatRfc3339Nano(Time(std::chrono::floor<std::chrono::seconds>(silence.endsAt)))}));
        if (silence.endsAt - nowOf(member) <= maintenance)
            finding.severity = Severity::Warning;
    }
}

/// Returns the matchers of one side of an inhibit rule, "source" or "target". Returns std::nullopt if any is invalid.
std::optional<Matchers> matchersOf(const yaml::Node& rule, const std::string& side)
{
    using deploy::memberOf;
    Matchers out;
    for (const auto& [key, type] :
        {std::pair("_match", Matcher::Type::Equal), std::pair("_match_re", Matcher::Type::Regex)})
        for (const auto& [name, value] : deploy::textsOf(memberOf(&rule, side + key))) {
            auto matcher = Matcher::make(type, name, value);
            if (!matcher)
                return std::nullopt;
            out.push_back(std::move(*matcher));
        }
    for (const auto& one : deploy::itemsOf(memberOf(&rule, side + "_matchers"))) {
        const auto parsed = alertmanager::parseMatchers(one.scalar, alertmanager::MatcherMode::Fallback);
        if (!parsed)
            return std::nullopt;
        out.insert(out.end(), parsed->begin(), parsed->end());
    }
    return out;
}

struct Inhibition {
    Matchers source, target;
    std::vector<std::string> equal;

    /// Returns whether the source alert `firing` inhibits `alert`, whatever its unknown label values are.
    bool surelyMutes(const Labels& firing, const Labels& alert) const
    {
        const auto agrees = [&](const std::string& name) {
            return alert.has(name) && alert.get(name) == firing.get(name);
        };
        // Alerts that match both sides do not inhibit each other.
        const bool areBothSides = model::matchesAll(source, alert) && model::matchesAll(target, firing);
        return !areBothSides && surelyMatch(target, alert) && std::ranges::all_of(equal, agrees);
    }
};

std::vector<Inhibition> inhibitionsOf(const Member& member)
{
    std::vector<Inhibition> out;
    const auto root = yaml::load(member.facts.alertmanager->configuration, "alertmanager.yml", yaml::Dialect::GoV2);
    for (const auto& rule : deploy::itemsOf(root ? root->find("inhibit_rules") : nullptr)) {
        const auto source = matchersOf(rule, "source"), target = matchersOf(rule, "target");
        if (!source || !target)
            continue;
        out.push_back({.source = *source, .target = *target, .equal = {}});
        for (const auto& name : deploy::itemsOf(rule.find("equal")))
            out.back().equal.push_back(name.scalar);
    }
    return out;
}

/// Reports the alerts that inhibit all alerts or all urgent ones. `handled` prevents duplicate findings.
void lookAtInhibitions(const Member& member, const Expected& expected, std::set<std::string>& told, Report& report)
{
    for (const Inhibition& rule : inhibitionsOf(member))
        for (const auto& [fingerprint, alert] : *member.facts.alertmanager->alerts) {
            const Labels& firing = alert.labels;
            if (!model::matchesAll(rule.source, firing))
                continue;
            const auto muted = mutedOf(expected, [&](const Labels& one) { return rule.surelyMutes(firing, one); });
            const std::string name(firing.get("alertname"));
            if (muted.empty() || !told.insert(name).second)
                continue;
            report
                .add(member.page("/#/alerts"),
                    filled(Words::tr("The alert %1 fires, and inhibits %2 on %3."), {name, muted, member.name()}))
                .severity = model::isHeartbeatName(name) ? Severity::Error : Severity::Warning;
        }
}

} // namespace muting_detail

void lookForEverythingMuted(const Cluster& cluster, Report& report)
{
    using namespace muting_detail;
    const Expected expected = expectedOf(cluster);
    std::set<std::string> told; // All members have the same silences and alerts, so each is reported once.
    for (const Member& member : cluster.alertmanagers) {
        if (member.facts.alertmanager->silences)
            lookAtSilences(member, expected, told, report);
        if (member.facts.alertmanager->alerts)
            lookAtInhibitions(member, expected, told, report);
    }
}

const Rule everythingMuted{
    .id = "everything-muted",
    .severity = Severity::Error,
    .found =
        "A silence or an inhibition mutes the alerts of all rules, or all with the severity critical or page. It is "
        "a warning if the silence ends within 24 hours, or if the inhibiting alert is no heartbeat.",
    .happens = "Nobody is notified of a failure, although all servers are well.",
    .fix =
        Words::marked("Expire the silence, or narrow it to the instances that you work on. For an inhibition, narrow "
                      "its matchers or add labels to equal."),
    .evidence = "https://prometheus.io/docs/alerting/latest/alertmanager/",
};

} // namespace halab::running
