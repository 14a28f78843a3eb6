#pragma once

// A parsed Alertmanager log line in logfmt or JSON, for release 0.25 and later.

#include "base/json.h"
#include "base/time.h"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::explain {

class LogLine {
public:
    /// Parses a line. Returns std::nullopt if it has no timestamp or is truncated.
    static std::optional<LogLine> parse(std::string_view line);
    /// Converts a JSON log record. Returns std::nullopt if it has no message or timestamp.
    static std::optional<LogLine> fromJson(const json::Value& value);

    Time at = zeroTime;

    /// Returns a field as text, or an empty string if it is missing or is neither a string nor a number.
    std::string text(std::string_view key) const;
    /// Returns the field `key` of a JSON log line. The value may be an object or an array. Returns a JSON null if the
    /// line is in logfmt.
    const json::Value& jsonValue(std::string_view key) const { return m_json[key]; }
    /// Parses a field such as "4.003s" or, in JSON, a number of nanoseconds. Returns std::nullopt if missing or
    /// invalid.
    std::optional<Duration> duration(std::string_view key) const;
    bool isDebug() const;
    /// Returns true if the line is recognizably from Alertmanager, not from another program with the same log format.
    bool isFromAlertmanager() const;
    bool isFromPrometheus() const;

private:
    /// Sets `at` from the "ts" or "time" field. Returns false if there is no valid timestamp.
    bool readTime();

    std::vector<std::pair<std::string, std::string>> m_logfmtFields;
    json::Value m_json;
};

} // namespace halab::explain
