#pragma once

// What happens, in the sentences that a screen reader says: what the picture shows to those who see it. How much of it
// is a choice of whoever listens.

#include "exercise/snapshot.h"

#include <QString>
#include <QStringList>

#include <map>
#include <string>

namespace halab::app {

enum class Verbosity {
    Steps, ///< the guide: steps, checks, what is in the way
    MainEvents, ///< also what the time line marks, and what the exercise says about it
    Everything, ///< also each message that travels, but for scrapes and probes
};

class Teller {
public:
    void setVerbosity(Verbosity verbosity) { m_verbosity = verbosity; }
    Verbosity verbosity() const { return m_verbosity; }

    /// What is new in these; the first snapshot of a lab says where one is.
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
    std::string m_step; ///< the one that was told last
    std::string m_waiting, m_error;
    std::uint64_t m_narrationNumber = 0;
    std::map<std::string, std::string> m_checks; ///< by id: what it said last
    bool m_isFinished = false;
};

} // namespace halab::app
