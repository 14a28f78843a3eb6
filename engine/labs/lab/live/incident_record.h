#pragma once

// Records two things for LabSession while an incident is open. The first is a text snapshot of the servers' settings,
// logs and metrics before the repair, from which the student picks the evidence. The second is the timeline for the
// debrief, because the views get no revealing events during the incident.

#include "exercise/incident_report.h"
#include "host/host.h"
#include "lab/session.h"
#include "lab/words/step_timeline.h"

namespace halab::lab {

class Fleet;

class IncidentRecord {
public:
    /// All arguments must outlive this object.
    IncidentRecord(Session& session, const Fleet& fleet, Host& student);

    void onEvent(const Event& event);
    /// Returns the candidate evidence lines. Returns nullptr until the first capture is complete.
    const EvidenceLines& lines() const { return m_completeLines; }
    /// Stops adding events to the timeline, and returns it.
    std::shared_ptr<const StepTimelineBuilder> finishTimeline();

private:
    void scheduleCapture();
    void addSettings();
    void addLogs();
    /// Fetches the metrics and rules of the servers one after another, starting at this index of Fleet::slots().
    void addResponses(std::size_t slotIndex);
    void addLoadedRules(const std::string& node, const std::string& response);
    /// Calls `use` with the body of the response, or with a text that says that there was none.
    void fetch(const std::string& node, const char* path, const std::function<void(const std::string&)>& use);
    void addLine(const std::string& node, const std::string& source, std::string_view text);

    Session& m_session;
    const Fleet& m_fleet;
    Host& m_student;
    std::vector<std::string> m_lines;
    EvidenceLines m_completeLines;
    std::shared_ptr<StepTimelineBuilder> m_timeline = std::make_shared<StepTimelineBuilder>();
    std::size_t m_captureCount = 0;
    bool m_hasChanged = false; ///< True once the student has changed more than the state of an app.
    bool m_isTimelineFinished = false;
    Timer m_timer;
};

} // namespace halab::lab
