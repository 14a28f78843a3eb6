#include "explain/doubts.h"

#include "base/text.h"
#include "base/words.h"
#include "explain/attempts.h"
#include "explain/words.h"

#include <algorithm>
#include <set>
#include <string>

namespace halab::explain {

namespace doubts_detail {

/// Lists up to three other groups that the failures may belong to, e.g. `{job="a"}, {job="b"}`.
std::string otherGroups(const GroupHistory& history)
{
    static constexpr std::size_t shownMax = 3;
    std::set<std::string> others;
    for (const auto* fact : history.doubts)
        others.insert(fact->perhaps.begin(), fact->perhaps.end());
    others.erase(history.target.group);
    std::string out;
    std::size_t shown = 0;
    for (const auto& group : others)
        if (++shown <= shownMax)
            out += (out.empty() ? "" : ", ") + readGroupKey(group).labels;
    return others.size() > shownMax ? out + ", …" : out;
}

} // namespace doubts_detail

/// A GaveUp event counts all attempts. If the log ends before it, the AttemptFailed events are used.
int doubtfulAttempts(const GroupHistory& history)
{
    const auto sum = [&](What what) {
        int out = 0;
        for (const auto* fact : history.doubts)
            out += fact->what == what && mayHaveArrived(*fact) ? std::max(fact->number, 1) : 0;
        return out;
    };
    return std::max(sum(What::GaveUp), sum(What::AttemptFailed));
}

Ruling rulingOfDoubts(const GroupHistory& history)
{
    std::set<std::string> members, receivers;
    for (const auto* fact : history.doubts) {
        members.insert(fact->member);
        receivers.insert(fact->target.receiver);
    }
    return {.is = Answer::Yes,
        .answer = filled(Words::tr("%1 failed to notify %2, but the log does not say for which group."),
            {joined(members, ", "), joined(receivers, ", ")}),
        .because = filled(Words::tr("It may have been this group or %1. The error was: %2"),
            {doubts_detail::otherGroups(history), errorOf(*history.doubts.back())}),
        .advice = Words::tr("Update Alertmanager: from version 0.33 on, the log names the group of each failure.")};
}

} // namespace halab::explain
