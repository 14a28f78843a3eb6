#include "export/review/lost_alerts.h"

#include "base/edit/yaml_nodes.h"
#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"
#include "export/review/connection_settings.h"
#include "export/review/delivery_text.h"
#include "export/review/rule_probe.h"
#include "lint/expressions.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>
#include <utility>

namespace halab::exports {

namespace {

/// The README advises a service that warns after this time without a heartbeat.
constexpr Duration heartbeatTimeout = std::chrono::minutes{15};

void keepWorse(AlertVerdict& verdict, AlertFate fate, std::string reason)
{
    if (fate <= verdict.fate)
        return;
    verdict.fate = fate;
    verdict.reason = std::move(reason);
}

/// Returns the worst verdict. It is certain only if all parts are lost, as `a or b` still fires with one of them.
AlertVerdict combineVerdicts(const std::vector<AlertVerdict>& parts)
{
    AlertVerdict out;
    for (const AlertVerdict& part : parts)
        keepWorse(out, part.fate, part.reason);
    const bool isCertain = std::ranges::all_of(parts, [](const auto& part) { return part.fate == AlertFate::Lost; });
    out.fate = isCertain ? out.fate : std::min(out.fate, AlertFate::MaybeLost);
    return out;
}

/// Returns the exported counterpart of each of the input's rules of one name, or nullptr. The export may have migrated
/// or redacted an expression or a label, and may have changed the order of the files.
std::vector<const DeployedRule*> pairRules(
    const std::vector<DeployedRule>& before, const std::vector<DeployedRule>& after)
{
    using Key = std::pair<std::string, std::map<std::string, std::string>>;
    std::vector<const DeployedRule*> out(before.size());
    std::set<const DeployedRule*> paired;
    for (const auto& [usesExpression, usesLabels] :
        {std::pair(true, true), {false, true}, {true, false}, {false, false}}) {
        const auto keyOf = [usesExpression = usesExpression, usesLabels = usesLabels](const RuleText& rule) {
            return Key(usesExpression ? rule.expression : "", usesLabels ? rule.labels : Key::second_type());
        };
        std::multimap<Key, const DeployedRule*> candidates;
        for (const DeployedRule& rule : after)
            if (!paired.contains(&rule) && (!rule.isAdded || usesExpression))
                candidates.emplace(keyOf(rule.text), &rule);
        for (std::size_t i = 0; i < before.size(); ++i)
            if (const auto found = candidates.lower_bound(keyOf(before[i].text));
                out[i] == nullptr && found != candidates.end() && found->first == keyOf(before[i].text))
                paired.insert(out[i] = candidates.extract(found).mapped());
    }
    return out;
}

class AlertJudge {
public:
    AlertJudge(const AlertingSetup& input, const AlertingSetup& exported, const AlertRouting& exportedRouting,
        const ExportPlan& plan, const std::vector<SeriesSource>& sources,
        const std::map<std::string, std::string>& waitingReceivers)
        : m_input(input)
        , m_exported(exported)
        , m_inputRouting(evaluateRouting(input))
        , m_exportedRouting(exportedRouting)
        , m_plan(plan)
        , m_sources(sources)
        , m_waitingReceivers(waitingReceivers)
        , m_droppedSettings(findDroppedConnectionSettings(plan.alertmanager))
        , m_routeExamples(input.exampleLabelsOfRoutes())
    {
    }

    /// `counterpart` is the exported rule, or nullptr.
    AlertVerdict judge(const DeployedRule& rule, const DeployedRule* counterpart)
    {
        AlertVerdict out = judgeSources(rule.text, counterpart != nullptr, listReadJobs(rule));
        out.alert = rule.text.name;
        if (counterpart == nullptr || !counterpart->text.isAlert)
            return out;
        const auto probe = probeRule({m_input, rule}, {m_exported, *counterpart});
        out.isExpressionTried = probe.has_value();
        if (probe && !probe->after) {
            keepWorse(out, AlertFate::Lost,
                formatText(
                    I18n::tr("With samples that make it fire now, it does not fire in the export, which has %1."),
                    {m_plan.prometheus.release.name()}));
            return out;
        }
        const model::Labels before = probe ? probe->before : predictSeriesLabels(rule.text);
        const model::Labels after = probe ? probe->after.value_or(before) : before;
        const AlertDelivery sent = m_input.deliver(rule, before), exported = m_exported.deliver(*counterpart, after);
        out.delivery = describeRuleDelivery(m_inputRouting, rule.title, m_exportedRouting, counterpart->title);
        compareDeliveries(sent, exported, out);
        if (rule.text.name == m_plan.heartbeatAlert) {
            compareHeartbeats(sent, exported, out);
            return out;
        }
        // Real series may have more labels, which select other routes.
        const auto keyOf = [](const AlertingSetup& setup, const AlertDelivery& delivery) {
            return joined(delivery.alerts, " ", [&](const model::Labels& alert) { return setup.routingKeyOf(alert); });
        };
        const auto [other, isNew] = m_otherRouteVerdicts.try_emplace(
            {keyOf(m_input, sent) + "/" + keyOf(m_exported, exported), rule.text.labels});
        if (isNew)
            for (const model::Labels& more : listRouteExamples(rule.text))
                compareDeliveries(m_input.deliver(rule, withMissingLabels(before, more)),
                    m_exported.deliver(*counterpart, withMissingLabels(after, more)), other->second);
        for (const AlertVerdict& part : {other->second, compareEachTarget(rule, *counterpart)})
            if (part.fate >= AlertFate::MaybeLost)
                keepWorse(out, AlertFate::MaybeLost, part.reason);
        std::map<std::string, ReceiverDelivery> receivers;
        for (const RoutedAlert& alert : m_exportedRouting.findRule(counterpart->title)->alerts)
            receivers.insert(alert.delivery.receivers.begin(), alert.delivery.receivers.end());
        for (const auto& [receiver, delivery] : receivers)
            if (const auto reason = m_waitingReceivers.find(receiver); reason != m_waitingReceivers.end())
                keepWorse(out, AlertFate::Waiting, reason->second);
        return out;
    }

private:
    static model::Labels withMissingLabels(model::Labels labels, const model::Labels& more)
    {
        for (const auto& [name, value] : more)
            if (!labels.has(name))
                labels.set(name, value);
        return labels;
    }

    /// Returns the labels that each route needs, without those that the rule overwrites. A template may read any label.
    const std::set<model::Labels>& listRouteExamples(const RuleText& rule)
    {
        std::set<std::string> overwritten{model::alertNameLabel};
        for (const auto& [name, value] : rule.labels)
            overwritten.insert(name);
        if (std::ranges::any_of(rule.labels, [](const auto& label) { return label.second.contains("{{"); }))
            overwritten.clear();
        const auto [entry, isNew] = m_examplesByOverwritten.try_emplace(overwritten);
        for (std::size_t i = 0; isNew && i < m_routeExamples.size(); ++i) {
            model::Labels example = m_routeExamples[i];
            for (const std::string& name : overwritten)
                example.remove(name);
            entry->second.insert(std::move(example));
        }
        return entry->second;
    }

    /// Compares the rule's alerts for the other targets, whose labels may select other routes than those of the probe.
    AlertVerdict compareEachTarget(const DeployedRule& rule, const DeployedRule& counterpart) const
    {
        AlertVerdict out;
        std::set<std::pair<std::set<std::size_t>, std::string>> compared;
        for (const RoutedAlert& alert : m_inputRouting.findRule(rule.title)->alerts)
            if (alert.isLikely && alert.targets &&
                compared.emplace(alert.delivery.routes, m_exported.routingKeyOf(alert.series)).second)
                compareDeliveries(
                    m_input.deliver(rule, alert.series), m_exported.deliver(counterpart, alert.series), out);
        return out;
    }

    /// Returns the jobs for whose targets the rule fires, or none if that is not known.
    std::set<std::string> listReadJobs(const DeployedRule& rule) const
    {
        std::set<std::string> out;
        for (const RoutedAlert& alert : m_inputRouting.findRule(rule.title)->alerts)
            if (alert.targets)
                out.insert(m_inputRouting.jobOf(alert));
        return out;
    }

    /// Judges whether the export has the rule, and still scrapes the targets that it reads.
    AlertVerdict judgeSources(const RuleText& rule, bool isExported, const std::set<std::string>& readJobs)
    {
        if (!isExported)
            return {.alert = {},
                .fate = AlertFate::Lost,
                .reason = rule.isAlert
                    ? I18n::tr("The export does not have the rule.")
                    : formatText(I18n::tr("The export does not have the recording rule %1."), {rule.name})};
        const auto expression = promql::parseOfAnyRelease(rule.expression);
        std::vector<AlertVerdict> parts;
        for (const auto* selector :
            expression ? promql::allSelectors(*expression) : std::vector<const promql::VectorSelector*>())
            if (!selector->name.starts_with("ALERTS"))
                parts.push_back(m_input.rulesNamed(selector->name).empty()
                        ? judgeSelector(*selector, m_sources, readJobs)
                        : judgeRecordedSeries(selector->name));
        return combineVerdicts(parts);
    }

    AlertVerdict judgeRecordedSeries(const std::string& name)
    {
        constexpr int depthMax = 50;
        if (const auto [known, isNew] = m_recordedVerdicts.try_emplace(name); !isNew || m_depth >= depthMax)
            return known->second; // a rule that reads its own series finds the empty verdict
        ++m_depth;
        const auto& rules = m_input.rulesNamed(name);
        const auto counterparts = pairRules(rules, m_exported.rulesNamed(name));
        std::vector<AlertVerdict> parts(rules.size());
        for (std::size_t i = 0; i < rules.size(); ++i)
            parts[i] = judgeSources(rules[i].text, counterparts[i] != nullptr, {});
        --m_depth;
        return m_recordedVerdicts[name] = combineVerdicts(parts);
    }

    void compareDeliveries(const AlertDelivery& before, const AlertDelivery& after, AlertVerdict& out) const
    {
        if (!before.alerts.empty() && after.alerts.empty())
            return keepWorse(out, AlertFate::Lost, I18n::tr("The alert relabelling drops it after this export."));
        if (!before.areRoutesKnown || !after.areRoutesKnown || before.isInhibited)
            return;
        if (!before.alerts.empty() &&
            !std::ranges::equal(
                before.receivers, after.receivers, [](const auto& a, const auto& b) { return a.first == b.first; }))
            keepWorse(out, AlertFate::Rerouted, I18n::tr("Its labels lead to other receivers after this export."));
        for (const auto& [name, old] : before.receivers) {
            const auto now = after.receivers.find(name);
            if (old.integrations.empty())
                continue;
            if (now == after.receivers.end())
                keepWorse(out, AlertFate::Lost,
                    formatText(I18n::tr("Its labels no longer lead to the receiver %1."), {name}));
            else if (now->second.integrations.empty())
                keepWorse(out, AlertFate::Lost,
                    formatText(I18n::tr("The receiver %1 notifies nobody after this export."), {name}));
            else if (after.isInhibited)
                keepWorse(out, AlertFate::Lost, I18n::tr("The heartbeat inhibits it after this export."));
            else if (m_droppedSettings.contains(name))
                keepWorse(out, AlertFate::MaybeLost, m_droppedSettings.at(name));
            else
                for (const std::string& type : old.integrations)
                    if (!now->second.integrations.contains(type))
                        keepWorse(out, AlertFate::MaybeLost,
                            formatText(I18n::tr("The receiver %1 no longer notifies by %2."), {name, type}));
        }
    }

    /// A slower heartbeat may be lost, because an outside service waits for it. A lab's may take up to
    /// heartbeatTimeout.
    void compareHeartbeats(const AlertDelivery& before, const AlertDelivery& after, AlertVerdict& out) const
    {
        for (const auto& [name, now] : after.receivers)
            if (const auto old = before.receivers.find(name); old != before.receivers.end() &&
                !now.integrations.empty() &&
                now.repeatInterval > std::max(old->second.repeatInterval, m_plan.isLab ? heartbeatTimeout : Duration{}))
                keepWorse(out, AlertFate::MaybeLost,
                    formatText(I18n::tr("The heartbeat reaches %1 every %2, and no longer every %3."),
                        {name, formatHumanDuration(now.repeatInterval),
                            formatHumanDuration(old->second.repeatInterval)}));
    }

    const AlertingSetup &m_input, &m_exported;
    AlertRouting m_inputRouting;
    const AlertRouting& m_exportedRouting;
    const ExportPlan& m_plan;
    const std::vector<SeriesSource>& m_sources;
    const std::map<std::string, std::string>& m_waitingReceivers;
    std::map<std::string, std::string> m_droppedSettings; ///< By receiver.
    std::vector<model::Labels> m_routeExamples;
    std::map<std::set<std::string>, std::set<model::Labels>> m_examplesByOverwritten;
    /// By the routing keys of the alert on both sides, and the labels of its rule.
    std::map<std::pair<std::string, std::map<std::string, std::string>>, AlertVerdict> m_otherRouteVerdicts;
    std::map<std::string, AlertVerdict> m_recordedVerdicts;
    int m_depth = 0;
};

} // namespace

std::size_t AlertVerdicts::count(AlertFate fate) const
{
    return static_cast<std::size_t>(std::ranges::count(alerts, fate, &AlertVerdict::fate));
}

bool hasChartAlerts(const deploy::Deployment& input)
{
    return std::ranges::any_of(input.servers, [](const deploy::DeployedServer& server) {
        const yaml::Node* values = server.platform.chartValues.get();
        return server.prometheus && values != nullptr &&
            memberText(yaml::memberOf(values, "defaultRules"), "create") != "false";
    });
}

AlertVerdicts judgeAlerts(const AlertingSetup& input, const AlertingSetup& exported,
    const AlertRouting& exportedRouting, const ExportPlan& plan, const std::vector<SeriesSource>& sources,
    const std::map<std::string, std::string>& waitingReceivers)
{
    AlertJudge judge(input, exported, exportedRouting, plan, sources, waitingReceivers);
    AlertVerdicts out;
    for (const auto& [name, rules] : input.rules()) {
        const bool isHeartbeat = name == plan.heartbeatAlert;
        const auto counterparts = pairRules(rules, exported.rulesNamed(name));
        for (std::size_t i = 0; i < rules.size() && !(isHeartbeat && plan.addsHeartbeatRoute); ++i) {
            if (!rules[i].text.isAlert || rules[i].isAdded)
                continue;
            AlertVerdict verdict = judge.judge(rules[i], counterparts[i]);
            if (!isHeartbeat || (counterparts[i] != nullptr && verdict.fate >= AlertFate::MaybeLost))
                out.alerts.push_back(std::move(verdict));
        }
    }
    return out;
}

} // namespace halab::exports
