// What one alert is: its validity, and two reports of it as one.

#include "alertmanager/provider/alerts.h"
#include "base/gotext.h"

#include <utility>

namespace halab::alertmanager {

namespace {

template <class Pairs> std::string labelSetComplaint(const Pairs& pairs, MatcherMode mode)
{
    for (const auto& [name, value] : pairs) {
        if (!isLabelName(name, mode))
            return "invalid name " + goQuote(name);
        if (!isValidUtf8(value))
            return "invalid value " + goQuote(value);
    }
    return {};
}

} // namespace

Status validateAlert(const Alert& alert, MatcherMode mode)
{
    const auto invalid = [](std::string message) { return fail(ErrorKind::InvalidInput, std::move(message)); };
    if (isZero(alert.startsAt.instant))
        return invalid("start time missing");
    if (!isZero(alert.endsAt.instant) && alert.endsAt.instant < alert.startsAt.instant)
        return invalid("start time must be before end time");
    if (const auto complaint = labelSetComplaint(alert.labels, mode); !complaint.empty())
        return invalid("invalid label set: " + complaint);
    if (alert.labels.empty())
        return invalid("at least one label pair required");
    if (const auto complaint = labelSetComplaint(alert.annotations, mode); !complaint.empty())
        return invalid("invalid annotations: " + complaint);
    return {};
}

Alert mergeAlerts(const Alert& a, Alert b, Time now)
{
    if (b.updatedAt.instant < a.updatedAt.instant)
        return mergeAlerts(b, a, now);
    // b is the younger one from here on, and becomes both.
    if (a.startsAt.instant < b.startsAt.instant)
        b.startsAt = a.startsAt;
    // An end that the sender gave counts for more than one that the server assumed.
    const bool counts = b.isResolvedAt(now) ? a.isResolvedAt(now) : !a.timeout;
    if (counts && a.endsAt.instant > b.endsAt.instant)
        b.endsAt = a.endsAt;
    return b;
}

Alert mergeIntoStore(const Alert& stored, Alert incoming, Time now)
{
    const auto storedStart = stored.startsAt.instant, storedEnd = stored.endsAt.instant;
    const bool endsWithin = incoming.endsAt.instant > storedStart && incoming.endsAt.instant < storedEnd;
    const bool startsWithin = incoming.startsAt.instant > storedStart && incoming.startsAt.instant < storedEnd;
    if (endsWithin || startsWithin)
        return mergeAlerts(stored, std::move(incoming), now);
    return incoming;
}

} // namespace halab::alertmanager
