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
enum class Verbosity {
    Steps, ///< Only the guide: steps, checks and what is blocking progress.
    MainEvents, ///< Also the events marked on the timeline, and the exercise's narration.
    Everything, ///< Also every network message except scrapes and probes.
};

class Teller {
public:
    void setVerbosity(Verbosity verbosity) { m_verbosity = verbosity; }
    Verbosity verbosity() const { return m_verbosity; }

    /// Returns the sentences that announce what has changed. The first snapshot of a lab announces the current step.
    QStringList newsOf(const lab::Snapshot& snapshot);
    QStringList newsOf(const std::vector<Event>& events) const;
    void clear() { *this = Teller(m_verbosity); }

    explicit Teller(Verbosity verbosity = Verbosity::MainEvents)
        : m_verbosity(verbosity)
    {
    }

private:
    void tellStep(const lab::GuideView& guide, QStringList& out);

    Verbosity m_verbosity;
    std::string m_step;
    std::string m_waiting, m_error;
    std::uint64_t m_narrationNumber = 0;
    std::map<std::string, std::string> m_checks; ///< The last announced text of each check and question, by ID.
    bool m_isFinished = false;
};

} // namespace halab::app
