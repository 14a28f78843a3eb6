#include "analysis/cluster/invented.h"

#include "analysis/cluster/cluster_nodes.h"
#include "analysis/cluster/server_node.h"
#include "base/text.h"
#include "base/words.h"
#include "check/expressions.h"
#include "cluster/nodes/stage.h"
#include "host/vocabulary.h"
#include "promql/engine.h"

#include <algorithm>
#include <array>
#include <map>

namespace halab::deploy {

namespace invented_detail {

constexpr std::size_t seriesMax = 200; ///< Maximum number of series added to a stand-in.
constexpr std::size_t silencesOfAlertMax = 5; ///< An alert with more spurious series gets a single silence on its name.
constexpr Duration silenceSpan = std::chrono::hours{24 * 30};

/// Calls `visit` with each alerting rule and each of its selectors whose absence can make it fire.
template <class Use> void eachMissed(const Deployment& deployment, const Use& use)
{
    std::set<std::string> seen; // Replicas have the same rules.
    for (const Server& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        for (const AlertRule& alert : server.prometheus->alerts) {
            const std::string& text = alert.expression.value;
            const auto parsed = seen.insert(alert.name.value + text).second ? promql::parseOfAnyRelease(text) : nullptr;
            if (!parsed)
                continue;
            const auto has = [&](std::string_view word) { return text.find(word) != std::string::npos; };
            const bool mayMissAny = has("absent_over_time") || has("unless") || has("vector(");
            for (const auto* selector : mayMissAny ? lint::allSelectors(*parsed) : lint::missedSeries(*parsed))
                use(alert, *selector);
        }
    }
}

/// Returns true if a target could expose `metric`. Excludes series that Prometheus generates, recorded series, and the
/// servers' own metrics.
bool isOfTarget(const std::string& metric)
{
    constexpr auto own =
        std::to_array<std::string_view>({"scrape_", "ALERTS", "prometheus_", "alertmanager_", "process_start_time"});
    const auto isPlain = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
    };
    return !metric.empty() && metric != "up" && std::ranges::all_of(metric, isPlain) &&
        std::ranges::none_of(own, [&](std::string_view begin) { return metric.starts_with(begin); });
}

/// Formats a series with the labels that `selector` requires. Omits job and instance, which Prometheus adds.
std::string seriesFor(const promql::VectorSelector& selector)
{
    std::map<std::string, std::string> labels;
    for (const model::Matcher& one : selector.matchers)
        if (one.type() == model::Matcher::Type::Equal && isOfTarget(one.name()) && !one.name().starts_with("__") &&
            one.name() != "job" && one.name() != "instance")
            labels[one.name()] = one.toString();
    const auto text = joined(labels, ",", [](const auto& one) { return one.second; });
    return selector.name + (text.empty() ? "" : "{" + text + "}");
}

/// The formatted label sets of alerts, keyed by alert name.
using Series = std::map<std::string, std::set<std::string>>;

/// The alerts that became active during dryRunCluster().
struct Fired {
    Series lasting; ///< Pending or firing at the end.
    Series passing; ///< Fired before the first scrape, and then resolved.
};

Fired rehearse(const ClusterNodes& cluster)
{
    Fired out;
    lab::Stage stage(cluster.nodes);
    std::map<std::string, Series> active; // Keyed by node name.
    const auto of = [&](const Event& event) -> auto& { return active[event.node][event.fieldText("alertname")]; };
    for (const char* begins : {kind::alertPending, kind::alertFiring})
        stage.listen(begins, [&](const Event& event) { of(event).insert(event.fieldText("labels")); });
    stage.listen(kind::alertDropped, [&](const Event& event) { of(event).erase(event.fieldText("labels")); });
    stage.listen(kind::alertResolved, [&](const Event& event) {
        of(event).erase(event.fieldText("labels"));
        out.passing[event.fieldText("alertname")].insert(event.fieldText("labels"));
    });
    if (stage.start()) // A failure to start is reported when the cluster is opened.
        stage.pass(cluster.settling);
    for (const auto& [node, alerts] : active)
        for (const auto& [name, series] : alerts)
            if (!series.empty())
                out.lasting[name].insert(series.begin(), series.end());
    return out;
}

/// Adds silences for the spurious alerts in `fired`, on every Alertmanager because gossip may be broken. Returns the
/// names of the silenced alerts.
std::set<std::string> addSilences(
    ClusterNodes& cluster, const Series& fired, const IsInvented& isInvented, Duration span)
{
    std::set<std::string> out;
    std::vector<ClusterSilence> silences;
    for (const auto& entry : fired) {
        const std::string& alert = entry.first;
        auto series = entry.second;
        const auto real = std::erase_if(series, [&](const std::string& labels) { return !isInvented(alert, labels); });
        if (const auto name = model::Matcher::make(model::Matcher::Type::Equal, "alertname", alert);
            name && real == 0 && series.size() > silencesOfAlertMax)
            series = {"{" + name->toString() + "}"};
        for (const std::string& labels : series) {
            out.insert(alert);
            for (const lab::NodeSpec& node : cluster.nodes)
                if (node.kind == lab::NodeKind::Alertmanager)
                    silences.push_back({.at = node.name,
                        .matchers = labels,
                        .lasts = span,
                        .comment = Words::tr("Fires here for lack of the real metrics.")});
        }
    }
    cluster.silences.insert(cluster.silences.begin(), silences.begin(), silences.end());
    return out;
}

} // namespace invented_detail

std::set<std::string> alertsOfAbsence(const Deployment& deployment)
{
    std::set<std::string> out;
    invented_detail::eachMissed(deployment,
        [&](const AlertRule& alert, const promql::VectorSelector& /*selector*/) { out.insert(alert.name.value); });
    return out;
}

void addMissedSeries(const Deployment& deployment, std::vector<lab::NodeSpec>& nodes, std::vector<std::string>& notes)
{
    using namespace invented_detail;
    std::set<std::string> series, alerts;
    eachMissed(deployment, [&](const AlertRule& alert, const promql::VectorSelector& selector) {
        const bool asksIfAbsent = alert.expression.value.find("absent") != std::string::npos;
        if (asksIfAbsent && isOfTarget(selector.name) && series.size() < seriesMax) {
            series.insert(seriesFor(selector));
            alerts.insert(alert.name.value);
        }
    });
    if (series.empty() || std::ranges::find(nodes, lab::NodeKind::Target, &lab::NodeSpec::kind) == nodes.end())
        return;
    for (lab::NodeSpec& node : nodes)
        if (node.kind == lab::NodeKind::Target)
            setFlag(node, "series", {series.begin(), series.end()});
    notes.push_back(filled(
        Words::tr("Each stand-in for a target has the series whose absence these alerts report, with the value 1: %1."),
        {someOf(alerts)}));
}

void silenceInvented(ClusterNodes& cluster, const IsInvented& isInvented)
{
    using namespace invented_detail;
    const Fired fired = rehearse(cluster);
    const auto lasting = addSilences(cluster, fired.lasting, isInvented, silenceSpan);
    const auto passing = addSilences(cluster, fired.passing, isInvented, cluster.settling);
    if (!lasting.empty())
        cluster.notes.push_back(filled(
            Words::tr("These alerts fire here for lack of the real metrics, so they are silenced: %1. They can still "
                      "delay other alerts of their group."),
            {someOf(lasting)}));
    if (!passing.empty())
        cluster.notes.push_back(
            filled(Words::tr("These alerts may fire here before the first scrape, so they are silenced at first: %1."),
                {someOf(passing)}));
}

} // namespace halab::deploy
