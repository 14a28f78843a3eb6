#include "export/review/alert_routing.h"

#include "base/append_unique.h"
#include "export/review/alerting_setup.h"
#include "promql/engine.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <utility>

namespace halab::exports {

namespace {

/// Limits on the product of rules and classes of targets: in all, and for TargetDetail::EachTarget.
constexpr std::size_t routedAlertsMax = 30'000, singleTargetAlertsMax = 3'000;

/// Returns the last route if it only repeats the root route, or nullptr. The forms add it after `continue: true`.
const deploy::DeployedRoute* findFallbackRoute(const deploy::DeployedRoute& root)
{
    const auto* last = root.routes.empty() ? nullptr : &root.routes.back();
    return last != nullptr && last->areMatchersKnown && last->matchers.empty() && last->routes.empty() &&
            last->receiver.value == root.receiver.value
        ? last
        : nullptr;
}

/// Returns the longest time from a failure in `job` until `sender` fires the rule.
Duration firingDelayOf(const AlertSender& sender, const DeployedRule& rule, const std::string& job)
{
    const deploy::PrometheusSetup& setup = *sender.server->prometheus;
    const auto scraped = sender.scrapeIntervals.find(job);
    return (scraped == sender.scrapeIntervals.end() ? setup.scrapeInterval : scraped->second) +
        rule.interval.value_or(setup.evaluationInterval) + rule.holdDuration;
}

/// An alert that is not routed yet.
struct FiredAlert {
    RoutedAlert alert;
    std::vector<const AlertSender*> senders = {};
};

class RoutingEvaluator {
public:
    explicit RoutingEvaluator(const AlertingSetup& setup)
        : m_setup(setup)
    {
    }

    AlertRouting run(TargetDetail detail)
    {
        for (const deploy::DeployedServer* router : m_setup.routers())
            addRows(*router);
        const auto rules = m_setup.listAlertingRules();
        std::vector<std::vector<deploy::AlertCondition>> conditions;
        conditions.reserve(rules.size());
        for (const DeployedRule* rule : rules)
            conditions.push_back(
                deploy::AlertCondition::alternativesOf(promql::parseOfAnyRelease(rule->text.expression).get()));
        const auto matchers = listSeparatingMatchers(conditions, detail);
        for (const AlertSender& sender : m_setup.senders()) {
            addTargets(sender, deploy::classifyTargets(sender.targets, matchers));
            addTargets(sender, sender.discoveredTargets);
        }
        for (const AlertSender& sender : m_setup.senders()) {
            deploy::AlertEvaluator& evaluator = m_evaluators[&sender] = sender.evaluator;
            for (const std::size_t index : m_classesBySender[&sender])
                evaluator.targets.push_back(&m_out.targets[index]);
        }
        const std::size_t classesMax = routedAlertsMax / std::clamp<std::size_t>(rules.size(), 1, routedAlertsMax);
        for (std::size_t i = 0; i < rules.size(); ++i) {
            const auto [entry, isNew] = m_out.ruleIndexByName.try_emplace(rules[i]->title, m_out.rules.size());
            if (isNew)
                m_out.rules.push_back({.name = rules[i]->title,
                    .alertName = rules[i]->text.name,
                    .labels = {rules[i]->text.labels.begin(), rules[i]->text.labels.end()},
                    .isAdded = rules[i]->isAdded});
            for (const deploy::AlertCondition& condition : conditions[i])
                addAlerts(*rules[i], condition, classesMax, m_out.rules[entry->second]);
        }
        explainUnreachedRoutes();
        return std::move(m_out);
    }

private:
    void addRows(const deploy::DeployedServer& server)
    {
        const deploy::AlertmanagerSetup& setup = *server.alertmanager;
        std::set<std::string> notifying;
        for (const deploy::DeployedReceiver& receiver : setup.receivers)
            if (!receiver.integrations.empty())
                notifying.insert(receiver.name.value);
        const auto routes = setup.route.flattened();
        const deploy::DeployedRoute* fallback = findFallbackRoute(setup.route);
        const std::size_t defaultRow = m_out.rows.size() + routes.size() - (fallback != nullptr ? 2 : 1);
        std::map<const deploy::DeployedRoute*, RouteRow> rows;
        for (const deploy::DeployedRoute* route : routes) {
            RouteRow& row = rows[route];
            row.server = server.name;
            row.matchers = route->writtenMatchers();
            row.receiver = route->receiver.value;
            row.groupWait = route->groupWait;
            row.notifies = notifying.contains(row.receiver);
            for (std::size_t i = 0; i < route->routes.size(); ++i) {
                RouteRow& child = rows[&route->routes[i]];
                child.number = (row.number.empty() ? "" : row.number + ".") + std::to_string(i + 1);
                child.continues = route->routes[i].continues && i + 1 < route->routes.size();
            }
            const bool isDefault = route == &setup.route || route == fallback;
            m_routes.emplace_back(route, isDefault ? defaultRow : m_out.rows.size());
            if (!isDefault)
                m_out.rows.push_back(row);
        }
        m_out.rows.push_back(rows[&setup.route]);
        m_out.rows.back().missesContinuedAlerts =
            fallback == nullptr && std::ranges::any_of(setup.route.routes, &deploy::DeployedRoute::continues);
        m_out.receivers.merge(notifying);
    }

    /// Returns the matchers by which targets must be told apart.
    std::vector<model::Matcher> listSeparatingMatchers(
        const std::vector<std::vector<deploy::AlertCondition>>& conditionsByRule, TargetDetail detail) const
    {
        std::vector<model::Matcher> out;
        for (const RouteRow& row : m_out.rows)
            std::ranges::copy(row.matchers, std::back_inserter(out));
        for (const auto& conditions : conditionsByRule)
            for (const deploy::AlertCondition& condition : conditions)
                std::ranges::copy(condition.matchers(), std::back_inserter(out));
        if (detail == TargetDetail::Classes || conditionsByRule.empty())
            return out;
        std::set<std::string> instances;
        for (const AlertSender& sender : m_setup.senders())
            for (const deploy::StaticTarget& target : sender.targets)
                if (instances.size() < singleTargetAlertsMax / conditionsByRule.size())
                    instances.emplace(target.labels.get("instance"));
        for (const std::string& instance : instances)
            out.push_back(model::Matcher::make(model::Matcher::Type::Equal, "instance", instance).value());
        return out;
    }

    /// Adds the classes of one server, and merges those that another server has too.
    void addTargets(const AlertSender& sender, const std::vector<deploy::TargetClass>& classes)
    {
        for (const deploy::TargetClass& targets : classes) {
            const auto [entry, isNew] = m_classByKey.try_emplace({targets.job, targets.labels}, m_out.targets.size());
            if (isNew)
                m_out.targets.push_back(targets);
            deploy::TargetClass& known = m_out.targets[entry->second];
            if (known.addresses != targets.addresses)
                for (const std::string& address : targets.addresses)
                    appendUnique(known.addresses, address);
            m_classesBySender[&sender].insert(entry->second);
            for (const deploy::TargetProgram& program : targets.programs) {
                known.programs.insert(program);
                if (!program.isKnown() && !program.isDiscovered)
                    m_out.jobsWithoutExporter.insert(targets.job);
            }
        }
    }

    /// Returns the alerts of all servers that have `rule`, in the order of their targets.
    std::vector<FiredAlert> fire(const DeployedRule& rule, const deploy::AlertCondition& condition) const
    {
        std::map<const deploy::TargetClass*, FiredAlert> byTargets;
        for (const AlertSender* sender : rule.senders)
            for (deploy::FiringSeries& series : m_evaluators.at(sender).findSeries(condition)) {
                FiredAlert& fired = byTargets[series.targets];
                fired.alert = {
                    .targets = std::nullopt, .isLikely = series.isLikely, .series = std::move(series.labels)};
                if (series.targets != nullptr)
                    fired.alert.targets = static_cast<std::size_t>(series.targets - m_out.targets.data());
                fired.senders.push_back(sender);
            }
        if (byTargets.size() > 1)
            byTargets.erase(nullptr);
        if (byTargets.empty() && rule.isAdded) // The export also adds the targets of its rules.
            return {{.alert = {.targets = std::nullopt, .series = condition.resultOf({})}, .senders = rule.senders}};
        std::vector<FiredAlert> out;
        std::ranges::move(std::views::values(byTargets), std::back_inserter(out));
        return out;
    }

    void addAlerts(
        const DeployedRule& rule, const deploy::AlertCondition& condition, std::size_t classesMax, RoutedRule& out)
    {
        for (const AlertSender* sender : rule.senders)
            out.isExact = out.isExact && sender->evaluator.isExact(condition);
        auto fired = fire(rule, condition);
        if (fired.size() > classesMax) {
            fired = sampleAlerts(std::move(fired), classesMax);
            out.isComplete = false;
        }
        for (auto& [alert, senders] : fired) {
            alert.delivery = m_setup.deliver(rule.text, senders, alert.series);
            alert.firingDelay = Duration::max();
            for (const AlertSender* sender : senders) {
                alert.servers.push_back(sender->server->name);
                alert.firingDelay = std::min(alert.firingDelay, firingDelayOf(*sender, rule, m_out.jobOf(alert)));
            }
            for (const std::size_t route : alert.delivery.routes) {
                alert.rows.push_back(m_routes[route].second);
                m_reached.insert(m_routes[route].first);
            }
            if (!alert.delivery.alerts.empty())
                out.alerts.push_back(std::move(alert));
        }
    }

    /// Returns `count` of the alerts. It begins with one for each job and each combination of routes' labels.
    std::vector<FiredAlert> sampleAlerts(std::vector<FiredAlert> found, std::size_t count)
    {
        if (m_rankByClass.empty()) {
            std::map<std::pair<std::string, std::string>, std::size_t> counts;
            for (const deploy::TargetClass& targets : m_out.targets)
                m_rankByClass.push_back(counts[{targets.job, m_setup.routingKeyOf(targets.labels)}]++);
        }
        std::ranges::stable_sort(
            found, {}, [&](const FiredAlert& fired) { return m_rankByClass[*fired.alert.targets]; });
        found.resize(count);
        return found;
    }

    void explainUnreachedRoutes()
    {
        for (const auto& [route, index] : m_routes) {
            RouteRow& row = m_out.rows[index];
            const auto isReached = [&](const deploy::DeployedRoute* below) { return m_reached.contains(below); };
            if (!row.number.empty() && std::ranges::none_of(route->flattened(), isReached))
                row.obstacle = findObstacle(row);
        }
    }

    RouteRow::Obstacle findObstacle(const RouteRow& row) const
    {
        using enum RouteRow::Obstacle;
        for (const RoutedRule& rule : m_out.rules)
            for (const RoutedAlert& alert : rule.alerts)
                for (const model::Labels& labels : alert.delivery.alerts)
                    if (model::matchesAll(row.matchers, labels))
                        return EarlierRoute;
        if (!std::ranges::all_of(std::views::values(m_evaluators), &deploy::AlertEvaluator::areTargetsComplete))
            return MissingData;
        const auto namesUnknownJob = [&](const model::Matcher& matcher) {
            return matcher.name() == "job" &&
                std::ranges::none_of(
                    m_out.targets, [&](const deploy::TargetClass& targets) { return matcher.matches(targets.labels); });
        };
        return std::ranges::any_of(row.matchers, namesUnknownJob) ? UnknownJob : OtherLabels;
    }

    const AlertingSetup& m_setup;
    AlertRouting m_out;
    /// Each route with its row, by its number in AlertDelivery::routes.
    std::vector<std::pair<const deploy::DeployedRoute*, std::size_t>> m_routes;
    std::set<const deploy::DeployedRoute*> m_reached;
    std::map<std::pair<std::string, model::Labels>, std::size_t> m_classByKey; ///< By job and labels.
    std::map<const AlertSender*, std::set<std::size_t>> m_classesBySender;
    std::map<const AlertSender*, deploy::AlertEvaluator> m_evaluators; ///< With those classes as their targets.
    std::vector<std::size_t> m_rankByClass; ///< Filled by sampleAlerts().
};

} // namespace

std::set<std::string> AlertRouting::receiversOf(const RoutedAlert& alert) const
{
    std::set<std::string> out;
    for (const std::size_t row : alert.rows)
        if (rows[row].notifies)
            out.insert(rows[row].receiver);
    return out;
}

std::string AlertRouting::jobOf(const RoutedAlert& alert) const
{
    return alert.targets ? targets[*alert.targets].job : std::string();
}

bool AlertRouting::doReceiversDiffer(const RoutedRule& rule) const
{
    const RoutedAlert* first = rule.alerts.data();
    return std::ranges::any_of(rule.alerts, [&](const RoutedAlert& alert) {
        return alert.rows != first->rows && receiversOf(alert) != receiversOf(*first);
    });
}

const RoutedRule* AlertRouting::findRule(const std::string& name) const
{
    const auto found = ruleIndexByName.find(name);
    return found == ruleIndexByName.end() ? nullptr : &rules[found->second];
}

AlertRouting evaluateRouting(const AlertingSetup& setup, TargetDetail detail)
{
    return RoutingEvaluator(setup).run(detail);
}

} // namespace halab::exports
