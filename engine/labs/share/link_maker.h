#pragma once

// Turns a draft (link_lab.h) into a share link: redacts its secrets, and replays the result as the recipient will.

#include "share/link_player.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::share {

struct CreatedLink {
    ShareLink link;
    /// The encoded link, which follows the "#" of the URL.
    std::string fragment = {};
    std::string title = {}; ///< The title of the lab.
    std::vector<std::string> removals = {}; ///< A line for each redaction. The lines contain no secrets.
    /// True if replaying the link was seen to differ from the original run that is being shared.
    bool divergesFromDraft = false;
};

/// Creates a link incrementally. It must only be used on the thread that first calls advance().
class LinkMaker {
public:
    /// Prepares to create a link from `draft`. If the draft's lab is an unmodified exercise in `labsFolder`, the link
    /// holds the exercise's name instead of its files.
    LinkMaker(ShareLink draft, std::string labsFolder);

    /// Works for one short time slice. Returns std::nullopt if more calls are needed, otherwise the link or an error.
    std::optional<Result<CreatedLink>> advance();
    /// Returns the progress from 0 to 1.
    double progress() const;

private:
    Status redactAndStartReplay();
    void applyReplayResult(const LinkReplayResult& replay);
    bool startReplayWithoutReads();

    CreatedLink m_result;
    std::string m_labsFolder;
    std::unique_ptr<LinkPlayer> m_player;
    bool m_isReplayingWithoutReads = false;
};

/// Returns whether the entry is a GET request or the cancellation of a request.
bool isReadOnlyEntry(const lab::journal::JournalEntry& entry);

} // namespace halab::share
