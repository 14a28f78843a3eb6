#pragma once

// What a drill sees of one run: little enough to pass it from one process to another. Times count from the start of
// the cluster.

#include "base/result.h"
#include "drill/failure.h"
#include "explain/deliveries.h"
#include "host/trace.h"

#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab::drill {

/// One attempt of an Alertmanager.
struct Notification {
    Duration at{}; ///< when the receiver had it; else when it left
    std::string sender, receiver, integration;
    std::string node = {}; ///< of the receiver; empty: it did not arrive, or was refused
    std::optional<std::size_t> alert = {}; ///< the test alert whose own group it is
    std::string group = {}; ///< its key, where it is no such group
    std::vector<std::string> names = {}; ///< of its firing alerts then, once the sender had an answer
    int firing = 0, resolved = 0;
};

struct Seen {
    std::vector<Notification> notifications; ///< in the order in which they left
    std::map<std::string, Duration> fired; ///< the user's own alerts, and when a Prometheus last began to fire each
    std::vector<std::string> silences; ///< comments of those that an Alertmanager has taken
    Duration until{}, end{}; ///< see Run
};

std::string packed(const Seen& seen);
Result<Seen> unpacked(std::string_view bytes);

/// Folds a trace into what is seen.
class Witness {
public:
    static constexpr std::size_t notificationsMax = 50'000; ///< of one run; later ones are not seen
    /// Of the events that it needs.
    static std::array<std::string_view, 5> kinds();

    void hear(const Event& event);
    Seen& seen() { return m_seen; }

private:
    void hearSend(const Event& event, Duration at);

    Seen m_seen;
    std::map<EventId, std::size_t> m_byEvent; ///< places in Seen::notifications
    explain::Deliveries m_deliveries;
};

} // namespace halab::lab::drill
