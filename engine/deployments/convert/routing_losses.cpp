#include "convert/routing_losses.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace halab::convert {

using exports::AlertRouting, exports::RoutedAlert, exports::RoutedRule, exports::RouteRow;

namespace {

/// Translates names from before an edit. If exactly one has gone and one is new, it has been renamed.
class Renaming {
public:
    Renaming(const std::set<std::string>& before, const std::set<std::string>& after)
    {
        std::ranges::set_difference(before, after, std::back_inserter(m_gone));
        std::ranges::set_difference(after, before, std::back_inserter(m_added));
    }

    std::string operator()(const std::string& name) const
    {
        return m_gone.size() == 1 && m_added.size() == 1 && name == m_gone.front() ? m_added.front() : name;
    }

private:
    std::vector<std::string> m_gone, m_added;
};

std::set<std::string> listRoutedJobs(const AlertRouting& routing)
{
    std::set<std::string> out;
    for (const deploy::TargetClass& targets : routing.targets)
        out.insert(targets.job);
    return out;
}

std::set<std::string> listOwnRules(const AlertRouting& routing)
{
    std::set<std::string> out;
    for (const RoutedRule& rule : routing.rules)
        if (!rule.isAdded)
            out.insert(rule.name);
    return out;
}

/// Returns, for each class of targets in `before`, the classes in which its targets are in `after`. If none of its
/// addresses is left, these are the classes of the job's new addresses.
std::vector<std::set<std::size_t>> followTargets(const AlertRouting& before, const AlertRouting& after)
{
    const Renaming renamed(listRoutedJobs(before), listRoutedJobs(after));
    const auto addressesOf = [](const deploy::TargetClass& targets) {
        return targets.addresses.empty() ? std::vector<std::string>(1) : targets.addresses;
    };
    std::map<std::pair<std::string, std::string>, std::vector<std::size_t>> formerClasses;
    for (std::size_t i = 0; i < before.targets.size(); ++i)
        for (const std::string& address : addressesOf(before.targets[i]))
            formerClasses[{renamed(before.targets[i].job), address}].push_back(i);
    std::vector<std::set<std::size_t>> out(before.targets.size());
    std::map<std::string, std::set<std::size_t>> newClassesByJob;
    for (std::size_t i = 0; i < after.targets.size(); ++i)
        for (const std::string& address : addressesOf(after.targets[i])) {
            const auto& former = formerClasses[{after.targets[i].job, address}];
            // An address may be listed twice, with different labels.
            const auto same = std::ranges::find(
                former, after.targets[i].labels, [&](std::size_t index) { return before.targets[index].labels; });
            if (former.empty())
                newClassesByJob[after.targets[i].job].insert(i);
            else
                out[same == former.end() ? former.front() : *same].insert(i);
        }
    for (std::size_t i = 0; i < out.size(); ++i)
        if (out[i].empty())
            out[i] = newClassesByJob[renamed(before.targets[i].job)];
    return out;
}

/// Returns the receivers of the rule's alerts for one class of targets, or for all if `targets` is std::nullopt.
std::set<std::string> receiversOfRule(
    const AlertRouting& routing, const RoutedRule& rule, std::optional<std::size_t> targets)
{
    std::set<std::string> out;
    for (const RoutedAlert& alert : rule.alerts)
        if (!targets || !alert.targets || alert.targets == targets)
            out.merge(routing.receiversOf(alert));
    return out;
}

} // namespace

std::vector<RoutingLoss> findRoutingLosses(const AlertRouting& before, const AlertRouting& after)
{
    const Renaming renamedRule(listOwnRules(before), listOwnRules(after)),
        renamedReceiver(before.receivers, after.receivers);
    const auto successors = followTargets(before, after);
    std::map<std::string, const RoutedRule*> rules;
    for (const RoutedRule& rule : after.rules)
        rules[rule.name] = &rule;
    std::map<std::tuple<bool, std::string, std::set<std::string>>, AlertSelection> found;
    const auto compare = [&](std::size_t rule, std::size_t alert, const std::set<std::string>& receivers) {
        for (const std::size_t index : before.rules[rule].alerts[alert].rows) {
            const RouteRow& row = before.rows[index];
            if (const std::string name = renamedReceiver(row.receiver); row.notifies && !receivers.contains(name))
                found[{row.number.empty() && !receivers.empty(), name, receivers}][rule].insert(alert);
        }
    };
    for (std::size_t i = 0; i < before.rules.size(); ++i) {
        const RoutedRule* rule = rules[renamedRule(before.rules[i].name)];
        for (std::size_t k = 0; rule != nullptr && k < before.rules[i].alerts.size(); ++k) {
            const auto targets = before.rules[i].alerts[k].targets;
            if (!targets)
                compare(i, k, receiversOfRule(after, *rule, std::nullopt));
            else
                for (const std::size_t successor : successors[*targets])
                    if (rule->isComplete || std::ranges::contains(rule->alerts, successor, &RoutedAlert::targets))
                        compare(i, k, receiversOfRule(after, *rule, successor));
        }
    }
    std::vector<RoutingLoss> out;
    out.reserve(found.size());
    for (auto& [key, alerts] : found)
        out.push_back({.receiver = std::get<1>(key),
            .remainingReceivers = std::get<2>(key),
            .alerts = std::move(alerts),
            .isExpected = std::get<0>(key)});
    return out;
}

} // namespace halab::convert
