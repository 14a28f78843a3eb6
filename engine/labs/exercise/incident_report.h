#pragma once

// What the guide shows of an incident besides its step: the pager's record of each outage, and the debrief. All texts
// are in the reader's language.

#include "base/time.h"
#include "exercise/incident.h"

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

namespace halab::lab {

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
    std::vector<std::string> commands; ///< Everything but edits, such as "reloaded prometheus-1".

    bool isEmpty() const { return hunks.empty() && commands.empty(); }
};

struct IncidentReport {
    enum class Outcome {
        Open,
        Solved, ///< The student has repaired the cause and named it.
        Repaired, ///< The repair works, but the student has not named the cause.
        GivenUp,
    };

    Outcome outcome = Outcome::Open;
    bool asksForCause = false; ///< True from the working repair until the last answer.
    OutageRecord firstOutage = {}; ///< The one that the team complains about.
    std::optional<OutageRecord> latestTry = {};

    // The debrief. These are empty while the incident is open.
    Duration duration{}; ///< From the complaint to the end, in lab time.
    std::string heading = {}; ///< The outcome and the titles of the faults.
    std::string answerVerdict = {}; ///< Compares the student's answers with the cause, in Markdown. May be empty.
    std::vector<IncidentFault> faults = {};
    RepairSummary ownRepair = {}, labRepair = {};
};

} // namespace halab::lab
