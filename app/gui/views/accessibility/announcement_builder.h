#pragma once

// Turns lab snapshots and events into sentences for a screen reader, as the spoken equivalent of the topology view.
// Used by Announcer.

#include "exercise/snapshot.h"

#include <QString>
#include <QStringList>

#include <map>
#include <string>

namespace halab::app {

/// How much is announced to a screen reader. The user chooses the level.
enum class AnnouncementVerbosity {
    /// The screen reader announces only the exercise guide: its steps, its checks and what is blocking progress.
    Steps,
    /// Announces the guide's steps and checks, the events marked on the timeline, and the exercise's narration.
    MainEvents,
    /// Announces the guide, the timeline's events, the narration, and every network message except scrapes and probes.
    Everything,
};

class AnnouncementBuilder {
public:
    void setVerbosity(AnnouncementVerbosity verbosity) { m_verbosity = verbosity; }
    AnnouncementVerbosity verbosity() const { return m_verbosity; }

    /// Returns the sentences that announce what has changed. The first snapshot of a lab announces the current step.
    QStringList announcementsFor(const lab::Snapshot& snapshot);
    QStringList announcementsFor(const std::vector<Event>& events) const;
    void clear() { *this = AnnouncementBuilder(m_verbosity); }

    explicit AnnouncementBuilder(AnnouncementVerbosity verbosity = AnnouncementVerbosity::MainEvents)
        : m_verbosity(verbosity)
    {
    }

private:
    void appendStepAnnouncements(const lab::GuideView& guide, QStringList& out);

    AnnouncementVerbosity m_verbosity;
    std::string m_lastStepId;
    std::string m_lastWaitingFor;
    std::uint64_t m_lastNarrationNumber = 0;
    std::map<std::string, std::string> m_lastCheckTexts; ///< The last announced text of each check and question, by ID.
    bool m_isFinished = false;
};

} // namespace halab::app
