#include "explain/reports.h"

#include <algorithm>

namespace halab::explain {

Reports::Reports(const Record& record)
{
    std::map<std::pair<std::string, std::string>, std::vector<std::string>> ids; // by member and name
    for (const auto& fact : record.facts) {
        if (fact.what != What::AlertCame || fact.alerts.empty())
            continue;
        const auto& alert = fact.alerts.front();
        auto& reports = m_reports[{fact.member, alert.name + "\n" + alert.id}];
        if (reports.empty())
            ids[{fact.member, alert.name}].push_back(alert.id);
        reports.push_back(&fact);
    }
    // A flush may omit the fingerprint, so also index by name alone if the name is unique.
    for (const auto& [key, its] : ids) {
        const auto& [member, name] = key;
        if (its.size() == 1)
            m_reports.try_emplace({member, name + "\n"}, m_reports.at({member, name + "\n" + its.front()}));
    }
}

Reports::List Reports::all(const std::string& member, const AlertMark& alert) const
{
    const auto found = m_reports.find({member, alert.name + "\n" + alert.id});
    return found == m_reports.end() ? List() : List(found->second);
}

// Events are stored in one vector sorted by time, so pointers compare chronologically.

Reports::List Reports::before(const Fact& fact, const AlertMark& alert) const
{
    const auto reports = all(fact.member, alert);
    return {reports.begin(), std::ranges::lower_bound(reports, &fact)};
}

Reports::List Reports::after(const Fact& fact, const AlertMark& alert) const
{
    return all(fact.member, alert).subspan(before(fact, alert).size());
}

const Fact* Reports::last(const Fact& fact, const AlertMark& alert) const
{
    const auto reports = before(fact, alert);
    return reports.empty() ? nullptr : reports.back();
}

const Fact* Reports::lastChange(const Fact& fact, const AlertMark& alert, const Fact* since) const
{
    const auto reports = before(fact, alert);
    const Fact* out = nullptr;
    for (auto it = reports.rbegin(); it != reports.rend() && saysFiring(**it) == saysFiring(*reports.back()); ++it) {
        if (since != nullptr && *it < since)
            return nullptr;
        out = *it;
    }
    return out;
}

} // namespace halab::explain
