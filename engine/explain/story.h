#pragma once

// The answer to "why did two notifications come?", with what it is built on: for each group and receiver one line of
// time over all Alertmanagers, and a sentence for each message that came again, or for none at all. Groups that notify
// about the same alerts have one story together.

#include "explain/causes.h"
#include "explain/notification_judge.h"
#include "explain/troubles.h"

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace halab::explain {

/// One row of the line of time.
struct Moment {
    Time at = zeroTime;
    std::string member = {}, what = {};
    bool isObserved = true; ///< else it was concluded
    std::string how = {}; ///< where it stands, or what it was concluded from
    // For pictures:
    What kind = What::Started;
    std::string brief = {}; ///< of an arrival: the names of the alerts, or who sent it
    bool isResolved = false; ///< of an arrival
    std::optional<Duration> took = {}; ///< as in the fact; of a flush: since its news came
    int attempt = 1; ///< of a notification
    bool isOpen = false; ///< as in the fact
    std::optional<Time> written = {}; ///< of a log entry that came, by `writer`
    std::string writer = {};
    Source source = {};
};

struct Delivered {
    Time at = zeroTime;
    std::string member = {}; ///< empty = one whose log is not at hand
    std::string group = {};
    bool isOnlyKept = false; ///< known from a notification log, which keeps the last message of each group
    bool isOver = false; ///< it says that all alerts are resolved, as far as it is known
    std::optional<NotificationKind> kind = {}; ///< what it was to its receiver; only a trace shows that
};

struct Story {
    Target target = {};
    std::vector<std::string> others = {}; ///< further groups that notified about the same alerts
    std::vector<Delivered> messages = {}; ///< of all these groups, in order
    std::vector<Explanation> explanations = {}; ///< of each message but the first one, of failed attempts, or of none
    int uncertain = 0; ///< further attempts that failed, and may have arrived
    std::vector<Moment> moments = {}; ///< of what was not expected; of all messages where there is no such thing
    std::map<std::string, int> positions = {}; ///< of the members at that time, as far as it is known
    std::size_t leftOut = 0; ///< moments that were too many
    std::size_t alike = 0; ///< further groups with the same answer

    /// Something to explain: a message too many, or none.
    bool isQuestion() const;
    /// The explanation for somebody who asks about the message that came at this time. That is the last surprise since
    /// the group was resolved before, or else the last reminder, or else the message's own. Nothing where there is
    /// none.
    std::optional<std::size_t> answerAbout(Time received) const;
};

struct Findings;

struct Account {
    std::vector<Story> stories = {}; ///< questions first, then in order of time
    std::map<std::string, Member> members = {};
    std::vector<std::string> files = {};
    std::shared_ptr<const Findings> findings = {}; ///< what explanations point to
    std::vector<Trouble> troubles = {}; ///< of files
    std::vector<std::string> senders = {}; ///< Prometheus servers whose logs were among them

    /// One of the stories with only one of its explanations, and the moments that this one is built on.
    Story closeUp(const Story& story, std::size_t explanation) const;
};

/// Of a record as its reader left it.
Account explain(Record record);

} // namespace halab::explain
