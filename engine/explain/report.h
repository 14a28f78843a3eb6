#pragma once

// Formats a DiagnosisReport as text or JSON.

#include "explain/parts.h"
#include "explain/story.h"

#include <string>
#include <vector>

namespace halab::explain {

/// Formats the report as lines of text. The caller must escape terminal control characters.
std::vector<std::string> writeText(const Account& account);
/// Formats one story in full, even if nothing in it is unexpected.
std::vector<std::string> writeText(const Account& account, const Story& story);

/// Formats the problems that belong to no story, each preceded by an empty line.
std::vector<std::string> writeTroubles(const Account& account);

/// Returns the heading lines of a part, or an empty list if it is the only part.
std::vector<std::string> writeHeading(const Part& part);

std::string writeJson(const Account& account);

/// Streams the reports of all parts as a single JSON document.
class JsonOfParts {
public:
    /// Returns the next piece of the document. Parts must be added in order.
    std::string add(const Account& account, const Part& part);

private:
    std::vector<Trouble> m_troubles;
    std::vector<Part> m_parts;
    bool m_hasStory = false;
};

} // namespace halab::explain
