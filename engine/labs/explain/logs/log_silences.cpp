#include "explain/logs/log_silences.h"

#include "alertmanager/silence/rules.h"
#include "base/rfc3339.h"
#include "host/vocabulary.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace halab::explain {

namespace {

/// Parses {"seconds": …, "nanos": …}.
Time parseSilenceTime(const json::Value& stamp)
{
    return Time{std::chrono::seconds{static_cast<std::int64_t>(stamp["seconds"].numberOr(0))} +
        std::chrono::nanoseconds{static_cast<std::int64_t>(stamp["nanos"].numberOr(0))}};
}

/// Formats the matchers of a gossiped silence, e.g. `{alertname="AppDown"}`.
std::string formatGossipedMatchers(const json::Value& silence)
{
    const auto& sets = silence["matcher_sets"];
    const auto& matchers = sets.size() > 0 ? sets.at(0)["matchers"] : silence["matchers"];
    alertmanager::pb::Silence record;
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto& logged = matchers.at(i);
        auto& matcher = *record.add_matchers();
        matcher.set_name(logged["name"].text());
        matcher.set_pattern(logged["pattern"].text());
        matcher.set_type(
            static_cast<decltype(matcher.type())>(static_cast<int>(std::clamp(logged["type"].numberOr(0), 0.0, 3.0))));
    }
    return alertmanager::silencerules::matchersText(record);
}

/// Converts `alertname=AppDown,job=app` to `{alertname="AppDown", job="app"}`.
std::string quotedMatchers(std::string_view text)
{
    std::string out;
    while (!text.empty()) {
        const auto end = std::min(text.find(','), text.size());
        const auto matcher = text.substr(0, end);
        const auto at = std::min(matcher.find_first_of("=!"), matcher.size());
        const auto value = std::min(matcher.find_first_not_of("=!~", at), matcher.size());
        out.append(out.empty() ? "" : ", ").append(matcher.substr(0, value));
        out.append("\"").append(matcher.substr(value)).append("\"");
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return "{" + out + "}";
}

Event makeSilenceChangeEvent(const LogLine& line, const char* kind)
{
    Event out;
    out.kind = kind;
    out.fields = {{"id", line.text("Id")}, {"matchers", quotedMatchers(line.text("Matchers"))},
        {"starts", line.text("StartsAt")}, {"ends", line.text("EndsAt")}, {"created_by", line.text("CreatedBy")},
        {"comment", line.text("Comment")},
        {"state", std::string(out.kind == kind::silenceExpired ? "expired" : "active")}, {"by", std::string("api")}};
    return out;
}

std::optional<Event> makeSilenceMergedEvent(const LogLine& line)
{
    const auto& silence = line.jsonValue("silence")["silence"];
    if (silence.object() == nullptr)
        return std::nullopt;
    const auto end = parseSilenceTime(silence["ends_at"]);
    Event out;
    out.kind = kind::silenceMerged;
    out.fields = {{"id", silence["id"].text()}, {"matchers", formatGossipedMatchers(silence)},
        {"starts", formatRfc3339Milli(parseSilenceTime(silence["starts_at"]))}, {"ends", formatRfc3339Milli(end)},
        {"created_by", silence["created_by"].text()}, {"comment", silence["comment"].text()},
        {"state", std::string(end <= line.at ? "expired" : "active")}};
    return out;
}

} // namespace

std::optional<Event> parseSilenceEvent(const LogLine& line)
{
    static constexpr std::array<std::pair<std::string_view, const char*>, 3> changes{
        {{"create silence", kind::silenceCreated}, {"update silence", kind::silenceUpdated},
            {"expire silence", kind::silenceExpired}}};
    const auto message = line.text("msg");
    const auto change =
        std::ranges::find_if(changes, [&](const auto& entry) { return message.starts_with(entry.first); });
    auto out = change != changes.end()                 ? std::optional(makeSilenceChangeEvent(line, change->second))
        : message.starts_with("Gossiping new silence") ? makeSilenceMergedEvent(line)
                                                       : std::nullopt;
    if (out)
        out->at = line.at;
    return out;
}

} // namespace halab::explain
