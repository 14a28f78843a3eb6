#pragma once

// Formats a DiagnosisReport as text or JSON.

#include "explain/parts.h"
#include "explain/story.h"

#include <string>
#include <vector>

namespace halab::explain {

/// Formats the report as lines of text. The caller must escape terminal control characters.
std::vector<std::string> writeText(const DiagnosisReport& report);
/// Formats one story in full, even if nothing in it is unexpected.
std::vector<std::string> writeText(const DiagnosisReport& report, const NotificationStory& story);

/// Formats the problems that belong to no story, each preceded by an empty line.
std::vector<std::string> writeProblems(const DiagnosisReport& report);

/// Returns the heading lines of a part, or an empty list if it is the only part.
std::vector<std::string> writeHeading(const LogPart& part);

std::string writeJson(const DiagnosisReport& report);

/// Streams the reports of all parts as a single JSON document.
class MultipartJsonWriter {
public:
    /// Returns the next piece of the document. Parts must be added in order.
    std::string add(const DiagnosisReport& report, const LogPart& part);

private:
    std::vector<LoggedProblem> m_problems;
    std::vector<LogPart> m_parts;
    bool m_hasStory = false;
};

} // namespace halab::explain
