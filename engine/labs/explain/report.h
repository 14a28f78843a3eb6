#pragma once

// Formats a DiagnosisReport as text or JSON.

#include "explain/logs/parts.h"
#include "explain/story.h"

#include <string>
#include <vector>

namespace halab::explain {

/// Formats the report as lines of text. The caller must escape terminal control characters.
std::vector<std::string> writeText(const DiagnosisReport& report);
/// Formats one alert group's notification history in full, even if it contains nothing unexpected.
std::vector<std::string> writeText(const DiagnosisReport& report, const NotificationStory& story);

/// Formats the report's problems that concern no particular alert group, and its quoted warnings. Each problem is
/// preceded by an empty line.
std::vector<std::string> writeProblems(const DiagnosisReport& report);

/// Returns the sentence that names one of DiagnosisReport::unreadFiles.
std::string describeUnreadFile(const Error& unread);

/// Returns the heading lines for `part`, one time slice of a long log. Returns an empty list if the log was not split.
std::vector<std::string> writeHeading(const LogPart& part);

std::string writeJson(const DiagnosisReport& report);

/// Streams a single JSON document that holds one report for each time slice (LogPart) of a long log.
class MultipartJsonWriter {
public:
    /// Adds the report for `part`, one time slice of a long log, and returns the JSON text to output next. Parts must
    /// be added in order.
    std::string add(const DiagnosisReport& report, const LogPart& part);

private:
    std::vector<LoggedProblem> m_problems;
    std::vector<LogPart> m_parts;
    bool m_hasStory = false;
};

} // namespace halab::explain
