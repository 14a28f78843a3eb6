#pragma once

// The lab of a link, and links before they are made (link_maker.h): drafts, which have all files and all secrets.

#include "drill/scenario.h"
#include "lab/recording/recording.h"
#include "share/link.h"

#include <string>

namespace halab::links {

/// The files that the lab in this folder reads, with its texts in the reader's language.
Result<lab::RecordedLab> labIn(const std::string& folder, const std::string& timing);
/// The link's own files, or those of the exercise in `labsFolder` that it names.
Result<lab::RecordedLab> labOf(const Link& link, const std::string& labsFolder);

/// Writes the lab below `folder`, and returns its own folder, by which isFromLink() knows it.
Result<std::string> layOut(const lab::RecordedLab& lab, const std::string& folder);
/// Such a lab stays in the simulated world, and nothing of it is kept or counted.
bool isFromLink(const lab::SessionOptions& options);

Link stepDraft(const lab::RecordedLab& lab, std::uint64_t seed, const std::string& step);
/// `files`: Session::asLabFiles().
Link clusterDraft(const std::string& id, const Files& files, std::uint64_t seed);
Link momentDraft(const lab::RecordedLab& lab, lab::journal::Journal journal, const lab::journal::Place& until);
Link findingDraft(const lab::drill::Scenario& scenario, const lab::drill::Finding& finding);

} // namespace halab::links
