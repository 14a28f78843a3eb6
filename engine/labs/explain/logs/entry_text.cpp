#include "explain/logs/entry_text.h"

#include "base/base64.h"
#include "base/gotext.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <functional>

namespace halab::explain {

namespace {

/// Parses the Protocol Buffers text format and reports each value with its path, such as "entry.receiver.group_name".
class ProtoTextParser {
public:
    using ValueCallback = std::function<void(std::string_view path, const std::string& value)>;

    explicit ProtoTextParser(std::string_view text)
        : m_rest(text)
    {
    }

    /// Calls `onValue` for each scalar. Returns false on a syntax error.
    bool walk(const ValueCallback& onValue, const std::string& path = {}, int depth = 0)
    {
        static constexpr int depthMax = 8;
        while (skipSpaces(), !m_rest.empty() && m_rest.front() != '>' && m_rest.front() != '}') {
            const auto colon = m_rest.find(':');
            if (colon == std::string_view::npos || depth > depthMax)
                return false;
            const auto name = path + std::string(m_rest.substr(0, colon));
            m_rest.remove_prefix(colon + 1);
            skipSpaces();
            if (m_rest.starts_with('<') || m_rest.starts_with('{')) {
                m_rest.remove_prefix(1);
                if (!walk(onValue, name + ".", depth + 1) || m_rest.empty())
                    return false;
                m_rest.remove_prefix(1);
            } else if (m_rest.starts_with('"')) {
                onValue(name, readQuoted());
            } else {
                const auto end = std::min(m_rest.find_first_of(" >}"), m_rest.size());
                onValue(name, std::string(m_rest.substr(0, end)));
                m_rest.remove_prefix(end);
            }
        }
        return true;
    }

private:
    void skipSpaces() { m_rest.remove_prefix(std::min(m_rest.find_first_not_of(' '), m_rest.size())); }

    /// Consumes a quoted string with C escapes. Non-ASCII bytes are written as three octal digits.
    std::string readQuoted()
    {
        std::string out;
        std::size_t i = 1;
        for (; i < m_rest.size() && m_rest[i] != '"'; ++i) {
            if (m_rest[i] != '\\' || i + 1 == m_rest.size()) {
                out += m_rest[i];
                continue;
            }
            const char escaped = m_rest[++i];
            int byte = 0;
            const auto digits = m_rest.substr(i, 3);
            const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), byte, 8);
            if (escaped >= '0' && escaped <= '7') {
                out += static_cast<char>(byte);
                i += static_cast<std::size_t>(read.ptr - digits.data()) - 1;
            } else {
                out += escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped == 'r' ? '\r' : escaped;
            }
        }
        m_rest.remove_prefix(std::min(i + 1, m_rest.size()));
        return out;
    }

    std::string_view m_rest;
};

std::int64_t parseIntegerOrZero(const std::string& text)
{
    std::int64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

double parseAlertHash(const std::string& text)
{
    double value = 0;
    goParseFloat(text, value);
    return value;
}

/// A Protocol Buffers timestamp. Its fields are parsed separately, and either may be absent.
struct ProtoTimestamp {
    std::int64_t seconds = 0, nanoseconds = 0;

    Time time() const
    {
        static constexpr std::int64_t secondsMax = 9'000'000'000; // fits into a Time
        return seconds <= 0 || seconds > secondsMax ? zeroTime
                                                    : Time(std::chrono::seconds(seconds)) + Duration(nanoseconds);
    }
};

std::string decodeBytesField(const json::Value& value) { return base64Decode(value.text()).value_or(value.text()); }

/// Parses the timestamp of a notification log entry in a JSON log. It is a string such as "2026-12-20T12:40:25Z" or,
/// since Alertmanager 0.33, an object with seconds and nanoseconds.
Time parseEntryTime(const json::Value& value)
{
    if (value.object() != nullptr)
        return ProtoTimestamp{.seconds = static_cast<std::int64_t>(value["seconds"].numberOr(0)),
            .nanoseconds = static_cast<std::int64_t>(value["nanos"].numberOr(0))}
            .time();
    const auto time = parseRfc3339(value.text());
    return time ? time->instant : zeroTime;
}

std::vector<double> readAlertHashes(const json::Value& values)
{
    std::vector<double> out;
    out.reserve(values.size());
    for (std::size_t i = 0; i < values.size(); ++i)
        out.push_back(values.at(i).numberOr(0));
    return out;
}

} // namespace

std::string integrationName(std::string_view integration, std::uint32_t index)
{
    return std::string(integration) + "[" + std::to_string(index) + "]";
}

std::optional<NflogEntry> parseNflogEntryText(std::string_view text)
{
    NflogEntry out;
    ProtoTimestamp at, expires;
    std::string integration;
    std::uint32_t index = 0;
    const auto onValue = [&](std::string_view path, const std::string& value) {
        if (path == "entry.group_key")
            out.target.group = value;
        else if (path == "entry.receiver.group_name")
            out.target.receiver = value;
        else if (path == "entry.receiver.integration")
            integration = value;
        else if (path == "entry.receiver.idx")
            index = static_cast<std::uint32_t>(parseIntegerOrZero(value));
        else if (path == "entry.firing_alerts")
            out.firing.push_back(parseAlertHash(value));
        else if (path == "entry.resolved_alerts")
            out.resolved.push_back(parseAlertHash(value));
        else if (path == "entry.timestamp.seconds")
            at.seconds = parseIntegerOrZero(value);
        else if (path == "entry.timestamp.nanos")
            at.nanoseconds = parseIntegerOrZero(value);
        else if (path == "expires_at.seconds")
            expires.seconds = parseIntegerOrZero(value);
        else if (path == "expires_at.nanos")
            expires.nanoseconds = parseIntegerOrZero(value);
    };
    if (!ProtoTextParser(text).walk(onValue) || out.target.group.empty())
        return std::nullopt;
    out.target.integration = integrationName(integration, index);
    out.at = at.time();
    out.expires = expires.time();
    return out;
}

std::optional<NflogEntry> parseNflogEntryJson(const json::Value& value)
{
    const auto& entry = value["entry"];
    if (entry["group_key"].string() == nullptr)
        return std::nullopt;
    const auto& receiver = entry["receiver"];
    const auto index = static_cast<std::uint32_t>(std::clamp(receiver["idx"].numberOr(0), 0.0, 1e6));
    return NflogEntry{.target = {.group = decodeBytesField(entry["group_key"]),
                          .receiver = receiver["group_name"].text(),
                          .integration = integrationName(receiver["integration"].text(), index)},
        .at = parseEntryTime(entry["timestamp"]),
        .expires = parseEntryTime(value["expires_at"]),
        .firing = readAlertHashes(entry["firing_alerts"]),
        .resolved = readAlertHashes(entry["resolved_alerts"])};
}

} // namespace halab::explain
