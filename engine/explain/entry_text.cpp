#include "explain/entry_text.h"

#include "base/base64.h"
#include "base/gotext.h"
#include "base/rfc3339.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <functional>

namespace halab::explain {

namespace entry_text_detail {

/// Parses the Protocol Buffers text format and reports each value with its path, such as "entry.receiver.group_name".
class ProtoText {
public:
    using Take = std::function<void(std::string_view path, const std::string& value)>;

    explicit ProtoText(std::string_view text)
        : m_rest(text)
    {
    }

    /// Calls `onValue` for each scalar. Returns false on a syntax error.
    bool walk(const Take& take, const std::string& path = {}, int depth = 0)
    {
        static constexpr int depthMax = 8;
        while (skipBlanks(), !m_rest.empty() && m_rest.front() != '>' && m_rest.front() != '}') {
            const auto colon = m_rest.find(':');
            if (colon == std::string_view::npos || depth > depthMax)
                return false;
            const auto name = path + std::string(m_rest.substr(0, colon));
            m_rest.remove_prefix(colon + 1);
            skipBlanks();
            if (m_rest.starts_with('<') || m_rest.starts_with('{')) {
                m_rest.remove_prefix(1);
                if (!walk(take, name + ".", depth + 1) || m_rest.empty())
                    return false;
                m_rest.remove_prefix(1);
            } else if (m_rest.starts_with('"')) {
                take(name, quoted());
            } else {
                const auto end = std::min(m_rest.find_first_of(" >}"), m_rest.size());
                take(name, std::string(m_rest.substr(0, end)));
                m_rest.remove_prefix(end);
            }
        }
        return true;
    }

private:
    void skipBlanks() { m_rest.remove_prefix(std::min(m_rest.find_first_not_of(' '), m_rest.size())); }

    /// Consumes a quoted string with C escapes. Non-ASCII bytes are written as three octal digits.
    std::string quoted()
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

std::int64_t integer(const std::string& text)
{
    std::int64_t value = 0;
    std::from_chars(text.data(), text.data() + text.size(), value);
    return value;
}

double hash(const std::string& text)
{
    double value = 0;
    goParseFloat(text, value);
    return value;
}

/// A Protocol Buffers timestamp. Its fields are parsed separately, and either may be absent.
struct Instant {
    std::int64_t seconds = 0, nanoseconds = 0;

    Time time() const
    {
        static constexpr std::int64_t last = 9'000'000'000; // fits into a Time
        return seconds <= 0 || seconds > last ? zeroTime : Time(std::chrono::seconds(seconds)) + Duration(nanoseconds);
    }
};

std::string bytesOf(const json::Value& value) { return base64Decode(value.text()).value_or(value.text()); }

/// Parses "2026-12-20T12:40:25Z" or, since 0.33, an object with seconds and nanoseconds.
Time timeOf(const json::Value& value)
{
    if (value.object() != nullptr)
        return Instant{.seconds = static_cast<std::int64_t>(value["seconds"].numberOr(0)),
            .nanoseconds = static_cast<std::int64_t>(value["nanos"].numberOr(0))}
            .time();
    const auto time = parseRfc3339(value.text());
    return time ? time->instant : zeroTime;
}

std::vector<double> hashesOf(const json::Value& values)
{
    std::vector<double> out;
    for (std::size_t i = 0; i < values.size(); ++i)
        out.push_back(values.at(i).numberOr(0));
    return out;
}

} // namespace entry_text_detail

std::string integrationName(std::string_view integration, std::uint32_t index)
{
    return std::string(integration) + "[" + std::to_string(index) + "]";
}

std::optional<Entry> readEntryText(std::string_view text)
{
    using namespace entry_text_detail;
    Entry out;
    Instant at, expires;
    std::string integration;
    std::uint32_t index = 0;
    const auto take = [&](std::string_view path, const std::string& value) {
        if (path == "entry.group_key")
            out.target.group = value;
        else if (path == "entry.receiver.group_name")
            out.target.receiver = value;
        else if (path == "entry.receiver.integration")
            integration = value;
        else if (path == "entry.receiver.idx")
            index = static_cast<std::uint32_t>(integer(value));
        else if (path == "entry.firing_alerts")
            out.firing.push_back(hash(value));
        else if (path == "entry.resolved_alerts")
            out.resolved.push_back(hash(value));
        else if (path == "entry.timestamp.seconds")
            at.seconds = integer(value);
        else if (path == "entry.timestamp.nanos")
            at.nanoseconds = integer(value);
        else if (path == "expires_at.seconds")
            expires.seconds = integer(value);
        else if (path == "expires_at.nanos")
            expires.nanoseconds = integer(value);
    };
    if (!ProtoText(text).walk(take) || out.target.group.empty())
        return std::nullopt;
    out.target.integration = integrationName(integration, index);
    out.at = at.time();
    out.expires = expires.time();
    return out;
}

std::optional<Entry> readEntryJson(const json::Value& value)
{
    using namespace entry_text_detail;
    const auto& entry = value["entry"];
    if (entry["group_key"].string() == nullptr)
        return std::nullopt;
    const auto& receiver = entry["receiver"];
    const auto index = static_cast<std::uint32_t>(std::clamp(receiver["idx"].numberOr(0), 0.0, 1e6));
    return Entry{.target = {.group = bytesOf(entry["group_key"]),
                     .receiver = receiver["group_name"].text(),
                     .integration = integrationName(receiver["integration"].text(), index)},
        .at = timeOf(entry["timestamp"]),
        .expires = timeOf(value["expires_at"]),
        .firing = hashesOf(entry["firing_alerts"]),
        .resolved = hashesOf(entry["resolved_alerts"])};
}

} // namespace halab::explain
