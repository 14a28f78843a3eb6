#pragma once

// What is known about alerts beside themselves: who silences or inhibits them.
// Source: Alertmanager 0.25 types/types.go, memMarker (spec §3.9).

#include "alertmanager/traits.h"
#include "exposition/registry.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

enum class AlertState { Unprocessed, Active, Suppressed };

std::string_view alertStateName(AlertState state); ///< "unprocessed", "active", "suppressed"

struct AlertStatus {
    AlertState state = AlertState::Unprocessed;
    std::vector<std::string> silencedBy; ///< ids, sorted
    std::vector<std::string> inhibitedBy; ///< fingerprints, 16 hex digits
};

class Marker {
public:
    /// Registers alertmanager_marked_alerts, which 0.33 has no more.
    explicit Marker(exposition::Registry& metrics, const Traits& traits);

    /// Each returns the status as it is then, until the next call for another alert.
    const AlertStatus& setSilenced(std::uint64_t fingerprint, std::vector<std::string> ids);
    const AlertStatus& setInhibited(std::uint64_t fingerprint, std::vector<std::string> fingerprints);
    AlertStatus status(std::uint64_t fingerprint) const;
    const std::map<std::uint64_t, AlertStatus>& statuses() const { return m_statuses; }
    void remove(std::uint64_t fingerprint);

private:
    using Statuses = std::map<std::uint64_t, AlertStatus>;
    AlertStatus& at(std::uint64_t fingerprint);

    Statuses m_statuses;
    Statuses::value_type* m_last = nullptr; ///< the one that was set last: an alert is asked about several times in a row
};

} // namespace halab::alertmanager
