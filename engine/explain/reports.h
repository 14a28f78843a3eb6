#pragma once

// What each Alertmanager was told of each alert, in order: that it fires, or that it is resolved.

#include "explain/record.h"

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

inline bool saysFiring(const Fact& report) { return report.alerts.front().isFiring; }

class Reports {
public:
    using List = std::span<const Fact* const>;

    explicit Reports(const Record& record);

    /// Those about an alert that the member of a fact got before that fact, and those after it.
    List before(const Fact& fact, const AlertMark& alert) const;
    List after(const Fact& fact, const AlertMark& alert) const;
    /// The one that the member believed then; null for none.
    const Fact* last(const Fact& fact, const AlertMark& alert) const;
    /// The one since which all have said what the last one says; null for none, or if it came before `since`.
    const Fact* lastChange(const Fact& fact, const AlertMark& alert, const Fact* since = nullptr) const;

private:
    List all(const std::string& member, const AlertMark& alert) const;

    std::map<std::pair<std::string, std::string>, std::vector<const Fact*>> m_reports; ///< by member and alert
};

} // namespace halab::explain
