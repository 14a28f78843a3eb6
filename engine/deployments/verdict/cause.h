#pragma once

// The root cause of a drill finding and the suggested repair. These are plain values, with texts in the user's
// language.

#include "lint/finding.h"
#include "lint/finding_message.h"
#include "verdict/setting_changes.h"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::verdict {

/// A suggested change, and the result of repeating the drill with it.
struct DrillRepair {
    std::vector<edit::TextEdit> edits;
    /// The lines that `edits` changes, for showing the repair to the user.
    std::vector<edit::ChangedLines> changedLines;
    /// True if the repair works. To find out, the same failures are injected again with the edits applied. The repair
    /// works if that drill finds no avoidable violation of the affected guarantees (DrillPromise).
    bool isEffective = false;
    /// Tells the user how the test of the repair went. It names the failures that were tried again.
    std::string resultText = {};
    /// Takes the place of `edits` if the change cannot be written into the user's files.
    std::vector<SettingChange> settings = {};

    bool hasEdits() const { return !edits.empty(); }
};

/// A location in the user's files, with the text of its line.
struct QuotedLocation {
    SourceLocation location;
    /// The text of the line, without surrounding whitespace. Empty if the location is a whole file or an address, or if
    /// the line is longer than 300 bytes.
    std::string lineText;
};

/// Explains one or more findings of a drill.
struct RootCause {
    /// An identifier such as "rule-on-one-server". It is "unknown" if the trace shows no known cause; `explanation`
    /// then describes what the trace does show.
    std::string keyword;
    lint::FindingMessage explanation; ///< Its subjects are the names of nodes.
    std::string advice = {}; ///< How to fix it; empty if not known.
    /// The lines in the user's files that cause the problem. The line to change comes first.
    std::vector<QuotedLocation> locations = {};
    std::optional<DrillRepair> repair = {};
    /// The findings that this cause explains, as indices into DrillReport::findings. The cause's texts describe the
    /// first of them.
    std::vector<std::size_t> findingIndices = {};
    /// The rules of `halab check` that report this cause under another name than `keyword`.
    std::vector<std::string_view> checkRules = {};
    /// True if the cause is in a configuration file alone, so that no other unknown part can explain the finding.
    bool isInConfiguration = false;

    /// Returns true if the drill has run the advice, and the finding went away. Present no other advice as helping.
    bool isAdviceProven() const { return repair && repair->isEffective; }
};

} // namespace halab::verdict
