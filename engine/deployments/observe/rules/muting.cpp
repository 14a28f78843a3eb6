// The live rule that detects overly broad silences and inhibitions. These mute every alert that the alerting rules can
// produce, or every urgent alert.

#include "alertmanager/config/matcher_utf8.h"
#include "base/ascii.h"
#include "base/i18n.h"
#include "base/rfc3339.h"
#include "lint/finding_message.h"
#include "lint/heartbeats.h"
#include "lint/server_facts.h"
#include "observe/rules/live_rule.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>

namespace halab::observe {

namespace {

using model::Labels, model::Matcher;
using Matchers = std::vector<Matcher>;

/// A silence with more than this time remaining was probably forgotten.
constexpr Duration maintenanceWindowMax = std::chrono::hours{24};
/// Placeholder for a label that is present, but whose value the rule does not determine.
constexpr char unknownLabelValue[] = "{{?}}";

/// Predicts the labels that the rule's alerts have when they reach Alertmanager. A value that the rule does not
/// determine is set to unknownLabelValue. `instance` and `job` are assumed to be present. Returns std::nullopt if
/// relabelling drops the alerts.
std::optional<Labels> predictAlertLabels(const deploy::DeployedServer& server, const deploy::AlertRule& alert)
{
    auto labels = lint::externalLabelsOf(server).value_or(std::map<std::string, std::string>());
    for (const auto& [name, value] : alert.labels)
        labels[name] = !value.contains("{{") ? value : unknownLabelValue;
    labels.try_emplace("instance", unknownLabelValue);
    labels.try_emplace("job", unknownLabelValue);
    labels["alertname"] = alert.name.value;
    auto out = Labels::from({labels.begin(), labels.end()});
    return prometheus::relabel(out, server.prometheus->alertRelabelling) ? std::optional(out) : std::nullopt;
}

/// The label sets of the alerts that the cluster's rules can produce, except for heartbeats.
struct PossibleAlerts {
    std::vector<Labels> alerts;
    /// True if `alerts` covers all alerting rules of the cluster. False if no alert could be predicted, or if the rules
    /// of any Prometheus could not be read.
    bool isComplete = true;
};

/// Returns true if the first alerting rule called `name` is a heartbeat.
bool isHeartbeatAlert(const LiveCluster& cluster, const std::string& name)
{
    for (const LiveServer& member : cluster.prometheus)
        if (const auto& setup = member.server->prometheus)
            for (const deploy::AlertRule& rule : setup->alerts)
                if (rule.name.value == name)
                    return lint::isHeartbeatOf(*setup, cluster.view.expressionOf(rule));
    return false;
}

PossibleAlerts predictAlerts(const LiveCluster& cluster)
{
    PossibleAlerts out;
    for (const LiveServer& member : cluster.prometheus) {
        const auto& setup = member.server->prometheus;
        out.isComplete = out.isComplete && setup && setup->areRulesKnown;
        for (std::size_t i = 0; setup && i < setup->alerts.size(); ++i)
            if (auto labels = predictAlertLabels(*member.server, setup->alerts[i]);
                labels && !lint::isHeartbeatOf(*setup, cluster.view.expressionOf(setup->alerts[i])))
                out.alerts.push_back(std::move(*labels));
    }
    if (out.alerts.empty() || !out.isComplete) {
        out.isComplete = false;
        out.alerts.push_back({{"alertname", unknownLabelValue}, {"instance", unknownLabelValue},
            {"job", unknownLabelValue}, {"severity", "critical"}});
    }
    return out;
}

/// Returns true if `matcher` matches every alert that one alerting rule can produce. `alert` holds the rule's predicted
/// labels. If a label's value is unknown, the matcher must accept any value.
/// Returns false for a matcher that selects a specific alert name. Such a matcher targets one alert on purpose, even if
/// no other alert exists.
bool alwaysMatches(const Matcher& matcher, const Labels& alert)
{
    const auto value = alert.get(matcher.name());
    const bool matchesAnyValue = (matcher.type() == Matcher::Type::Regex && matcher.matches(unknownLabelValue)) ||
        (matcher.type() == Matcher::Type::NotEqual && matcher.value().empty());
    if (value.empty()) // its series may have the label
        return matchesAnyValue && matcher.matchesEmpty();
    if (value == unknownLabelValue)
        return matchesAnyValue;
    return matcher.matches(value) && (matcher.name() != "alertname" || matcher.matches(unknownLabelValue));
}

bool allAlwaysMatch(const Matchers& matchers, const Labels& alert)
{
    return std::ranges::all_of(matchers, [&](const Matcher& matcher) { return alwaysMatches(matcher, alert); });
}

/// Returns "the alerts of all rules" if `isMuted` holds for every possible alert. Returns a phrase that names the
/// severity if all alerts with an urgent severity ("critical" or "page") are muted. Otherwise returns an empty string.
std::string describeMutedAlerts(const PossibleAlerts& possible, const std::function<bool(const Labels&)>& isMuted)
{
    if (possible.isComplete && std::ranges::all_of(possible.alerts, isMuted))
        return I18n::tr("the alerts of all rules");
    for (const Labels& alert : possible.alerts) {
        const std::string severity(alert.get("severity"));
        if (lowerAscii(severity) != "critical" && lowerAscii(severity) != "page")
            continue;
        const auto isMutedOrOtherSeverity = [&](const Labels& labels) {
            return labels.get("severity") != severity || isMuted(labels);
        };
        return std::ranges::all_of(possible.alerts, isMutedOrOtherSeverity)
            ? formatText(I18n::tr("all alerts with severity=\"%1\""), {severity})
            : std::string();
    }
    return {};
}

/// Reports the active silences that mute all alerts or all urgent alerts. `handled` collects the IDs of the silences
/// already checked, to prevent duplicate findings.
void checkBroadSilences(
    const LiveServer& member, const PossibleAlerts& possible, std::set<std::string>& handled, RuleReporter& report)
{
    for (const auto& [id, silence] : *member.facts.alertmanager->silences) {
        if (silence.state != "active" || silence.parsedMatchers.empty() || !handled.insert(id).second)
            continue;
        const auto muted =
            describeMutedAlerts(possible, std::bind_front(allAlwaysMatch, std::cref(silence.parsedMatchers)));
        if (muted.empty())
            continue;
        auto& finding = report.add(member.pageLocation("/#/silences/" + id),
            formatText(I18n::tr("The silence %1, created by %2, mutes %3 until %4."),
                {silence.matchers, silence.createdBy, muted,
                    formatRfc3339Nano(Time(std::chrono::floor<std::chrono::seconds>(silence.endsAt)))}));
        if (silence.endsAt - serverTimeAtPoll(member) <= maintenanceWindowMax)
            finding.severity = Severity::Warning;
    }
}

/// Returns the matchers of one side of an inhibit rule, "source" or "target". Returns std::nullopt if any is invalid.
std::optional<Matchers> parseInhibitMatchers(const yaml::Node& rule, const std::string& side)
{
    using yaml::memberOf;
    Matchers out;
    for (const auto& [key, type] :
        {std::pair("_match", Matcher::Type::Equal), std::pair("_match_re", Matcher::Type::Regex)})
        for (const auto& [name, value] : yaml::stringMapOf(memberOf(&rule, side + key))) {
            auto matcher = Matcher::make(type, name, value);
            if (!matcher)
                return std::nullopt;
            out.push_back(std::move(*matcher));
        }
    for (const auto& item : yaml::itemsOf(memberOf(&rule, side + "_matchers"))) {
        const auto parsed = alertmanager::parseMatchers(item.scalar, alertmanager::MatcherMode::Fallback);
        if (!parsed)
            return std::nullopt;
        out.append_range(*parsed);
    }
    return out;
}

struct ParsedInhibitRule {
    Matchers source, target;
    std::vector<std::string> equal;

    /// Returns true if the source alert `firing` is certain to inhibit `alert` under this rule. Some label values of
    /// `alert` may be unknown. The rule must match regardless of those values.
    bool alwaysInhibits(const Labels& firing, const Labels& alert) const
    {
        const auto hasEqualLabel = [&](const std::string& name) {
            return alert.has(name) && alert.get(name) == firing.get(name);
        };
        // Alerts that match both sides do not inhibit each other.
        const bool matchBothSides = model::matchesAll(source, alert) && model::matchesAll(target, firing);
        return !matchBothSides && allAlwaysMatch(target, alert) && std::ranges::all_of(equal, hasEqualLabel);
    }
};

std::vector<ParsedInhibitRule> parseInhibitRules(const LiveServer& member)
{
    std::vector<ParsedInhibitRule> out;
    const auto root = yaml::load(member.facts.alertmanager->configuration, "alertmanager.yml", yaml::Dialect::GoV2);
    for (const auto& rule : yaml::itemsOf(root ? root->find("inhibit_rules") : nullptr)) {
        const auto source = parseInhibitMatchers(rule, "source"), target = parseInhibitMatchers(rule, "target");
        if (!source || !target)
            continue;
        out.push_back({.source = *source, .target = *target, .equal = {}});
        for (const auto& name : yaml::itemsOf(rule.find("equal")))
            out.back().equal.push_back(name.scalar);
    }
    return out;
}

/// Reports each firing alert on the Alertmanager `member` that inhibits every alert, or every urgent alert. `handled`
/// collects the reported alert names, to prevent duplicate findings.
void checkBroadInhibitions(const LiveCluster& cluster, const LiveServer& member, const PossibleAlerts& possible,
    std::set<std::string>& handled, RuleReporter& report)
{
    for (const ParsedInhibitRule& rule : parseInhibitRules(member))
        for (const auto& [fingerprint, alert] : *member.facts.alertmanager->alerts) {
            const Labels& firing = alert.labels;
            if (!model::matchesAll(rule.source, firing))
                continue;
            const auto muted = describeMutedAlerts(
                possible, [&](const Labels& labels) { return rule.alwaysInhibits(firing, labels); });
            const std::string name(firing.get("alertname"));
            if (muted.empty() || !handled.insert(name).second)
                continue;
            report
                .add(member.pageLocation("/#/alerts"),
                    formatMessage(
                        I18n::tr("The alert %1 fires, and inhibits %2 on %3."), name, muted, asSubject(member.name())))
                .severity = isHeartbeatAlert(cluster, name) ? Severity::Error : Severity::Warning;
        }
}

} // namespace

void checkEverythingMuted(const LiveCluster& cluster, RuleReporter& report)
{
    const PossibleAlerts possible = predictAlerts(cluster);
    std::set<std::string> handled; // All members have the same silences and alerts, so each is reported once.
    for (const LiveServer& member : cluster.alertmanagers) {
        if (member.facts.alertmanager->silences)
            checkBroadSilences(member, possible, handled, report);
        if (member.facts.alertmanager->alerts)
            checkBroadInhibitions(cluster, member, possible, handled, report);
    }
}

const LintRule everythingMuted{
    .id = "everything-muted",
    .severity = Severity::Error,
    .description =
        "A silence or an inhibition mutes the alerts of all rules, or all with the severity critical or page. It is "
        "a warning if the silence ends within 24 hours, or if the inhibiting alert is no heartbeat.",
    .consequence = "Nobody is notified of a failure, although all servers are well.",
    .fix = I18n::trNoop("Expire the silence, or narrow it to the instances that you work on. For an inhibition, narrow "
                        "its matchers or add labels to equal."),
    .evidence = "https://prometheus.io/docs/alerting/latest/alertmanager/",
    .requirements = RuleRequirements({needs::alertmanager(ServerAspect::State, "silences alerts"), needs::ruleFiles}),
};

} // namespace halab::observe
