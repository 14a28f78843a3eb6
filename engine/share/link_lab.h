#pragma once

// Loads the lab of a share link, and creates link drafts. A draft still has all files and all secrets; LinkMaker
// (link_maker.h) turns it into a link.

#include "drill/scenario.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <string>

namespace halab::links {

/// Loads the files that the lab in `folder` uses, with its texts in the user's language.
Result<lab::RecordedLab> labIn(const std::string& folder, const std::string& timing);
/// Returns the lab from the link's own files or, if it has none, the exercise in `labsFolder` that it names.
Result<lab::RecordedLab> labOf(const Link& link, const std::string& labsFolder);

/// Writes the lab's files below `folder`. Returns the lab's folder, whose path isFromLink() recognizes.
Result<std::string> layOut(const lab::RecordedLab& lab, const std::string& folder);
/// Returns whether the session's lab came from a link. Such a lab runs only in the simulated world, and is neither
/// saved nor counted as progress.
bool isFromLink(const lab::SessionOptions& options);

/// Returns a draft of a link to a step of an exercise.
Link stepDraft(const lab::RecordedLab& lab, std::uint64_t seed, const std::string& step);
/// Returns a draft of a link to a custom cluster. `files` are the session's nodes as lab files.
Link clusterDraft(const std::string& id, const Files& files, std::uint64_t seed);
/// Returns a draft of a link that replays `journal` up to `until`.
Link momentDraft(const lab::RecordedLab& lab, lab::journal::Journal journal, const lab::journal::Place& until);
/// Returns a draft of a link that replays the run of a drill finding.
Link findingDraft(const lab::drill::Scenario& scenario, const lab::drill::Finding& finding);

} // namespace halab::links
