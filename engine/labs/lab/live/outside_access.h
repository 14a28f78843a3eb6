#pragma once

// Serves a student who works on the nodes from outside HA Lab, with a browser, amtool or curl. It tells the nodes'
// pages about the lab, and keeps the lab's own pauses from holding up a change that the student has made there.

#include "cluster/nodes/fleet.h"
#include "host/http/message.h"
#include "lab/live/session_view.h"
#include "lab/live/stop_points.h"

#include <optional>
#include <set>
#include <string>

namespace halab::lab {

class OutsideAccess {
public:
    /// `student` is the session's own host. All arguments must outlive this object.
    OutsideAccess(World& world, Host& student, const Fleet& fleet, const SessionView& view, const Runner& runner,
        StopPoints& stops);
    ~OutsideAccess();
    OutsideAccess(const OutsideAccess&) = delete;
    OutsideAccess& operator=(const OutsideAccess&) = delete;

    /// Pauses the world at the latest stop point. If the lab has chosen that point, a change from outside resumes it.
    void pauseWorld();
    /// Called when the user pauses or resumes the lab. Only the user ends such a pause.
    void onUserSetsSpeed() { m_speedBeforePause = 0; }
    /// Called when the student acts on a node in HA Lab itself. The lab may then choose pauses again.
    void onStudentActsInside() { m_stops.setSuspended(false); }
    /// Returns true once at the start of a step whose button the lab presses for a student who works from outside.
    bool takeUnattendedPlay();
    /// Adds the node and the URL to each step of `guide` that can be done in a browser.
    void linkBrowserWays(GuideView& guide, const Evidence& evidence) const;

private:
    std::optional<http::Response> handle(const std::string& node, const http::Request& request);
    /// Returns what page.js shows of the lab on the page of `node`, as JSON.
    std::string describeLab(const std::string& node) const;

    World& m_world;
    Host& m_student;
    const Fleet& m_fleet;
    const SessionView& m_view;
    const Runner& m_runner;
    StopPoints& m_stops;
    double m_speedBeforePause = 0; ///< 0 unless the world stands at a pause that the lab has chosen.
    const Step* m_lastStep = nullptr; ///< The current step at the last call of takeUnattendedPlay().
    std::set<std::pair<const Step*, std::string>> m_listedSilences; ///< The steps and nodes that were reported.
};

} // namespace halab::lab
