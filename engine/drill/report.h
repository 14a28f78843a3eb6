#pragma once

// The partial or final result of a drill: a table of failures by promises, and one finding per cause. All types are
// plain values. Texts are translated, and the names in them come from the user's files.

#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/verdict.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab::drill {

/// The worst result for one promise over all runs of a table row.
struct DrillCell {
    /// In order of increasing severity.
    enum class Verdict {
        Waiting, ///< No run of this row has finished.
        NotEvaluated, ///< The promise was not selected, or does not apply to this failure.
        Kept,
        Unavoidable,
        Broken,
    };

    Verdict verdict = Verdict::Waiting;
    std::string text = {}; ///< E.g. "lost", "+15 s", "2 times" or "nobody". Empty if the verdict is enough.
    /// For DrillPromise::InTime, this is the added delay compared with the baseline run. The baseline row instead has
    /// the time from an alert's cause to its delivery. For DrillPromise::Noticed, this is the time until the failure
    /// was noticed.
    Duration delay{};
    std::optional<std::size_t> findingIndex = {}; ///< Index into DrillReport::findings. Set if Broken or Unavoidable.
};

/// A row of the report table: the results for the baseline, one failure or a pair of failures.
struct DrillRow {
    /// The table section, by what fails: nothing, a process, a machine or zone, a link or receiver, or two things at
    /// once.
    enum class Section { Baseline, Programs, Machines, Network, Pairs };

    Section section = Section::Baseline;
    std::vector<DrillFailure> failures = {};
    std::string title = {}; ///< "prometheus-1 is killed"
    std::array<DrillCell, promises.size()> cells = {}; ///< Indexed by indexOf(DrillPromise).
    std::size_t runs = 0, runsDone = 0; ///< Planned and finished runs. There is one run per failure start time.
};

std::string titleOf(DrillRow::Section section); ///< Returns e.g. "Network and receivers". Empty for Baseline.

/// One event in the timeline of a finding.
struct DrillStoryLine {
    Duration at{}; ///< Time since DrillFinding::storyStart, rounded to seconds. The failures start on a full minute.
    std::string text;
    bool isViolation = false;
};

/// One cause of violations of a promise, with an example run.
struct DrillFinding {
    /// Stable across drills of the same files, e.g. "notified:kill:prometheus-1", "once:nothing" or "once:gossip-cut".
    std::string id = {};
    DrillPromise promise = DrillPromise::Notified;
    Exemption exemption = Exemption::None;
    /// The run that shows the violation with the fewest and simplest failures. May be the baseline run.
    DrillRun run = {};
    bool isAfterRecovery = false; ///< The violation happens after the failures were reverted.
    std::string headline = {}; ///< "The receiver pager does not get the alert DiskFull."
    std::vector<DrillStoryLine> story = {};
    Duration storyStart{}; ///< The zero point of the times in `story`, relative to the start of the run.
    /// When the offending notification arrived or the missing one was due, relative to the start of the run.
    Duration violationAt{};
    /// Index of the story's test alert in Scenario::alerts. std::nullopt for DrillPromise::Noticed.
    std::optional<std::size_t> alertIndex = {};
    std::string receiver = {}; ///< The receiver in the story, as named in alertmanager.yml.
    std::string sender = {}; ///< The Alertmanager that sent the offending notification. Empty if none arrived.
    /// All alerts and receivers affected in `run`. For DrillPromise::Noticed, the alerts that fired because of the
    /// failure but reached no receiver.
    std::vector<std::string> alerts = {}, receivers = {};
    std::vector<std::size_t> rows = {}; ///< Indexes of all DrillReport::rows that show this finding.

    bool isUnavoidable() const { return exemption != Exemption::None; }
};

struct DrillReport {
    /// The overall result. The values correspond to exit codes 0, 1 and 2.
    enum class Outcome { NothingFound, Broken, NotEvaluated };

    Outcome outcome = Outcome::NotEvaluated;
    std::string headline = {}; ///< "One failure is enough to lose the alert DiskFull."
    std::string summary = {}; ///< "The worst delay found is 15 s."
    std::vector<DrillRow> rows = {}; ///< The baseline comes first. Pairs are added once the single failures are done.
    std::vector<DrillFinding> findings = {}; ///< Avoidable findings come first. Indexes change while the drill runs.
    /// Sentences about the limits of the drill, for display.
    std::vector<std::string> assumptions = {}, notTested = {};
    /// Planned and finished runs. If pairs are tested, `runs` may shrink once the single failures are done.
    std::size_t runs = 0, runsDone = 0;
    bool isComplete = false; ///< All runs have finished.
    /// True if no test alert reached a receiver even in the baseline run. The first finding then reports this, and no
    /// failures are tested.
    bool notifiesNobody = false;
};

} // namespace halab::lab::drill
