#pragma once

// What the guide shows of an incident besides its step: the pager's record of each outage, and the debrief. All texts
// are in the reader's language.

#include "base/time.h"
#include "exercise/incident.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

class StepTimelineBuilder;

/// The settings, log lines and metrics of the servers at the time of the complaint. Each line begins with its node.
using EvidenceLines = std::shared_ptr<const std::vector<std::string>>;

struct PagerMessage {
    std::string alertName;
    bool isResolved = false;
    Duration after{}; ///< The time since the outage began.

    bool operator==(const PagerMessage&) const = default;
};

struct OutageRecord {
    Time start = zeroTime; ///< zeroTime while a try prepares its outage.
    Duration length{}; ///< So far, if it is not over.
    bool isOver = false;
    std::string pager = {}; ///< The receiver that has got `messages`.
    std::vector<PagerMessage> messages = {};

    int pageCount() const { return static_cast<int>(std::ranges::count(messages, false, &PagerMessage::isResolved)); }
};

/// Neighbouring lines of a file, or the flags, that a repair has changed in the same way on some nodes.
struct RepairHunk {
    std::string location; ///< Such as "alertmanager.yml, line 9".
    std::vector<std::string> nodes, removed, added;

    bool operator==(const RepairHunk&) const = default;
};

struct RepairSummary {
    std::vector<RepairHunk> hunks;
    std::vector<std::string> commands; ///< The other changes, such as "started prometheus-1".

    bool isEmpty() const { return hunks.empty() && commands.empty(); }
};

struct IncidentReport {
    enum class Outcome {
        Open,
        Solved, ///< The student has repaired the cause, named it, and pointed to its evidence.
        Repaired, ///< The repair works, but the student has not shown the cause.
        GivenUp,
    };

    Outcome outcome = Outcome::Open;
    bool asksForCause = false; ///< True from the working repair until the last answer.
    /// The question for a line of `evidenceLines`. Empty unless it is the one that the student must answer now.
    std::string evidencePrompt = {};
    EvidenceLines evidenceLines = {};
    OutageRecord firstOutage = {}; ///< The one that the team complains about.
    std::optional<OutageRecord> latestTry = {};

    // The debrief. These are empty while the incident is open.
    Duration duration{}; ///< From the complaint to the end, in lab time.
    std::shared_ptr<const StepTimelineBuilder> timeline = {}; ///< Of the whole incident. nullptr in a recording.
    std::string heading = {}; ///< The outcome and the titles of the faults.
    std::string answerVerdict = {}; ///< Compares the student's answers with the cause, in Markdown. May be empty.
    std::vector<IncidentFault> faults = {};
    RepairSummary ownRepair = {}, labRepair = {};
};

} // namespace halab::lab
