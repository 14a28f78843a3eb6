#include "convert/routing_texts.h"

#include "base/append_unique.h"
#include "base/i18n.h"
#include "base/text.h"
#include "convert/server_node.h"
#include "lint/server_facts.h"

#include <algorithm>

namespace halab::convert {

using exports::AlertRouting, exports::RoutedAlert, exports::RoutedRule, exports::RouteRow;

namespace {

/// Like joinFirstNames(), but a complete list ends with "and".
std::string enumerateNames(const std::vector<std::string>& names, std::size_t namesMax)
{
    return names.size() <= namesMax ? lint::joinWithAnd(names) : joinFirstNames(names, namesMax);
}

std::string describeRouteMatcher(const model::Matcher& matcher)
{
    const std::string pattern = matcher.isRegex()
        ? (matcher.isEqual() ? I18n::tr("%1 matches %2") : I18n::tr("%1 does not match %2"))
        : (matcher.isEqual() ? I18n::tr("%1 is %2") : I18n::tr("%1 is not %2"));
    return matcher.value().empty() ? matcher.toString() : formatText(pattern, {matcher.name(), matcher.value()});
}

/// Returns a text such as "the job node" for the selected alerts of one rule that have this value of
/// RoutedAlert::isLikely. Returns an empty string if there are none.
std::string describeAlertJobs(
    const AlertRouting& routing, const RoutedRule& rule, const std::set<std::size_t>& selected, bool isLikely)
{
    constexpr std::size_t jobsMax = 4;
    std::set<std::string> jobs, otherJobs;
    for (std::size_t i = 0; i < rule.alerts.size(); ++i) {
        const RoutedAlert& alert = rule.alerts[i];
        if (!selected.contains(i) && (alert.isLikely || !isLikely))
            otherJobs.insert(routing.jobOf(alert));
        else if (selected.contains(i) && alert.isLikely == isLikely)
            jobs.insert(routing.jobOf(alert));
    }
    if (jobs.empty())
        return {};
    const bool hasAlertWithoutJob = jobs.erase("") > 0;
    if (jobs.empty())
        return I18n::tr("no particular job");
    std::vector<std::string> names;
    names.reserve(jobs.size() + 1);
    for (const std::string& job : jobs)
        names.push_back(otherJobs.contains(job) ? formatText(I18n::tr("%1 (some targets)"), {job}) : job);
    if (hasAlertWithoutJob)
        names.push_back(I18n::tr("no particular job"));
    return formatText(
        jobs.size() == 1 ? I18n::tr("the job %1") : I18n::tr("the jobs %1"), {enumerateNames(names, jobsMax)});
}

/// The names of rules, grouped by a text that names their jobs.
class RulesByJobs {
public:
    void add(const std::string& jobs, const std::string& rule)
    {
        if (jobs.empty())
            return;
        const auto [entry, isNew] = m_indexByJobs.try_emplace(jobs, m_groups.size());
        if (isNew)
            m_groups.emplace_back(jobs, std::vector<std::string>());
        m_groups[entry->second].second.push_back(rule);
    }

    /// Appends one text for each group, and names up to `namesMax` rules in all. `pattern` takes the rules and the
    /// jobs.
    void describe(const std::string& pattern, std::size_t namesMax, std::vector<std::string>& out) const
    {
        std::size_t omitted = 0;
        for (const auto& [jobs, rules] : m_groups) {
            if (namesMax == 0)
                omitted += rules.size();
            else
                out.push_back(formatText(pattern, {enumerateNames(rules, namesMax), jobs}));
            namesMax -= std::min(namesMax, rules.size());
        }
        if (omitted > 0)
            out.push_back(I18n::tr("%n more rule|%n more rules", nullptr, int(omitted)));
    }

private:
    std::vector<std::pair<std::string, std::vector<std::string>>> m_groups;
    std::map<std::string, std::size_t> m_indexByJobs;
};

/// Returns true if the form of the alert's job could tell whether the alert exists.
bool awaitsExporter(const AlertRouting& routing, const RoutedAlert& alert)
{
    return !alert.isLikely && routing.jobsWithoutExporter.contains(routing.jobOf(alert));
}

/// Returns a sentence that asks for the exporters on which some receivers depend, or an empty string.
std::string askForExporters(const AlertRouting& routing, std::size_t namesMax)
{
    std::vector<std::string> rules;
    std::set<std::string> jobs;
    for (const RoutedRule& rule : routing.rules)
        if (rule.isExact && routing.doReceiversDiffer(rule))
            for (const RoutedAlert& alert : rule.alerts)
                if (awaitsExporter(routing, alert)) {
                    appendUnique(rules, rule.name);
                    jobs.insert(routing.jobOf(alert));
                }
    return rules.empty()
        ? std::string()
        : formatText(I18n::tr("Choose the exporter in the settings of %1. Until then, %2 may fire there."),
              {enumerateNames({jobs.begin(), jobs.end()}, namesMax), enumerateNames(rules, namesMax)});
}

bool firesForAllJobs(const AlertRouting& routing, const RoutedRule& rule)
{
    std::set<std::string> jobs;
    for (const RoutedAlert& alert : rule.alerts)
        if (alert.isLikely)
            jobs.insert(routing.jobOf(alert));
    return std::ranges::all_of(
        routing.targets, [&](const deploy::TargetClass& targets) { return jobs.contains(targets.job); });
}

/// Returns the user's rules whose alerts lack a label of their targets that a route asks for, by that label.
std::map<std::string, std::set<std::string>> findDroppedLabels(const AlertRouting& routing)
{
    std::set<std::pair<std::string_view, std::string_view>> wanted;
    for (const RouteRow& row : routing.rows)
        for (const model::Matcher& matcher : row.matchers)
            if (matcher.isEqual())
                wanted.emplace(matcher.name(), matcher.value());
    std::map<std::string, std::set<std::string>> out;
    for (const RoutedRule& rule : routing.rules)
        for (const RoutedAlert& alert : rule.alerts) {
            if (rule.isAdded || !alert.targets || !alert.isLikely)
                continue;
            for (const auto& label : routing.targets[*alert.targets].labels)
                if (wanted.contains(label) && !alert.delivery.alerts.begin()->has(label.first))
                    out[std::string(label.first)].insert(rule.name);
        }
    return out;
}

} // namespace

std::string describeRouteCondition(const RouteRow& row)
{
    if (!row.matchers.empty())
        return joined(row.matchers, ", ", describeRouteMatcher);
    if (!row.number.empty())
        return I18n::tr("all alerts");
    return row.missesContinuedAlerts ? I18n::tr("Default route, if no other matches") : I18n::tr("Default route");
}

std::string describeRouteObstacle(const RouteRow& row)
{
    switch (row.obstacle) {
    case RouteRow::Obstacle::EarlierRoute:
        return I18n::tr("None. A route above takes them first, or keeps them out.");
    case RouteRow::Obstacle::UnknownJob:
        return I18n::tr("None. No job has this name.");
    case RouteRow::Obstacle::OtherLabels:
        return I18n::tr("None. No rule or target gives an alert these labels.");
    case RouteRow::Obstacle::MissingData:
        return I18n::tr("Not known. The files do not show all labels of the targets.");
    case RouteRow::Obstacle::None:
        break;
    }
    return {};
}

std::vector<AlertSelection> listArrivals(const AlertRouting& routing)
{
    std::vector<AlertSelection> out(routing.rows.size());
    for (std::size_t i = 0; i < routing.rules.size(); ++i) {
        const RoutedRule& rule = routing.rules[i];
        // One caveat names these guesses, which would lengthen many rows.
        const bool omitsGuesses =
            rule.isExact && std::ranges::any_of(rule.alerts, &RoutedAlert::isLikely) && routing.doReceiversDiffer(rule);
        for (std::size_t k = 0; k < rule.alerts.size(); ++k)
            for (const std::size_t row : rule.alerts[k].rows)
                if ((routing.rows[row].notifies || routing.receiversOf(rule.alerts[k]).empty()) &&
                    !(omitsGuesses && awaitsExporter(routing, rule.alerts[k])))
                    out[row][i].insert(k);
    }
    return out;
}

AlertSelection listUndeliveredAlerts(const AlertRouting& routing)
{
    AlertSelection out;
    for (std::size_t i = 0; i < routing.rules.size(); ++i)
        for (std::size_t k = 0; k < routing.rules[i].alerts.size(); ++k)
            if (const RoutedAlert& alert = routing.rules[i].alerts[k];
                routing.receiversOf(alert).empty() && (alert.delivery.areRoutesKnown || routing.rows.empty()))
                out[i].insert(k);
    return out;
}

std::string describeAlerts(const AlertRouting& routing, const AlertSelection& alerts, std::size_t namesMax)
{
    std::vector<std::string> whole, added;
    RulesByJobs likely, possible;
    for (const auto& [index, selected] : alerts) {
        const RoutedRule& rule = routing.rules[index];
        const bool isWhole = selected.size() == rule.alerts.size();
        if (rule.isAdded) {
            added.push_back(rule.name);
        } else if (isWhole && !routing.doReceiversDiffer(rule)) {
            whole.push_back(rule.name);
        } else if (isWhole && firesForAllJobs(routing, rule)) {
            likely.add(I18n::tr("all jobs"), rule.name);
        } else {
            likely.add(describeAlertJobs(routing, rule, selected, true), rule.name);
            possible.add(describeAlertJobs(routing, rule, selected, false), rule.name);
        }
    }
    std::vector first{joinFirstNames(whole, namesMax),
        added.size() > 1 ? formatText(I18n::tr("%1 rules about the pair"), {std::to_string(added.size())})
                         : joined(added)};
    std::erase(first, "");
    std::vector parts{joined(first)};
    likely.describe(I18n::tr("%1 of %2", "alerts, and their jobs"), namesMax, parts);
    possible.describe(I18n::tr("perhaps %1 of %2", "alerts, and their jobs"), namesMax, parts);
    std::erase(parts, "");
    return joined(parts, "; ");
}

std::vector<std::string> listRoutingCaveats(const AlertRouting& routing)
{
    constexpr std::size_t namesMax = 6;
    std::vector<std::string> silent, inexact, incomplete, out;
    for (const RoutedRule& rule : routing.rules) {
        if (!rule.isComplete)
            incomplete.push_back(rule.name);
        if (!rule.isAdded && (rule.alerts.empty() || !rule.isExact))
            (rule.alerts.empty() ? silent : inexact).push_back(rule.name);
    }
    auto unrouted = routing.receivers;
    for (const RouteRow& row : routing.rows)
        unrouted.erase(row.receiver);
    const auto add = [&](const std::string& pattern, const std::vector<std::string>& names) {
        if (!names.empty())
            out.push_back(formatText(pattern, {joinFirstNames(names, namesMax)}));
    };
    add(I18n::tr("No route leads to the receiver %1."), {unrouted.begin(), unrouted.end()});
    add(I18n::tr("Never sent, because no target matches or relabelling drops it: %1."), silent);
    add(I18n::tr("May take another route, because its expression can change labels: %1."), inexact);
    add(I18n::tr("Evaluated only for some targets, because too many have different labels: %1."), incomplete);
    if (std::string request = askForExporters(routing, namesMax); !request.empty())
        out.push_back(std::move(request));
    for (const auto& [label, rules] : findDroppedLabels(routing))
        out.push_back(formatText(
            I18n::tr(
                "The alerts of %1 lack the label %2 of their targets, which a route asks for. Keep it with by (%2)."),
            {joinFirstNames({rules.begin(), rules.end()}, namesMax), label}));
    return out;
}

std::string describeLosses(const AlertRouting& before, const std::vector<RoutingLoss>& losses)
{ // If there are many, each receiver gets one line, and a second for the alerts that nobody would get.
    constexpr std::size_t separateLinesMax = 4;
    std::vector<RoutingLoss> merged;
    for (const RoutingLoss& loss : losses) {
        auto entry = std::ranges::find_if(merged, [&](const RoutingLoss& other) {
            return losses.size() > separateLinesMax && other.receiver == loss.receiver &&
                other.remainingReceivers.empty() == loss.remainingReceivers.empty();
        });
        if (entry == merged.end())
            entry = merged.insert(entry, loss);
        entry->remainingReceivers.insert(loss.remainingReceivers.begin(), loss.remainingReceivers.end());
        for (const auto& [rule, alerts] : loss.alerts)
            entry->alerts[rule].insert(alerts.begin(), alerts.end());
    }
    return joined(merged, "\n", [&](const RoutingLoss& loss) {
        const std::string outcome = loss.remainingReceivers.empty()
            ? I18n::tr("Nobody would get them.")
            : formatText(I18n::tr("They would go to %1."), {joined(loss.remainingReceivers)});
        return formatText(
                   I18n::tr("This takes alerts from %1: %2."), {loss.receiver, describeAlerts(before, loss.alerts)}) +
            " " + outcome;
    });
}

std::string describePartEffect(const AlertRouting& routing, const lab::DesignPart& part)
{
    using enum lab::PartKind;
    if (!lab::serverKindOf(part.kind) || part.kind == Inhibition)
        return {};
    AlertSelection arrivals;
    std::set<std::string> receivers;
    for (std::size_t i = 0; i < routing.rules.size(); ++i)
        for (std::size_t k = 0; k < routing.rules[i].alerts.size(); ++k) {
            const RoutedAlert& alert = routing.rules[i].alerts[k];
            if (part.kind == Receiver && routing.receiversOf(alert).contains(part.name))
                arrivals[i].insert(k);
            if ((part.kind == Rule && routing.rules[i].name == part.name) ||
                ((part.kind == Targets || part.kind == Probe) && alert.targets &&
                    routing.targets[*alert.targets].job == part.name))
                receivers.merge(routing.receiversOf(alert));
        }
    if (part.kind == Receiver)
        return arrivals.empty() ? I18n::tr("No alert of this design reaches it.")
                                : formatText(I18n::tr("These rules reach it: %1"), {describeAlerts(routing, arrivals)});
    return receivers.empty() ? I18n::tr("No receiver gets an alert from it.")
                             : formatText(I18n::tr("Its alerts can reach: %1"), {joined(receivers)});
}

} // namespace halab::convert
