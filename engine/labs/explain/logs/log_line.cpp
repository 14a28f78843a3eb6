#include "explain/logs/log_line.h"

#include "base/durations.h"
#include "base/gotext.h"
#include "base/rfc3339.h"
#include "base/text.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>

namespace halab::explain {

namespace {

using LogfmtFields = std::vector<std::pair<std::string, std::string>>;

/// Consumes a quoted logfmt value, or returns std::nullopt if it is unterminated. Escapes are decoded as JSON. Go's
/// escapes differ only for characters that do not normally occur in logs.
std::optional<std::string> consumeQuotedValue(std::string_view& rest)
{
    std::size_t end = 1;
    while (end < rest.size() && rest[end] != '"')
        end += rest[end] == '\\' ? 2 : 1;
    if (end >= rest.size())
        return std::nullopt;
    const auto plain = rest.substr(1, end - 1);
    if (!plain.contains('\\')) { // fast path: no escapes
        rest.remove_prefix(end + 1);
        return std::string(plain);
    }
    const auto value = json::parse(rest.substr(0, end + 1));
    rest.remove_prefix(end + 1);
    return value && value->string() != nullptr ? *value->string() : std::string(plain);
}

/// Parses key=value pairs. Returns std::nullopt if the line ends inside a quoted value.
std::optional<LogfmtFields> readLogfmt(std::string_view rest)
{
    LogfmtFields out;
    while (!rest.empty()) {
        if (rest.front() == ' ') {
            rest.remove_prefix(1);
            continue;
        }
        const auto equals = rest.find_first_of("= ");
        if (equals == std::string_view::npos || rest[equals] == ' ') {
            rest.remove_prefix(std::min(equals, rest.size())); // a word without a value
            continue;
        }
        std::string key(rest.substr(0, equals));
        rest.remove_prefix(equals + 1);
        if (!rest.empty() && rest.front() == '"') {
            auto value = consumeQuotedValue(rest);
            if (!value)
                return std::nullopt;
            out.emplace_back(std::move(key), std::move(*value));
        } else {
            const auto end = std::min(rest.find(' '), rest.size());
            out.emplace_back(std::move(key), std::string(rest.substr(0, end)));
            rest.remove_prefix(end);
        }
    }
    return out;
}

} // namespace

std::optional<LogLine> LogLine::parse(std::string_view line)
{
    line = trimmed(line, asciiSpace);
    if (line.starts_with('{')) {
        const auto value = json::parse(line);
        return value ? fromJson(*value) : std::nullopt;
    }
    auto fields = readLogfmt(line);
    if (!fields)
        return std::nullopt;
    LogLine out;
    out.m_logfmtFields = std::move(*fields);
    return out.readTime() ? std::optional(std::move(out)) : std::nullopt;
}

std::optional<LogLine> LogLine::fromJson(const json::Value& value)
{
    static constexpr std::array<const char*, 3> messageKeys{"msg", "received", "memberlist"};
    if (std::ranges::none_of(messageKeys, [&](auto key) { return value[key].string() != nullptr; }))
        return std::nullopt;
    LogLine out;
    out.m_json = value;
    return out.readTime() ? std::optional(std::move(out)) : std::nullopt;
}

bool LogLine::readTime()
{
    const auto ts = text("ts");
    const auto time = parseRfc3339(ts.empty() ? text("time") : ts);
    if (time)
        at = time->instant;
    return time.has_value();
}

std::string LogLine::text(std::string_view key) const
{
    const auto found = std::ranges::find(m_logfmtFields, key, &LogfmtFields::value_type::first);
    if (found != m_logfmtFields.end())
        return found->second;
    const auto& value = m_json[key];
    return value.number() != nullptr ? goFormatF(*value.number()) : value.text();
}

std::optional<Duration> LogLine::duration(std::string_view key) const
{
    static constexpr double nanosecondsMax = 1e17; // three years of nanoseconds
    if (const auto* nanoseconds = m_json[key].number())
        return std::abs(*nanoseconds) < nanosecondsMax
            ? std::optional(Duration(static_cast<std::int64_t>(*nanoseconds)))
            : std::nullopt;
    const auto value = text(key);
    const auto parsed = parseGoDuration(value);
    return value.empty() || !parsed ? std::nullopt : std::optional(*parsed);
}

bool LogLine::isDebug() const
{
    const auto level = text("level");
    return level == "debug" || level == "DEBUG";
}

bool LogLine::isFromAlertmanager() const
{
    static constexpr std::array<std::string_view, 6> components{
        "dispatcher", "nflog", "silences", "cluster", "inhibitor", "configuration"};
    return std::ranges::contains(components, text("component")) || text("msg").starts_with("Starting Alertmanager");
}

bool LogLine::isFromPrometheus() const
{
    static constexpr std::array<std::string_view, 6> components{
        "notifier", "rule manager", "scrape manager", "tsdb", "discovery manager scrape", "discovery manager notify"};
    const auto message = text("msg");
    return std::ranges::contains(components, text("component")) || message.starts_with("Starting Prometheus") ||
        message == "Server is ready to receive web requests.";
}

} // namespace halab::explain
