#pragma once

// Typed access to the fields of alert, silence and notification events, such as field::receiver(event). Views, checks
// and reports read these fields only through this file. host/vocabulary.h lists the kinds of events that have them.

#include "host/trace.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace halab::tracking {

/// A field of trace events with a value of type `Value`.
template <class Value> struct EventField {
    const char* key = "";

    /// Returns the value. A missing field gives an empty string or list, 0, false or std::nullopt.
    Value operator()(const Event& event) const;
    bool isIn(const Event& event) const { return event.field(key) != nullptr; }
    Value valueOr(const Event& event, Value fallback) const
    {
        return isIn(event) ? (*this)(event) : std::move(fallback);
    }
    /// Returns the value as the trace spells it, for display.
    std::string text(const Event& event) const { return event.fieldText(key); }
    bool isEqualIn(const Event& first, const Event& second) const { return text(first) == text(second); }
};

using TextField = EventField<std::string>;
using ListField = EventField<std::vector<std::string>>;
using CountField = EventField<std::int64_t>;
using NumberField = EventField<double>;
using FlagField = EventField<bool>;
/// An event may come from a file, so a duration is limited to between zero and ten years.
using DurationField = EventField<Duration>;
using TimeField = EventField<std::optional<Time>>;

template <> std::string TextField::operator()(const Event& event) const;
template <> std::vector<std::string> ListField::operator()(const Event& event) const;
template <> std::int64_t CountField::operator()(const Event& event) const;
template <> double NumberField::operator()(const Event& event) const;
template <> bool FlagField::operator()(const Event& event) const;
template <> Duration DurationField::operator()(const Event& event) const;
template <> std::optional<Time> TimeField::operator()(const Event& event) const;

/// Tests whether a text field has one particular value.
struct FieldCondition {
    TextField field;
    const char* value = "";

    bool operator()(const Event& event) const { return field(event) == value; }
};

} // namespace halab::tracking

namespace halab::field {

// Fields that other kinds of events have, too.
inline constexpr tracking::TextField from{"from"}, to{"to"}, actor{"by"}, error{"error"}, why{"why"};
inline constexpr tracking::TextField id{"id"}, state{"state"}, title{"title"}, value{"value"}, member{"member"};
inline constexpr tracking::NumberField bytes{"bytes"};
inline constexpr tracking::DurationField duration{"duration"};
inline constexpr tracking::FieldCondition isByStudent{actor, "student"}, isByApi{actor, "api"};
/// Where an event of a real server was observed: "log", "/api/v2/alerts" or "/metrics".
inline constexpr tracking::TextField source{"source"};
/// The part of such an event that was inferred: "all", "from" or "group". Missing if everything was observed.
inline constexpr tracking::TextField inferredPart{"concluded"};

// Alerts.
inline constexpr tracking::TextField alertName{"alertname"}, instance{"instance"}, labels{"labels"};
inline constexpr tracking::TextField fingerprint{"fingerprint"}, status{"status"};
inline constexpr tracking::DurationField validFor{"valid_for"};
/// Both are false for the notifications of integrations that have no status.
inline constexpr tracking::FieldCondition isFiring{status, "firing"}, isResolved{status, "resolved"};

// Aggregation groups, and their way through the notification pipeline.
inline constexpr tracking::TextField group{"group"}, receiver{"receiver"}, integration{"integration"};
inline constexpr tracking::CountField alerts{"alerts"}, firing{"firing"}, resolved{"resolved"}, position{"position"};
inline constexpr tracking::ListField fingerprints{"fingerprints"}, firingNames{"firing_names"};
inline constexpr tracking::DurationField groupWait{"group_wait"}, startDelay{"start_delay"}, wait{"wait"};
inline constexpr tracking::FlagField hasNoEntry{"no_entry"}, isEntryAhead{"entry_ahead"}, isUnsaved{"unsaved"};

// Decisions.
inline constexpr tracking::TextField outcome{"outcome"}, remark{"remark"}, otherAlertsAt{"other_alerts_at"};
inline constexpr tracking::TextField silences{"silences"}, inhibitors{"inhibitors"}, interval{"interval"};
inline constexpr tracking::TextField until{"until"};
inline constexpr tracking::CountField attempts{"attempts"};
inline constexpr tracking::FieldCondition wasSent{outcome, "sent"}, hasFailed{outcome, "failed"};

// Notifications.
inline constexpr tracking::CountField attempt{"attempt"};
inline constexpr tracking::TextField method{"method"}, url{"url"}, contentType{"content_type"}, body{"body"};
inline constexpr tracking::TextField service{"service"}, instances{"instances"}, reportedReason{"reason_told"};
inline constexpr tracking::TextField firingAlerts{"firing_alerts"}, resolvedAlerts{"resolved_alerts"};

// Silences.
inline constexpr tracking::TextField matchers{"matchers"}, createdBy{"created_by"}, comment{"comment"};
inline constexpr tracking::TimeField starts{"starts"}, ends{"ends"};
inline constexpr tracking::FieldCondition isPending{state, "pending"}, isExpired{state, "expired"};

} // namespace halab::field
