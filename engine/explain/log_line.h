#pragma once

// One line as an Alertmanager writes it: logfmt or JSON, of 0.25 or of later versions.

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
    /// Nothing for a line that is none: without a time, or cut.
    static std::optional<LogLine> parse(std::string_view line);
    static std::optional<LogLine> from(const json::Value& value);

    Time at = zeroTime;

    /// The value as text; empty where there is none, or where JSON has more than a text or a number there.
    std::string text(std::string_view key) const;
    /// In JSON a value may have parts; null in logfmt.
    const json::Value& parts(std::string_view key) const { return m_json[key]; }
    /// "4.003s" in logfmt, "4.003s" or nanoseconds in JSON.
    std::optional<Duration> span(std::string_view key) const;
    bool isDebug() const;
    /// Whether a part of an Alertmanager says this, and not another program that logs in the same form.
    bool isAlertmanagers() const;
    bool isOfPrometheus() const;

private:
    bool readTime();

    std::vector<std::pair<std::string, std::string>> m_texts; ///< of logfmt
    json::Value m_json;
};

} // namespace halab::explain
