#pragma once

// The partial or final result of a drill: a table of failures by promises, and one finding per cause. All types are
// plain values. Texts are translated, and the names in them come from the user's files.

#include "base/source_location.h"
#include "drill/delivery.h"
#include "drill/failure.h"
#include "drill/promise.h"
#include "exercise/verdict.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::drill {

/// One cell of the drill's result table. It holds the result for one alerting guarantee (promise) under one combination
/// of failures. If that combination was simulated several times, the worst result counts.
struct DrillCell {
    /// The result of testing one alerting guarantee (DrillPromise). The values are in order of increasing severity.
    enum class Verdict {
        Waiting, ///< There is no result yet, because no simulation of this table row's failures has finished.
        /// The drill did not test this guarantee, because it was not selected or does not apply to this failure.
        NotEvaluated,
        Kept,
        Unavoidable,
        Broken,
    };

    Verdict verdict = Verdict::Waiting;
    /// A short result text for the report cell, such as "lost", "+15 s", "2 times" or "nobody". Empty if the verdict is
    /// enough.
    std::string text = {};
    /// The duration measured for this report cell. Its meaning depends on the tested guarantee:
    /// - DrillPromise::InTime: the added delay compared with the baseline run, which has no failure.
    /// - DrillPromise::InTime in the baseline row: the time from an alert's cause to its delivery.
    /// - DrillPromise::Noticed: the time until the failure was noticed.
    Duration delay{};
    /// Index of the cell's finding in DrillReport::findings. Set only if the verdict is Broken or Unavoidable.
    std::optional<std::size_t> findingIndex = {};
    bool losesAllAlerts = false; ///< See PromiseResult::losesAllAlerts.
    /// What the simulation showed, if a DrillDoubt has replaced it with Verdict::NotEvaluated.
    std::optional<Verdict> doubtedVerdict = {};
};

/// A row of the report table: the results for the baseline, one failure or a pair of failures.
struct DrillRow {
    /// The table section, by what fails: nothing, a process, a machine or zone, a link or receiver, or two things at
    /// once.
    enum class Section { Baseline, Programs, Machines, Network, Pairs };

    Section section = Section::Baseline;
    FailedPart part = FailedPart::Nothing;
    std::vector<DrillFailure> failures = {};
    std::string title = {}; ///< Display text for the row's failures, such as "prometheus-1 is killed".
    /// The row's result for each tested guarantee, indexed by indexOf(DrillPromise).
    std::array<DrillCell, promises.size()> cells = {};
    /// The numbers of planned and finished simulation runs for this row. Each run injects the row's failures at a
    /// different time.
    std::size_t runs = 0, runsDone = 0;
    DrillRun firstRun = {};
};

/// Returns the heading of a drill report section, such as "Network and receivers". Returns an empty string for
/// Baseline.
std::string titleOf(DrillRow::Section section);

/// One event in the timeline of a finding.
struct DrillStoryLine {
    /// The event's time since DrillFinding::storyStart, rounded to seconds. That origin is chosen so that the injected
    /// failures start on a full minute.
    Duration at{};
    std::string text;
    bool isViolation = false;
    /// What rounding has cut off `at`. A recording shows the event at `at + remainder`. Links do not store it.
    Duration remainder{};
};

/// One reason why the cluster violates a guarantee that the drill tests (DrillPromise), with a run that demonstrates
/// the violation.
struct DrillFinding {
    /// The finding's identifier, such as "notified:kill:prometheus-1", "once:nothing" or "once:gossip-cut". It is
    /// stable across drills of the same files.
    std::string id = {};
    DrillPromise promise = DrillPromise::Notified;
    Exemption exemption = Exemption::None;
    /// The run that shows the violation with the fewest and simplest failures. May be the baseline run.
    DrillRun run = {};
    bool isAfterRecovery = false; ///< The violation happens after the failures were reverted.
    /// A one-sentence summary of the finding, such as "The receiver pager does not get the alert DiskFull."
    std::string headline = {};
    std::vector<DrillStoryLine> story = {};
    /// The start of this finding's timeline (`story`), relative to the start of the run. The times in `story` are
    /// relative to this value.
    Duration storyStart{};
    /// When the alerting guarantee was violated, relative to the start of the run. This is the arrival time of the
    /// offending notification, or the due time of a missing notification.
    Duration violationAt{};
    /// The index in Scenario::alerts of the test alert that illustrates this finding. std::nullopt if the finding is
    /// that the failure itself went unreported (DrillPromise::Noticed).
    std::optional<std::size_t> alertIndex = {};
    /// The receiver that the finding's account of events (`story`) is about, as named in alertmanager.yml.
    std::string receiver = {};
    std::string sender = {}; ///< The Alertmanager that sent the offending notification. Empty if none arrived.
    /// The names of all alerts and receivers that the violation affects in `run`. If the violation is an unnoticed
    /// failure (DrillPromise::Noticed), `alerts` holds the alerts that the failure triggered but that reached no
    /// receiver.
    std::vector<std::string> alerts = {}, receivers = {};
    std::vector<std::size_t> rows = {}; ///< Indexes of all DrillReport::rows that show this finding.
    std::string receiverNode = {}; ///< The node that stands for `receiver`.
    bool losesAllAlerts = false; ///< See PromiseResult::losesAllAlerts. False if the user has only one rule.
    bool isAccepted = false; ///< The user has accepted the finding, so it decides neither outcome nor headline.

    bool isUnavoidable() const { return exemption != Exemption::None; }
    bool isOpen() const { return !isUnavoidable() && !isAccepted; }
    /// Returns true if a verdict lists the finding. No configuration helps on one machine, but a second machine does.
    bool isWeakSpot() const
    {
        return isOpen() || (exemption == Exemption::OnlyMachine && promise == DrillPromise::Notified);
    }
    /// Returns true if alerts are lost although nothing fails.
    bool isLossToday() const { return promise == DrillPromise::Notified && run.failures.empty(); }
};

/// Something unread, unmodelled or supplied by HA Lab, because of which promises are not judged.
struct DrillDoubt {
    std::string text;
    std::vector<DrillPromise> promises;
    SourceLocation location = {};
    std::string missingInput = {}; ///< The file or resource that would remove the doubt, if it has a name.
};

struct DrillReport {
    /// The promises hold for what was tried, or one is broken, or they cannot be judged.
    enum class Outcome { NothingFound, Broken, NotEvaluated };

    Outcome outcome = Outcome::NotEvaluated;
    /// The result in one sentence, such as "One failure is enough to lose an alert." It has no name or number that
    /// depends on how much was tried.
    std::string headline = {};
    std::string summary = {}; ///< A sentence that supplements the headline, such as "The worst delay found is 15 s."
    /// The rows of the result table. The baseline (no failure) comes first. Rows for pairs of failures are added once
    /// all single failures have been tested.
    std::vector<DrillRow> rows = {};
    /// The problems that the drill found, avoidable problems first. A finding's index can change while the drill runs.
    std::vector<DrillFinding> findings = {};
    /// What the drill assumed and what it did not test, as sentences for display.
    std::vector<std::string> assumptions = {}, notTested = {};
    /// The numbers of planned and finished simulation runs. If pairs of failures are tested, `runs` may shrink once the
    /// single failures are done.
    std::size_t runs = 0, runsDone = 0;
    bool isComplete = false; ///< True if all of the drill's simulation runs have finished and produced a result.
    /// True if no test alert reached a receiver even in the baseline run. The first finding then reports this, and no
    /// failures are tested.
    bool notifiesNobody = false;
    /// What the reader must know about the drilled copy, as sentences. See describeCaveats().
    std::vector<std::string> caveats = {};
    std::vector<DeliveryRow> deliveries = {}; ///< See surveyDeliveries(). A Drill itself leaves this empty.
    std::vector<DrillDoubt> doubts = {}; ///< The most far-reaching one comes first.
    std::size_t withheldCount = 0; ///< The number of avoidable findings that are left out because of `doubts`.
    bool isEndedEarly = false; ///< The time budget or the user ended the drill, or a run gave no result.
    std::size_t shard = 1, shards = 1; ///< See DrillOptions.
    bool isBrief = false, hasOnlyTypicalFailures = false; ///< See DrillOptions.
    /// Whether a heartbeat reaches a receiver in the baseline run. std::nullopt if that is not judged.
    std::optional<bool> hasHeartbeat = {};
};

/// Returns the sentences that are shown below the headline: the first `doubtsMax` doubts, and the caveats.
std::vector<std::string> describeCaveats(const DrillReport& report, std::size_t doubtsMax = 4);

} // namespace halab::drill
