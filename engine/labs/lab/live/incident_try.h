#pragma once

// Carries out the action `try.begin` for LabSession. It removes what earlier outages have left in the servers, and
// notes what can be a cause besides files and flags, so that the simulated copy has it too.

#include "exercise/action.h"
#include "host/host.h"
#include "lab/session.h"

#include <functional>
#include <optional>
#include <vector>

namespace halab::lab {

class Fleet;

class IncidentTry {
public:
    /// All arguments must outlive this object.
    IncidentTry(Session& session, const Fleet& fleet, Host& student);

    /// Waits for nodes that are starting or stopping, and clears their alerts. Then records kind::tryStarted, reads the
    /// state, and calls `done`.
    void begin(std::function<void()> done);
    /// Returns `request` with the state of the latest try in each scripted trial.
    DrillWish adaptDrill(DrillWish request) const;

private:
    void waitForNodes(Time deadline);
    /// Returns false if a node of this kind is a real program, which cannot be made to forget.
    bool forgetAlerts(NodeKind kind) const;
    void captureState();
    void captureSilences(std::size_t slotIndex);

    Session& m_session;
    const Fleet& m_fleet;
    Host& m_student;
    std::function<void()> m_onBegun;
    std::optional<std::vector<Action>> m_state; ///< The actions that recreate the silences and faults of the try.
    Timer m_timer;
};

} // namespace halab::lab
