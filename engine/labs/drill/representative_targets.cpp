#include "drill/representative_targets.h"

#include "promql/ast.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace halab::drill {

namespace {

/// The target labels whose values may decide whether an alert fires, and where it goes.
class DecidingLabels {
public:
    explicit DecidingLabels(const ServerInventory& servers)
    {
        for (const ServerInventory::Prometheus& server : servers.prometheus) {
            addRelabelling(server.config.alertRelabelConfigs);
            for (const prometheus::AlertmanagerConfig& entry : server.config.alertmanagers)
                addRelabelling(entry.alertRelabelConfigs);
            for (const prometheus::ScrapeConfig& job : server.config.scrapeConfigs)
                addRelabelling(job.metricRelabelConfigs);
            for (const prometheus::RuleGroupConfig& group : server.groups)
                std::ranges::for_each(group.rules, [&](const prometheus::RuleConfig& rule) { addRule(rule); });
        }
        for (const ServerInventory::Alertmanager& server : servers.alertmanagers) {
            server.route->walk([&](const alertmanager::Route& route) { addMatchers(route.matchers()); });
            for (const alertmanager::InhibitRuleConfig& rule : server.config.inhibitRules) {
                addMatchers(rule.allSourceMatchers());
                addMatchers(rule.allTargetMatchers());
            }
        }
    }

    /// Returns the labels that are read. One that only matchers read has their results as its value.
    model::Labels select(const model::Labels& labels) const
    {
        model::Labels out;
        for (const auto& [name, value] : labels) {
            if (m_includesAll || m_names.contains(name) || m_templates.contains(name)) {
                out.set(name, value);
            } else if (const auto matchers = m_matchers.find(name); matchers != m_matchers.end()) {
                std::string results;
                for (const auto& [text, matcher] : matchers->second)
                    results += matcher.matches(value) ? '1' : '0';
                out.set(name, results);
            }
        }
        return out;
    }

private:
    void addMatchers(const std::vector<model::Matcher>& matchers)
    {
        for (const model::Matcher& matcher : matchers)
            m_matchers[matcher.name()].try_emplace(matcher.toString(), matcher);
    }

    void addRelabelling(const prometheus::RelabelConfigs& rules)
    {
        for (const prometheus::RelabelConfig& rule : rules) {
            m_names.insert(rule.sourceLabels.begin(), rule.sourceLabels.end());
            m_names.insert(rule.targetLabel);
            m_includesAll = m_includesAll || rule.action == prometheus::RelabelAction::LabelMap;
        }
    }

    void addRule(const prometheus::RuleConfig& rule)
    {
        if (const promql::ExprPtr expression = promql::parseOfAnyRelease(rule.expr))
            for (const promql::VectorSelector* selector : promql::allSelectors(*expression))
                addMatchers(selector->matchers);
        for (const auto& [name, text] : rule.labelTexts)
            if (text.contains("{{"))
                m_templates += text;
    }

    std::map<std::string, std::map<std::string, model::Matcher>, std::less<>> m_matchers; ///< By label and text.
    std::set<std::string, std::less<>> m_names; ///< The labels that a relabelling reads or writes.
    std::string m_templates; ///< The templates in the labels of rules, joined.
    bool m_includesAll = false;
};

} // namespace

void markRepresentativeTargets(ServerInventory& servers)
{
    using Scrape = std::tuple<std::string, std::string, std::set<deploy::TargetProgram>, model::Labels, bool, bool,
        Duration, std::string, std::string>;
    struct Instance {
        std::vector<ServerInventory::Target*> targets;
        std::vector<Scrape> scrapes;
    };
    const DecidingLabels deciding(servers);
    std::map<std::string_view, Instance> instances;
    for (ServerInventory::Prometheus& server : servers.prometheus)
        for (ServerInventory::Target& target : server.targets) {
            Instance& instance = instances[target.labels.get("instance")];
            instance.targets.push_back(&target);
            const bool hasLabelsOfFirst = target.labels == instance.targets.front()->labels;
            target.decidingLabels = deciding.select(target.labels);
            instance.scrapes.emplace_back(server.name, target.job, target.programs, target.decidingLabels,
                hasLabelsOfFirst, target.isDown, target.scrapeInterval, target.server, target.machine);
        }
    std::set<std::vector<Scrape>> classes;
    for (auto& [name, instance] : instances)
        if (classes.insert(std::move(instance.scrapes)).second)
            for (ServerInventory::Target* target : instance.targets)
                target->isRepresentative = true;
}

} // namespace halab::drill
