#pragma once

// Plays a link in a simulated world of its own, from files in memory, piece by piece and within the bounds of link.h.
// Where the lab or the engine has changed since, each action is done at its time all the same.

#include "lab/journal/journaled_session.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <memory>
#include <optional>
#include <string>

namespace halab::links {

/// Where a link has led.
struct Arrival {
    lab::RecordedLab lab;
    lab::journal::Journal journal; ///< with the places of this run: journal::repeat() brings it back exactly
    lab::journal::Place place;
    std::uint64_t digest = 0;
    std::string recording = {}; ///< of a finding, as the bytes of a file
};

/// It belongs to the thread that calls advance() first.
class LinkPlayer {
public:
    /// `work`: how long the machine may compute.
    LinkPlayer(Link link, std::string labsFolder, Duration work = workMax);

    /// Computes for some hundredths of a second. The last call has the result; the error is a sentence.
    std::optional<Result<Arrival>> advance();
    double done() const; ///< from 0 to 1

private:
    Status open();
    Result<bool> goOn(); ///< true: it is there
    bool passTo(const lab::journal::Place& place);
    Result<Arrival> arrive();

    Link m_link;
    std::string m_labsFolder;
    Duration m_workLeft;
    lab::RecordedLab m_lab;
    std::unique_ptr<lab::journal::JournaledSession> m_run;
    lab::journal::Journal m_done; ///< the link's entries that are done, at the places of this run
};

/// All pieces of a LinkPlayer or a LinkMaker at once.
template <class Job> auto finished(Job job)
{
    for (;;)
        if (auto result = job.advance())
            return std::move(*result);
}

} // namespace halab::links
