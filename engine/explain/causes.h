#pragma once

// Why a message came again: the causes, in the order in which they are excluded. A cause more is an entry in the table
// of causes.cpp.

#include "explain/cluster.h"
#include "explain/group_history.h"
#include "explain/record.h"
#include "explain/reports.h"

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// A message, and the one before it at the same receiver.
struct Repeat {
    const Record& record;
    const Cluster& cluster;
    const Reports& reports;
    const GroupHistory& history; ///< of `again`
    const GroupHistory& earlier; ///< of `before`: the same, unless another group was told of
    const Message& before;
    const Message& again;
    std::size_t number = 2; ///< which message of its story came again
};

/// When a member looked into its notification log. It follows from other lines, and stands in no log itself.
struct Conclusion {
    Time at = zeroTime;
    std::string member = {}, what = {}, how = {};
    bool isObserved = false; ///< after all: nodes that run here tell it
};

/// What has to be the same, to see it happen again.
struct Replay {
    std::size_t members = 2;
    Duration turn{}; ///< that each member waits for the one before it
    Duration better{}; ///< with which the message comes once
    Duration answer{}; ///< that the receiver takes
    std::string alert = {}; ///< its name; empty = not known
};

struct Ruling {
    Answer is = Answer::Unknown;
    std::string text = {}; ///< of No: what excludes it; of Unknown: what is not known
    // Of Yes:
    std::string answer = {}, because = {}; ///< one sentence that names the cause, and what it means
    std::string brief = {}; ///< One short sentence for the guide on why the sender had no log entry. May be empty.
    std::string advice = {}; ///< so that it comes once
    bool isExpected = false; ///< nothing is wrong: it had news, or was a reminder
    std::vector<Conclusion> conclusions = {};
    std::optional<Replay> replay = {};
    std::vector<const Fact*> facts = {}; ///< that it rests on, besides the flushes of its messages
};

struct Explanation {
    std::string cause = {}; ///< "short-turn"; "unknown" if none fits
    std::size_t message = 0; ///< which one of its story it is about; 0 for a story without messages
    std::vector<Place> about = {}; ///< that message, after the one that it is compared with, if any
    Ruling ruling = {};
    std::vector<std::string> excluded = {}, missing = {};
};

Explanation explainRepeat(const Repeat& repeat);

/// Members whose log would say more at the level debug: "am-1, am-2".
std::string quietMembers(const Record& record);

} // namespace halab::explain
