#pragma once

// Queries the trace of a drill finding's run for events about its alert and the nodes on the alert's path.

#include "base/result.h"
#include "drill/report.h"
#include "drill/scenario.h"
#include "explain/history/trace.h"
#include "host/trace.h"

#include <functional>
#include <initializer_list>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::verdict {

using TraceEventPointers = std::vector<const Event*>;

class TraceQuery {
public:
    /// Repeats the finding's run and records its trace. Alert and group events are retained only for the relevant
    /// alerts. Normally that is the finding's test alert, or all test alerts if the finding names none. For
    /// DrillPromise::Noticed, the relevant alerts are those that the failure made pending or firing.
    static Result<TraceQuery> replay(const drill::Scenario& scenario, const drill::DrillFinding& finding,
        const std::function<bool()>& isCancelled = {});

    /// Returns the events of this kind from `from` to `to` inclusive, oldest first. Times count from the start of the
    /// cluster.
    TraceEventPointers eventsOfKind(std::string_view kind, Duration from = {}, Duration to = Duration::max()) const;
    /// Returns the last event of one of these kinds on `node` up to `to`, or nullptr.
    const Event* lastEvent(const std::string& node, std::initializer_list<std::string_view> kinds, Duration to) const;
    /// Returns true if `node` is stopped, killed or paused at that time.
    bool isUnavailable(const std::string& node, Duration at) const;
    /// Returns when a receiver last accepted a heartbeat before the failures ended, or zero if none did.
    Duration lastHeartbeat() const { return m_lastHeartbeat; }
    /// Returns the cause that the “Why?” page would give, if the finding is about a duplicate notification.
    const std::optional<explain::NotificationCause>& duplicateCause() const { return m_duplicateCause; }

    /// Returns the event's time since the start of the cluster.
    static Duration timeOf(const Event& event);
    /// Parses the labels in an event's `labels` field or in a group key.
    static model::Labels parseLabels(std::string_view text);

private:
    std::vector<Event> m_events;
    Duration m_lastHeartbeat{};
    std::optional<explain::NotificationCause> m_duplicateCause;
};

} // namespace halab::verdict
