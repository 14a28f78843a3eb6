#pragma once

#include "explain/story.h"

#include <QString>

namespace halab::app {

/// What one Alertmanager was doing between two events on a notification timeline, such as waiting for its peers or
/// retrying.
struct MemberActivity {
    enum class Kind { GroupWait, PeerWait, Retrying, Notifying, Suspended };

    std::string member;
    Time from = zeroTime, until = zeroTime;
    Kind kind = Kind::GroupWait;
    /// True if the Alertmanager reported this activity directly, which a lab's Alertmanagers do. False if the activity
    /// was inferred from logs.
    bool isObserved = false;
    /// The full and the short label of the activity's bar in the diagram. `shortText` is used if `text` does not fit.
    QString text, shortText;

    static QString colorName(Kind kind); ///< Returns the name of a semantic theme colour.
};

/// Derives what each Alertmanager was doing between the events of `story.timeline`. Each Alertmanager's activities are
/// in time order.
std::vector<MemberActivity> findMemberActivities(const explain::NotificationStory& story);

} // namespace halab::app
