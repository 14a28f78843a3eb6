#include "tracking/event_fields.h"

#include "base/rfc3339.h"
#include "base/text.h"

#include <cmath>

namespace halab::tracking {

template <> std::string TextField::operator()(const Event& event) const { return event.fieldText(key); }

template <> std::vector<std::string> ListField::operator()(const Event& event) const
{
    return splitAt(event.fieldText(key), ',');
}

template <> std::int64_t CountField::operator()(const Event& event) const { return event.fieldInteger(key); }

template <> double NumberField::operator()(const Event& event) const { return event.fieldNumber(key); }

template <> bool FlagField::operator()(const Event& event) const { return event.fieldBool(key); }

template <> Duration DurationField::operator()(const Event& event) const
{
    constexpr double secondsMax = 3e8;
    return std::chrono::round<Duration>(
        std::chrono::duration<double>(std::fmin(std::fmax(event.fieldNumber(key), 0), secondsMax)));
}

template <> std::optional<Time> TimeField::operator()(const Event& event) const
{
    const auto parsed = parseRfc3339(event.fieldText(key));
    return parsed ? std::optional(parsed->instant) : std::nullopt;
}

} // namespace halab::tracking
