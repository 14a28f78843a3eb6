#pragma once

// Replays a share link incrementally in its own simulated world, from files in memory and within the limits of link.h.
// Each action is performed at its recorded time. If the exercise has changed since, an action may come before its step
// has begun, and be lost. The link is then replayed once more, with such actions and all later ones postponed.

#include "lab/journal/journaled_session.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <memory>
#include <optional>
#include <string>

namespace halab::share {

/// The result of replaying the lab run that a share link describes.
struct LinkReplayResult {
    lab::RecordedLab lab;
    /// The replayed journal. Its entries carry the positions at which they ran in this replay, so that replaying it
    /// again gives exactly the same run.
    lab::journal::Journal journal;
    lab::journal::JournalPosition position;
    std::uint64_t traceDigest = 0;
    bool hasLinkedStep = false; ///< True if the exercise has the step that ShareLink::stepId names.
    /// The replayed run, as the content of a recording file. Set only if the share link points to a finding of a
    /// failure drill.
    std::string recording = {};
};

/// Replays the lab run that a shared link (ShareLink) describes. Use the player only on the thread that first calls
/// advance().
class LinkPlayer {
public:
    /// Prepares to replay the run that `link` describes. `computeBudget` limits the real time that the replay may take.
    LinkPlayer(ShareLink link, std::string labsFolder, Duration computeBudget = computeTimeMax);

    /// Replays for about 80 ms. Returns std::nullopt if more calls are needed, otherwise the result or an error with a
    /// message for the user.
    std::optional<Result<LinkReplayResult>> advance();
    double progress() const; ///< Returns the progress from 0 to 1.

private:
    Status openSession();
    Result<bool> replayBatch(); ///< Runs a few simulation steps. Returns true if the replay is complete.
    bool advanceTowards(const lab::journal::JournalPosition& position);
    bool isEarly(const lab::journal::JournalEntry& entry) const;
    bool restartWithPostponedActions();
    Result<LinkReplayResult> makeResult();

    ShareLink m_link;
    std::string m_labsFolder;
    Duration m_computeBudgetLeft;
    lab::RecordedLab m_lab;
    std::unique_ptr<lab::journal::JournaledSession> m_session;
    /// The journal entries (recorded inputs to the lab) that have been replayed so far. Each entry has its position in
    /// this replay, not in the original run.
    lab::journal::Journal m_replayedJournal;
    std::optional<int> m_solvedStep; ///< The latest step whose solution was started.
    bool m_hasEarlyAction = false;
    std::optional<Duration> m_delay; ///< How far the remaining actions are postponed. Only set in the second replay.
};

/// Calls advance() on a LinkPlayer or LinkMaker until it finishes, and returns its result.
template <class Job> auto runToCompletion(Job job)
{
    for (;;)
        if (auto result = job.advance())
            return std::move(*result);
}

} // namespace halab::share
