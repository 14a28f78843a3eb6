#include "export/review/lost_alerts.h"

#include "base/i18n.h"
#include "deploy/sources/kubernetes/operator.h"
#include "export/review/series_sources.h"
#include "export/targets/yaml_nodes.h"
#include "lint/expressions.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace halab::exports {

namespace {

struct RuleText {
    bool isAlert = false;
    std::string name, expression;
    std::map<std::string, std::string> labels;

    auto operator<=>(const RuleText&) const = default;
};

/// Returns the rules of all servers, except those that an export generates.
std::set<RuleText> readRuleTexts(const deploy::Deployment& deployment)
{
    std::set<RuleText> out;
    for (const deploy::DeployedServer* server : deployment.serversOfKind(deploy::ServerKind::Prometheus)) {
        const deploy::ServerFile* main = mainConfigFile(*server);
        for (const deploy::ServerFile* file :
            main != nullptr ? filesReferencedBy(*server, *main) : std::vector<const deploy::ServerFile*>()) {
            if (file->document.text.starts_with(deploy::kubernetes::generatedRulesHeader))
                continue;
            for (const yaml::Node& group : deploy::itemsOf(deploy::memberOf(file->document.root.get(), "groups")))
                for (const yaml::Node& rule : deploy::itemsOf(deploy::memberOf(&group, "rules"))) {
                    auto labels = deploy::stringMapOf(deploy::memberOf(&rule, "labels"));
                    labels.merge(deploy::stringMapOf(deploy::memberOf(&group, "labels")));
                    out.insert({.isAlert = deploy::memberOf(&rule, "alert") != nullptr,
                        .name = memberText(&rule, "alert") + memberText(&rule, "record"),
                        .expression = memberText(&rule, "expr"),
                        .labels = std::move(labels)});
                }
        }
    }
    return out;
}

const deploy::AlertmanagerSetup* firstRouting(const deploy::Deployment& deployment)
{
    const auto server = std::ranges::find_if(
        deployment.servers, [](const auto& candidate) { return candidate.alertmanager.has_value(); });
    return server == deployment.servers.end() ? nullptr : &*server->alertmanager;
}

/// Adds the receivers that an alert may reach, depending on the labels that it takes from its series.
void collectPossibleReceivers(
    const deploy::DeployedRoute& route, const std::map<std::string, std::string>& labels, std::set<std::string>& out)
{
    for (const model::Matcher& matcher : route.matchers)
        if (const auto label = labels.find(matcher.name());
            label != labels.end() && !deploy::isTemplate(label->second) && !matcher.matches(label->second))
            return;
    out.insert(route.receiver.value);
    for (const deploy::DeployedRoute& child : route.routes)
        collectPossibleReceivers(child, labels, out);
}

bool notifiesAnybody(const deploy::AlertmanagerSetup& setup, const std::string& receiver)
{
    return setup.receiver(receiver) != nullptr && !setup.receiver(receiver)->integrations.empty();
}

void keepWorse(AlertVerdict& verdict, AlertVerdict other)
{
    if (other.fate > verdict.fate)
        verdict = std::move(other);
}

class AlertJudge {
public:
    AlertJudge(const deploy::Deployment& input, const deploy::Deployment& exported, const ExportPlan& plan,
        const ExportResult& result)
        : m_sources(findSeriesSources(input, exported, plan, result.missingValues))
        , m_before(firstRouting(input))
        , m_after(firstRouting(exported))
        , m_unreachableReceivers(result.trialPlan.unreachableReceivers)
        , m_rules(readRuleTexts(input))
    {
        for (const RuleText& rule : readRuleTexts(exported))
            m_exportedExpressions.emplace(rule.name, rule.expression);
        for (const RuleText& rule : m_rules)
            m_rulesByName.emplace(rule.name, &rule);
    }

    const std::set<RuleText>& rules() const { return m_rules; }

    AlertVerdict judge(const RuleText& alert)
    {
        AlertVerdict out = judgeRule(alert);
        keepWorse(out, judgeDelivery(alert));
        out.alert = alert.name;
        return out;
    }

private:
    /// Returns whether the export has the rule. Its expression may have been migrated or redacted.
    bool isExported(const RuleText& rule) const
    {
        const auto [first, last] = m_exportedExpressions.equal_range(rule.name);
        return m_exportedExpressions.count(rule.name) >= m_rulesByName.count(rule.name) ||
            std::any_of(first, last, [&](const auto& entry) { return entry.second == rule.expression; });
    }

    /// Judges whether the rule still has a result.
    AlertVerdict judgeRule(const RuleText& rule)
    {
        if (!isExported(rule))
            return {.alert = {},
                .fate = AlertFate::Lost,
                .reason = rule.isAlert
                    ? I18n::tr("The export does not have the rule.")
                    : formatText(I18n::tr("The export does not have the recording rule %1."), {rule.name})};
        const auto expression = promql::parseOfAnyRelease(rule.expression);
        std::vector<AlertVerdict> parts;
        for (const auto* selector :
            expression ? lint::allSelectors(*expression) : std::vector<const promql::VectorSelector*>())
            if (!selector->name.starts_with("ALERTS"))
                parts.push_back(m_rulesByName.contains(selector->name) ? judgeRecordedSeries(selector->name)
                                                                       : judgeSelector(*selector, m_sources));
        return combine(std::move(parts));
    }

    AlertVerdict judgeRecordedSeries(const std::string& name)
    {
        constexpr int depthMax = 50;
        if (const auto [known, isNew] = m_recordedVerdicts.try_emplace(name); !isNew || m_depth >= depthMax)
            return known->second; // a rule that reads its own series finds the empty verdict
        ++m_depth;
        std::vector<AlertVerdict> parts;
        for (auto [entry, last] = m_rulesByName.equal_range(name); entry != last; ++entry)
            parts.push_back(judgeRule(*entry->second));
        --m_depth;
        return m_recordedVerdicts[name] = combine(std::move(parts));
    }

    /// Returns the worst verdict. It is certain only if all parts are lost, as `a or b` still fires with one of them.
    static AlertVerdict combine(std::vector<AlertVerdict> parts)
    {
        AlertVerdict out;
        const bool isCertain =
            std::ranges::all_of(parts, [](const auto& part) { return part.fate == AlertFate::Lost; });
        for (AlertVerdict& part : parts)
            keepWorse(out, std::move(part));
        out.fate = isCertain ? out.fate : std::min(out.fate, AlertFate::MaybeLost);
        return out;
    }

    AlertVerdict judgeDelivery(const RuleText& alert) const
    {
        AlertVerdict out;
        if (m_before == nullptr || m_after == nullptr)
            return out;
        auto labels = alert.labels;
        labels["alertname"] = alert.name;
        std::set<std::string> receivers, possibleReceivers;
        for (const deploy::DeployedRoute* route : m_before->matchingRoutes(labels))
            receivers.insert(route->receiver.value);
        for (const deploy::DeployedRoute& child : m_before->route.routes)
            collectPossibleReceivers(child, labels, possibleReceivers);
        possibleReceivers.insert(receivers.begin(), receivers.end());
        for (const std::string& receiver : possibleReceivers) {
            const auto unreachable = m_unreachableReceivers.find(receiver);
            if (notifiesAnybody(*m_before, receiver) && !notifiesAnybody(*m_after, receiver))
                keepWorse(out,
                    {.alert = {},
                        .fate = receivers.contains(receiver) ? AlertFate::Lost : AlertFate::MaybeLost,
                        .reason =
                            formatText(I18n::tr("The receiver %1 notifies nobody after this export."), {receiver})});
            else if (receivers.contains(receiver) && unreachable != m_unreachableReceivers.end())
                keepWorse(out, {.alert = {}, .fate = AlertFate::Waiting, .reason = unreachable->second});
        }
        return out;
    }

    std::vector<SeriesSource> m_sources;
    const deploy::AlertmanagerSetup *m_before, *m_after;
    const std::map<std::string, std::string>& m_unreachableReceivers;
    std::set<RuleText> m_rules;
    std::multimap<std::string, const RuleText*> m_rulesByName;
    std::multimap<std::string, std::string> m_exportedExpressions; ///< By the name of the rule.
    std::map<std::string, AlertVerdict> m_recordedVerdicts;
    int m_depth = 0;
};

bool hasChartAlerts(const deploy::DeployedServer& server)
{
    const yaml::Node* values = server.platform.chartValues.get();
    return server.prometheus && values != nullptr &&
        memberText(deploy::memberOf(values, "defaultRules"), "create") != "false";
}

} // namespace

std::size_t AlertVerdicts::count(AlertFate fate) const
{
    return static_cast<std::size_t>(std::ranges::count(alerts, fate, &AlertVerdict::fate));
}

AlertVerdicts judgeAlerts(const deploy::Deployment& input, const deploy::Deployment& exported, const ExportPlan& plan,
    const ExportResult& result)
{
    AlertJudge judge(input, exported, plan, result);
    AlertVerdicts out{.alerts = {},
        .losesChartAlerts = !plan.platform.isForChart() && std::ranges::any_of(input.servers, hasChartAlerts)};
    for (const RuleText& rule : judge.rules())
        if (rule.isAlert && rule.name != plan.heartbeatAlert)
            out.alerts.push_back(judge.judge(rule));
    return out;
}

} // namespace halab::exports
