#include "convert/design_alerts.h"

#include "base/gotext.h"
#include "base/ranges.h"
#include "cluster/nodes/names.h"
#include "export/configuration/pair_needs.h"
#include "export/plan.h"
#include "lint/server_facts.h"
#include "promql/engine.h"
#include "settings/alert_condition.h"
#include "settings/alert_labels.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

namespace halab::convert {

namespace {

struct ParsedAlertRule {
    deploy::AlertRule rule;
    bool isAdded = false;
    std::vector<deploy::AlertCondition> conditions =
        deploy::AlertCondition::alternativesOf(promql::parseOfAnyRelease(rule.expression.value).get());
};

/// One Prometheus, with the rules and the external labels that it has after an export.
struct DesignSender {
    const deploy::PrometheusSetup* setup = nullptr;
    model::Labels externalLabels = {};
    std::vector<ParsedAlertRule> rules = {};
};

class DesignAlertPredictor {
public:
    DesignAlertPredictor(const lab::ClusterDesign& design, const deploy::Deployment& deployment, DesignRouting& out)
        : m_design(design)
        , m_deployment(deployment)
        , m_out(out)
    {
    }

    void run()
    {
        std::vector<DesignSender> senders;
        for (const deploy::DeployedServer& server : m_deployment.servers)
            if (server.prometheus)
                senders.push_back(readSender(server));
        classifyTargets(senders);
        std::map<std::string, std::size_t> indexByName;
        for (const DesignSender& sender : senders) {
            std::map<std::string, int> counts;
            for (const ParsedAlertRule& parsed : sender.rules) {
                std::string name = parsed.rule.name.value;
                if (const int count = ++counts[name]; count > 1)
                    name += " (" + std::to_string(count) + ")";
                const auto [entry, isNew] = indexByName.try_emplace(name, m_out.rules.size());
                if (isNew)
                    m_out.rules.push_back({.name = name, .isAdded = parsed.isAdded});
                for (const deploy::AlertCondition& condition : parsed.conditions)
                    addAlerts(sender, parsed, condition, m_out.rules[entry->second]);
            }
        }
    }

private:
    std::size_t countNodes(lab::NodeKind kind) const
    {
        return std::size_t(std::ranges::count(m_design.nodes, kind, &lab::NodeSpec::kind));
    }

    DesignSender readSender(const deploy::DeployedServer& server)
    {
        const deploy::PrometheusSetup& setup = *server.prometheus;
        DesignSender out{.setup = &setup};
        const auto expanded = lint::externalLabelsOf(server);
        for (const auto& [name, label] : setup.externalLabels)
            out.externalLabels.set(name, expanded && expanded->contains(name) ? expanded->at(name) : label.value);
        if (setup.externalLabels.empty() && countNodes(lab::NodeKind::Prometheus) > 1)
            out.externalLabels.set("cluster", m_deployment.clusterName);
        for (const deploy::AlertRule& rule : setup.alerts)
            out.rules.push_back({.rule = rule});

        const lab::NodeNameResolver names(m_design.nodes);
        const lab::NodeSpec& scraper = *std::ranges::find(m_design.nodes, server.name, &lab::NodeSpec::name);
        std::vector<deploy::StaticTarget> serverTargets;
        for (deploy::StaticTarget& target : deploy::listStaticTargets(setup.jobs)) {
            for (const std::string& name : names.resolve(scraper, target.address))
                if (const auto kind = std::ranges::find(m_design.nodes, name, &lab::NodeSpec::name)->kind;
                    kind == lab::NodeKind::Prometheus || kind == lab::NodeKind::Alertmanager) {
                    m_serverAddresses[target.address] = kind;
                    serverTargets.push_back(target);
                }
            m_targets.push_back(std::move(target));
        }
        if (m_design.origin != lab::DesignOrigin::Deployment) // imported files are shown as they are
            for (deploy::AlertRule& rule : listAddedRules(setup, serverTargets))
                out.rules.push_back({.rule = std::move(rule), .isAdded = true});
        return out;
    }

    /// Returns the rules with which the exported servers watch each other.
    std::vector<deploy::AlertRule> listAddedRules(
        const deploy::PrometheusSetup& setup, const std::vector<deploy::StaticTarget>& serverTargets) const
    {
        const auto routers = m_deployment.serversOfKind(deploy::ServerKind::Alertmanager);
        if (routers.empty() || !routers.front()->alertmanager)
            return {};
        const exports::WatchedServers servers{.prometheusCount = countNodes(lab::NodeKind::Prometheus),
            .alertmanagerCount = countNodes(lab::NodeKind::Alertmanager),
            .severity = exports::findPagingSeverity(m_deployment),
            .takenNames = exports::listOwnAlertNames(setup)};
        // The export adds a server that nobody scrapes to the job of the others.
        const auto selectorOf = [&](lab::NodeKind kind) {
            std::string_view job =
                serverTargets.empty() ? exports::selfMonitoringName : serverTargets.front().labels.get("job");
            for (const deploy::StaticTarget& target : std::views::reverse(serverTargets))
                job = m_serverAddresses.at(target.address) == kind ? target.labels.get("job") : job;
            return "job=" + goQuote(job);
        };
        const bool hasDownAlert = !serverTargets.empty() &&
            !exports::findDownAlert(
                serverTargets, serverTargets.front().address, setup.alerts, &*routers.front()->alertmanager)
                 .empty();
        const std::string text = exports::formatSelfMonitoringRules(servers,
            {.alertmanagerCount = servers.alertmanagerCount,
                .prometheus = {.matchers = selectorOf(lab::NodeKind::Prometheus)},
                .alertmanager = {.matchers = selectorOf(lab::NodeKind::Alertmanager)},
                .needsDownAlert = servers.prometheusCount > 1 && !hasDownAlert,
                .hasRemoteWrite = !setup.remoteWriteLocations.empty()});
        deploy::PrometheusSetup added;
        deploy::addRules(
            yaml::load("groups:\n- rules:\n" + text, {}, yaml::Dialect::GoV3).value_or(yaml::Node()), {}, added);
        return added.alerts;
    }

    void classifyTargets(const std::vector<DesignSender>& senders)
    {
        std::vector<model::Matcher> matchers;
        for (const RouteRow& row : m_out.rows)
            std::ranges::copy(row.matchers, std::back_inserter(matchers));
        std::set<std::string> discoveredJobs;
        for (const DesignSender& sender : senders) {
            for (const ParsedAlertRule& parsed : sender.rules)
                for (const deploy::AlertCondition& condition : parsed.conditions)
                    std::ranges::copy(condition.matchers(), std::back_inserter(matchers));
            for (const deploy::ScrapeJob& job : sender.setup->jobs) {
                m_jobs[{sender.setup, job.name.value}] = &job;
                if (!job.targets.discoveryKeys.empty())
                    discoveredJobs.insert(job.name.value);
            }
        }
        m_out.targets = deploy::classifyTargets(m_targets, std::move(matchers));
        for (const std::string& job : discoveredJobs)
            m_out.targets.push_back({.job = job, .labels = {{"job", job}}});
    }

    /// Returns false if the metric is the servers' and the targets are no servers, or the other way round.
    bool mayHaveMetric(const deploy::TargetClass& targets, const deploy::AlertCondition& condition) const
    {
        static constexpr auto commonPrefixes = std::to_array<std::string_view>({"go", "process", "scrape"});
        const std::string& metric = condition.metric();
        return condition.selectsTargets() || targets.addresses.empty() ||
            containsValue(commonPrefixes, metric.substr(0, metric.find('_'))) ||
            std::ranges::any_of(targets.addresses, [&](const std::string& address) {
                return m_serverAddresses.contains(address) == condition.readsServerMetric();
            });
    }

    void addAlerts(const DesignSender& sender, const ParsedAlertRule& parsed, const deploy::AlertCondition& condition,
        RoutedRule& out) const
    {
        const auto add = [&](RoutedAlert alert, const model::Labels& target) {
            const auto sent =
                deploy::relabelAlert(deploy::makeAlertLabels({.alertName = parsed.rule.name.value,
                                         .ruleLabels = {parsed.rule.labels.begin(), parsed.rule.labels.end()},
                                         .series = condition.retainedLabels(condition.seriesOf(target, {})),
                                         .externalLabels = sender.externalLabels,
                                         .release = &prometheus::newestRelease()}),
                    *sender.setup);
            for (const model::Labels& labels : sent) {
                alert.labels = labels;
                out.alerts.push_back(alert);
            }
        };
        const bool isRecorded =
            condition.selectsSeries() && deploy::readsRuleResults(*sender.setup, condition.metric());
        out.isExact = out.isExact && !isRecorded && (condition.isExact() || !condition.selectsSeries());
        bool hasTargets = false;
        for (std::size_t i = 0; i < m_out.targets.size() && !condition.firesWithoutSeries(); ++i) {
            const deploy::TargetClass& targets = m_out.targets[i];
            const auto job = m_jobs.find({sender.setup, targets.job});
            if (job == m_jobs.end() || !condition.mayMatchTarget(targets.labels) || !mayHaveMetric(targets, condition))
                continue;
            hasTargets = true;
            add({.targets = i,
                    .isLikely = condition.readsServerMetric() ||
                        condition.likelyReadsJob(targets.job, job->second->exporterAddress.has_value())},
                targets.labels);
        }
        const bool needsTargets =
            condition.selectsTargets() && !condition.firesWithoutSeries() && !isRecorded && !parsed.isAdded;
        if (!hasTargets && !(needsTargets && deploy::areTargetLabelsKnown(*sender.setup)))
            add({.targets = std::nullopt}, {});
    }

    const lab::ClusterDesign& m_design;
    const deploy::Deployment& m_deployment;
    DesignRouting& m_out;
    std::vector<deploy::StaticTarget> m_targets; ///< Those of all senders.
    std::map<std::string, lab::NodeKind> m_serverAddresses;
    std::map<std::pair<const deploy::PrometheusSetup*, std::string_view>, const deploy::ScrapeJob*> m_jobs;
};

} // namespace

void predictDesignAlerts(const lab::ClusterDesign& design, const deploy::Deployment& deployment, DesignRouting& out)
{
    DesignAlertPredictor(design, deployment, out).run();
}

} // namespace halab::convert
