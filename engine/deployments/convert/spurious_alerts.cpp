#include "convert/spurious_alerts.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/headless_cluster.h"
#include "convert/cluster_nodes.h"
#include "convert/server_node.h"
#include "host/vocabulary.h"
#include "lint/expressions.h"
#include "promql/engine.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::convert {

namespace {

/// Maximum number of synthetic series that a simulated scrape target exposes to keep absent() alerts from firing.
constexpr std::size_t mockSeriesMax = 200;
/// Maximum number of silences for the spurious series of one alert. A series is spurious if it fires only because the
/// cluster runs in the lab. If an alert exceeds this limit and all its series are spurious, a single silence on the
/// alert's name is used instead.
constexpr std::size_t silencesPerAlertMax = 5;
constexpr Duration spuriousSilenceDuration = std::chrono::hours{24 * 30};

/// Calls `visit(rule, selector)` for each PromQL selector whose empty result can make an alerting rule fire, as in
/// absent(). If the rule's expression contains `absent_over_time`, `unless` or `vector(`, all of its selectors are
/// visited.
template <class Visitor> void forEachAbsenceSelector(const deploy::Deployment& deployment, const Visitor& visit)
{
    std::set<std::string> seen; // Replicas have the same rules.
    for (const deploy::DeployedServer& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        for (const deploy::AlertRule& alert : server.prometheus->alerts) {
            const std::string& text = alert.expression.value;
            const auto parsed = seen.insert(alert.name.value + text).second ? promql::parseOfAnyRelease(text) : nullptr;
            if (!parsed)
                continue;
            const auto has = [&](std::string_view word) { return text.contains(word); };
            const bool mayMissAny = has("absent_over_time") || has("unless") || has("vector(");
            for (const auto* selector :
                mayMissAny ? promql::allSelectors(*parsed) : lint::findAbsenceSelectors(*parsed))
                visit(alert, *selector);
        }
    }
}

/// Returns true if an ordinary scrape target could expose `metric`. Returns false for synthetic series such as `up`,
/// for the output of recording rules, and for the metrics of Prometheus and Alertmanager themselves.
bool isTargetMetric(const std::string& metric)
{
    constexpr auto builtInPrefixes =
        std::to_array<std::string_view>({"scrape_", "ALERTS", "prometheus_", "alertmanager_", "process_start_time"});
    return !metric.empty() && metric != "up" && std::ranges::all_of(metric, isAsciiWordCharacter) &&
        std::ranges::none_of(builtInPrefixes, [&](std::string_view prefix) { return metric.starts_with(prefix); });
}

/// Formats a series from the metric name and the equality matchers of `selector`. Other matchers are ignored. Omits job
/// and instance, which Prometheus adds.
std::string formatMatchingSeries(const promql::VectorSelector& selector)
{
    std::map<std::string, std::string> labels;
    for (const model::Matcher& matcher : selector.matchers)
        if (matcher.type() == model::Matcher::Type::Equal && isTargetMetric(matcher.name()) &&
            !matcher.name().starts_with("__") && matcher.name() != "job" && matcher.name() != "instance")
            labels[matcher.name()] = matcher.toString();
    const auto text = joined(labels, ",", [](const auto& label) { return label.second; });
    return selector.name + (text.empty() ? "" : "{" + text + "}");
}

/// The formatted label sets of alerts, keyed by alert name.
using LabelSetsByAlert = std::map<std::string, std::set<std::string>>;

/// The alerts that became active during dryRunCluster().
struct DryRunAlerts {
    LabelSetsByAlert persistent; ///< The alerts that were still pending or firing at the end of the dry run.
    /// The alerts that fired and then resolved during the dry run. They typically fired because the first scrape had
    /// not happened yet.
    LabelSetsByAlert transient;
};

DryRunAlerts dryRunCluster(const ClusterNodes& cluster)
{
    DryRunAlerts out;
    lab::HeadlessCluster stage(cluster.nodes);
    std::map<std::string, LabelSetsByAlert> active; // Keyed by node name.
    const auto activeSeries = [&](const Event& event) -> auto& { return active[event.node][field::alertName(event)]; };
    for (const char* activationKind : {kind::alertPending, kind::alertFiring})
        stage.subscribe(activationKind, [&](const Event& event) { activeSeries(event).insert(field::labels(event)); });
    stage.subscribe(kind::alertDropped, [&](const Event& event) { activeSeries(event).erase(field::labels(event)); });
    stage.subscribe(kind::alertResolved, [&](const Event& event) {
        activeSeries(event).erase(field::labels(event));
        out.transient[field::alertName(event)].insert(field::labels(event));
    });
    if (stage.start()) // A failure to start is reported when the cluster is opened.
        stage.advanceTime(cluster.settlingTime);
    for (const auto& [node, alerts] : active)
        for (const auto& [name, series] : alerts)
            if (!series.empty())
                out.persistent[name].insert(series.begin(), series.end());
    return out;
}

/// Silences the alerts in `fired` that `isSpurious` selects, which fire only because the lab lacks some series. Returns
/// the names of the silenced alerts. Each silence is created on every Alertmanager, because gossip may be broken.
std::set<std::string> addSpuriousAlertSilences(
    ClusterNodes& cluster, const LabelSetsByAlert& fired, const SpuriousAlertPredicate& isSpurious, Duration duration)
{
    std::set<std::string> out;
    std::vector<ClusterSilence> silences;
    for (const auto& entry : fired) {
        const std::string& alert = entry.first;
        auto series = entry.second;
        const auto genuineCount =
            std::erase_if(series, [&](const std::string& labels) { return !isSpurious(alert, labels); });
        if (const auto name = model::Matcher::make(model::Matcher::Type::Equal, "alertname", alert);
            name && genuineCount == 0 && series.size() > silencesPerAlertMax)
            series = {"{" + name->toString() + "}"};
        for (const std::string& labels : series) {
            out.insert(alert);
            for (const lab::NodeSpec& node : cluster.nodes)
                if (node.kind == lab::NodeKind::Alertmanager)
                    silences.push_back({.node = node.name,
                        .matchers = labels,
                        .duration = duration,
                        .comment = I18n::tr("Fires here for lack of the real metrics.")});
        }
    }
    cluster.silences.insert(cluster.silences.begin(), silences.begin(), silences.end());
    return out;
}

} // namespace

std::set<std::string> findAbsenceAlerts(const deploy::Deployment& deployment)
{
    std::set<std::string> out;
    forEachAbsenceSelector(deployment, [&](const deploy::AlertRule& alert, const promql::VectorSelector& /*selector*/) {
        out.insert(alert.name.value);
    });
    return out;
}

void addExpectedSeries(const deploy::Deployment& deployment, std::vector<lab::NodeSpec>& nodes, ClusterNotes& notes)
{
    std::set<std::string> series, alerts;
    forEachAbsenceSelector(deployment, [&](const deploy::AlertRule& alert, const promql::VectorSelector& selector) {
        const bool usesAbsent = alert.expression.value.contains("absent");
        if (usesAbsent && isTargetMetric(selector.name) && series.size() < mockSeriesMax) {
            series.insert(formatMatchingSeries(selector));
            alerts.insert(alert.name.value);
        }
    });
    if (series.empty() || !std::ranges::contains(nodes, lab::NodeKind::Target, &lab::NodeSpec::kind))
        return;
    for (lab::NodeSpec& node : nodes)
        if (node.kind == lab::NodeKind::Target)
            setFlag(node, "series", {series.begin(), series.end()});
    notes.emplace_back(formatText(
        I18n::tr("Each mock of a target has the series whose absence these alerts report, with the value 1: %1."),
        {joinAbbreviated(alerts)}));
}

void silenceSpuriousAlerts(ClusterNodes& cluster, const SpuriousAlertPredicate& isSpurious)
{
    const DryRunAlerts fired = dryRunCluster(cluster);
    const auto persistent = addSpuriousAlertSilences(cluster, fired.persistent, isSpurious, spuriousSilenceDuration);
    const auto transient = addSpuriousAlertSilences(cluster, fired.transient, isSpurious, cluster.settlingTime);
    if (!persistent.empty())
        cluster.notes.emplace_back(formatText(
            I18n::tr("These alerts fire here for lack of the real metrics, so they are silenced: %1. They can still "
                     "delay other alerts of their group."),
            {joinAbbreviated(persistent)}));
    if (!transient.empty())
        cluster.notes.emplace_back(formatText(
            I18n::tr("These alerts may fire here before the first scrape, so they are silenced at first: %1."),
            {joinAbbreviated(transient)}));
}

} // namespace halab::convert
