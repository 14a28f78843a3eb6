#pragma once

// Replays a share link incrementally in its own simulated world, from files in memory and within the limits of link.h.
// If the lab or the engine has changed since the link was made, each action is still performed at its recorded time.

#include "lab/journal/journaled_session.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <memory>
#include <optional>
#include <string>

namespace halab::links {

/// The state at the end of a link's replay.
struct Arrival {
    lab::RecordedLab lab;
    /// Has the positions of this replay, so that replaying the journal reproduces it exactly.
    lab::journal::Journal journal;
    lab::journal::Place place;
    std::uint64_t digest = 0;
    std::string recording = {}; ///< The content of a recording file. Only set for a link to a finding.
};

/// Replays one link. It must only be used on the thread that first calls advance().
class LinkPlayer {
public:
    /// `computeBudget` limits the real time that the replay may take.
    LinkPlayer(Link link, std::string labsFolder, Duration work = workMax);

    /// Replays for about 80 ms. Returns std::nullopt if more calls are needed, otherwise the result or an error with a
    /// message for the user.
    std::optional<Result<Arrival>> advance();
    double done() const; ///< Returns the progress from 0 to 1.

private:
    Status open();
    Result<bool> goOn(); ///< Runs a few simulation steps. Returns true if the replay is complete.
    bool passTo(const lab::journal::Place& place);
    Result<Arrival> arrive();

    Link m_link;
    std::string m_labsFolder;
    Duration m_workLeft;
    lab::RecordedLab m_lab;
    std::unique_ptr<lab::journal::JournaledSession> m_run;
    lab::journal::Journal m_done; ///< The entries that were replayed so far, with their positions in this replay.
};

/// Calls advance() on a LinkPlayer or LinkMaker until it finishes, and returns its result.
template <class Job> auto finished(Job job)
{
    for (;;)
        if (auto result = job.advance())
            return std::move(*result);
}

} // namespace halab::links
