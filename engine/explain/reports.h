#pragma once

// An index of the firing and resolved updates that each Alertmanager received for each alert.

#include "explain/record.h"

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace halab::explain {

/// Returns true if the alert of an AlertReceived event is firing.
inline bool saysFiring(const Fact& report) { return report.alerts.front().isFiring; }

class Reports {
public:
    using List = std::span<const Fact* const>;

    explicit Reports(const Record& record);

    /// Returns the updates of `alert` that `event.member` received before `event`, oldest first.
    List before(const Fact& fact, const AlertMark& alert) const;
    /// Returns the updates of `alert` that `event.member` received from `event` on, oldest first.
    List after(const Fact& fact, const AlertMark& alert) const;
    /// Returns the member's latest update of `alert` before `event`, or nullptr.
    const Fact* last(const Fact& fact, const AlertMark& alert) const;
    /// Returns the update that put `alert` in the state that it had at `event`, or nullptr if there is none or it
    /// precedes `since`.
    const Fact* lastChange(const Fact& fact, const AlertMark& alert, const Fact* since = nullptr) const;

private:
    List all(const std::string& member, const AlertMark& alert) const;

    std::map<std::pair<std::string, std::string>, std::vector<const Fact*>> m_reports; ///< by member and alert
};

} // namespace halab::explain
