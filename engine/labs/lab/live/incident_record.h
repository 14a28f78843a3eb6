#pragma once

// Keeps for LabSession what the end of an incident needs from its beginning: the lines among which the student finds
// the evidence, which their repair changes, and the timeline, which the views do not get while the incident is open.

#include "exercise/incident_report.h"
#include "host/host.h"
#include "lab/session.h"
#include "lab/words/step_story.h"

namespace halab::lab {

class Fleet;

class IncidentRecord {
public:
    /// All arguments must outlive this object.
    IncidentRecord(Session& session, const Fleet& fleet, Host& student);

    void onEvent(const Event& event);
    /// Returns nullptr until the servers have answered, shortly after the lab is ready.
    const EvidenceLines& lines() const { return m_completeLines; }
    /// Returns the timeline, which takes no further events.
    std::shared_ptr<const StoryBuilder> finishStory();

private:
    void scheduleCapture();
    void addSettings();
    void addLogs();
    /// Asks each server from this slot on.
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
    std::shared_ptr<StoryBuilder> m_story = std::make_shared<StoryBuilder>();
    std::size_t m_captureCount = 0;
    bool m_hasChanged = false; ///< True once the student has changed more than the state of an app.
    bool m_isStoryFinished = false;
    Timer m_timer;
};

} // namespace halab::lab
