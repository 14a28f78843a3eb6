#pragma once

// Leads the simulated copy of a ScriptedTrialRun through two outages of an app, each with its recovery, and judges what
// the pager gets. An outage lasts until every timer that the servers have set for it has run out, so a repair cannot
// postpone a wrong page beyond the trial.

#include "drill/servers.h"
#include "exercise/scripted_trial.h"
#include "lab/session.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

class LongOutages {
public:
    /// `session` runs a trial with ScriptedTrial::outages, and must outlive this object.
    LongOutages(Session& session, const PagerPromises& promises);

    /// Judges the run so far, and stops or starts the app if that is due. Returns std::nullopt until the trial has
    /// ended. Then returns the broken promise as a sentence, or an empty string.
    std::optional<std::string> advance();
    /// Returns the actions that repeat the run so far.
    const std::vector<Action>& actions() const { return m_actions; }

private:
    std::optional<std::string> advanceOutage();
    std::optional<std::string> advanceRecovery();
    /// Stops or starts the app, which begins the next phase. Returns an error's message.
    std::optional<std::string> switchApp();

    /// Returns the notifications about the app since the phase began.
    std::vector<const Event*> pagerMessages() const;
    /// Returns the time from the start of the outage by which each alert of the outage has fired.
    Duration findLastFiringTime() const;
    /// Returns the routes of the aggregation groups that were created during the outage.
    std::vector<alertmanager::RouteOptions> listUsedRoutes() const;
    /// Returns the longest group_wait plus group_interval of the routes in use, plus peerWait().
    Duration findHoldBackTime() const;
    /// Returns the longest repeat_interval or log retention that is below PagerPromises::quietFor, or zero.
    Duration findEarlyReminderTime() const;
    /// Returns the longest --cluster.peer-timeout, multiplied by the highest position in the cluster.
    Duration peerWait() const;
    /// Returns the time after a page or a “resolved” during which a waiting peer may still send the opposite.
    Duration acceptedStaleTime() const;

    Session& m_session;
    PagerPromises m_promises;
    std::string m_app;
    drill::ServerInventory m_servers;
    std::vector<Action> m_actions;
    Time m_phaseStart = zeroTime;
    int m_outageCount = 0; ///< How many outages have begun.
    bool m_isAppDown = false;
};

} // namespace halab::lab
