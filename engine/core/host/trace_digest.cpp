#include "host/trace_digest.h"

#include "base/hash.h"
#include "base/text.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <bit>
#include <string_view>
#include <unordered_set>

namespace halab {

namespace {

/// Returns true if version 1 covers the value of this field. The fields of a log line are those of the upstream
/// program, so it covers all of them.
bool isDigestedField(const Event& event, std::string_view key)
{
    static const std::unordered_set<std::string_view> fields{"about", "address", "after", "again", "age", "alertname",
        "alerts", "all", "answer", "asked", "attempt", "attempts", "before", "behind", "beside", "blocked", "body",
        "budget", "by", "by_seconds", "bytes", "check", "closed", "cluster", "comment", "confirmations", "content_type",
        "count", "created_by", "cut", "delay", "done", "duplication", "duration", "elected", "ends", "error",
        "exemplars", "expected", "failures", "fault", "file", "fingerprint", "firing", "firing_names", "flags", "from",
        "group", "group_wait", "id", "incarnation", "inhibited_by", "inhibitors", "instance", "instances",
        "integration", "interval", "jitter", "job", "kept_apart", "labels", "loss", "machine", "machines", "matchers",
        "mechanism", "member", "members", "message", "method", "name", "needed", "no_volume", "node_kind", "ok", "open",
        "other", "outcome", "path", "peer", "pending", "place", "position", "probe", "protocol", "reached", "ready",
        "reason_told", "receiver", "remark", "replica", "replicas", "resolved", "resolved_names", "round", "rule",
        "runs", "samples", "score", "series", "service", "serving", "shards", "silence", "silences", "source",
        "start_delay", "starts", "state", "statefulset", "status", "step", "surplus", "taken", "target", "targets",
        "theirs", "timeout", "to", "transport", "unsaved", "until", "updated", "url", "value", "verdict", "wait",
        "what", "why"};
    return event.kind == kind::log || fields.contains(key);
}

/// Returns true if the field is in the reader's language. Version 1 covers only that the event has such a field.
bool isTranslatedField(std::string_view key)
{
    return key == "title" || key == "says" || key == "finding" || key == "findings";
}

std::uint64_t digestNumber(std::uint64_t value, std::uint64_t state)
{
    char bytes[8];
    for (int i = 0; i < 8; ++i)
        bytes[i] = static_cast<char>(value >> (8 * i));
    return fnv1a({bytes, sizeof bytes}, state);
}

std::uint64_t digestText(std::string_view text, std::uint64_t state)
{
    return fnv1a(text, digestNumber(text.size(), state));
}

std::uint64_t digestValue(const FieldValue& value, std::uint64_t state)
{
    state = digestNumber(value.index(), state);
    if (const auto* text = std::get_if<std::string>(&value))
        return digestText(*text, state);
    if (const auto* integer = std::get_if<std::int64_t>(&value))
        return digestNumber(static_cast<std::uint64_t>(*integer), state);
    if (const auto* number = std::get_if<double>(&value))
        return digestNumber(std::bit_cast<std::uint64_t>(*number), state);
    return digestNumber(std::get<bool>(value), state);
}

/// Returns the version that a node logs at startup as release 1.1.0 logged it, which defined version 1.
std::string withPinnedVersion(std::string text)
{
    replaceAll(text, HALAB_VERSION ")", "1.1.0)");
    return text;
}

} // namespace

std::uint64_t digestEvent(const Event& event, std::uint64_t state)
{
    state = digestNumber(event.id, state);
    state = digestNumber(event.cause, state);
    state = digestNumber(static_cast<std::uint64_t>(unixNanoseconds(event.at)), state);
    state = digestText(event.node, state);
    state = digestText(event.kind, state);
    const auto isCounted = [&](const auto& field) {
        return isDigestedField(event, field.first) || isTranslatedField(field.first);
    };
    state = digestNumber(static_cast<std::uint64_t>(std::ranges::count_if(event.fields, isCounted)), state);
    for (const auto& [key, value] : event.fields) {
        if (!isDigestedField(event, key) || isTranslatedField(key))
            continue;
        state = digestText(key, state);
        state =
            key == "version" ? digestValue(withPinnedVersion(event.fieldText(key)), state) : digestValue(value, state);
    }
    return digestText(event.reason, state);
}

} // namespace halab
