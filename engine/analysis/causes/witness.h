#pragma once

// What the trace of a finding's run says about its alert, and about the nodes on the alert's way.

#include "base/result.h"
#include "drill/report.h"
#include "drill/scenario.h"
#include "explain/trace.h"
#include "host/trace.h"

#include <initializer_list>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

using SeenEvents = std::vector<const Event*>;

class Witness {
public:
    /// Repeats the run. Of alerts and their groups it keeps the finding's: its test alert, all test alerts where it
    /// names none, and for `noticed` those that the failure made fire or wait.
    static Result<Witness> of(const lab::drill::Scenario& scenario, const lab::drill::Finding& finding);

    /// In the order of time, which counts from the start of the cluster.
    SeenEvents all(std::string_view kind, Duration from = {}, Duration to = Duration::max()) const;
    /// The last one of these kinds at a node until then; null for none.
    const Event* last(const std::string& node, std::initializer_list<std::string_view> kinds, Duration to) const;
    bool isAway(const std::string& node, Duration at) const; ///< stopped, killed or paused
    Duration lastHeartbeat() const { return m_lastHeartbeat; } ///< that a receiver took; 0 = none
    /// For a finding about a duplicate, returns the cause that *Why?* gives for it.
    const std::optional<explain::NotificationCause>& duplicateCause() const { return m_duplicateCause; }

    static Duration timeOf(const Event& event);
    /// Of an event's field `labels`, or of a group's key.
    static model::Labels labelsIn(std::string_view text);

private:
    std::vector<Event> m_events;
    Duration m_lastHeartbeat{};
    std::optional<explain::NotificationCause> m_duplicateCause;
};

} // namespace halab::deploy
