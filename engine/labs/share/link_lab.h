#pragma once

// Loads the lab of a share link, and creates link drafts. A draft still has all files and all secrets; LinkMaker
// (link_maker.h) turns it into a link.

#include "drill/scenario.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <string>

namespace halab::share {

/// Loads the files that the lab in `folder` uses, with its texts in the user's language.
Result<lab::RecordedLab> loadLabFromFolder(const std::string& folder, const std::string& timing);
/// Returns the lab that is embedded in the link. If the link has no files, loads the named exercise from `labsFolder`.
Result<lab::RecordedLab> loadLinkLab(const ShareLink& link, const std::string& labsFolder);

/// Writes the lab's files below `folder`. Returns the lab's folder, whose path isFromLink() recognizes.
Result<std::string> writeLinkLab(const lab::RecordedLab& lab, const std::string& folder);
/// Returns whether the session's lab came from a link. Such a lab runs only in the simulated world, and is neither
/// saved nor counted as progress.
bool isFromLink(const lab::SessionOptions& options);

/// Builds the contents of a share link that opens the exercise at the step `stepId`.
ShareLink makeStepDraft(const lab::RecordedLab& lab, std::uint64_t seed, const std::string& stepId);
/// Builds the contents of a share link that opens a user's own cluster. `files` are the lab files that define the
/// cluster's nodes.
ShareLink makeClusterDraft(const std::string& labId, const LinkFiles& files, std::uint64_t seed);
/// Returns a draft of a link that replays `journal` up to `until`.
ShareLink makeMomentDraft(
    const lab::RecordedLab& lab, lab::journal::Journal journal, const lab::journal::JournalPosition& until);
/// Builds the contents of a share link that replays the drill run in which `finding` occurred.
ShareLink makeFindingDraft(const drill::Scenario& scenario, const drill::DrillFinding& finding);

} // namespace halab::share
