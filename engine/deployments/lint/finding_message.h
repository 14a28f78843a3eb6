#pragma once

// Builds the message of a finding, and records which servers and addresses it names. Code that needs to know what a
// finding is about reads these subjects, never the text.

#include "base/i18n.h"

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::lint {

/// The message of a finding, or a part of one.
struct FindingMessage {
    /// Implicit, because a plain string is a message that names no server.
    FindingMessage(std::string messageText = {}, std::vector<std::string> names = {})
        : text(std::move(messageText))
        , subjects(std::move(names))
    {
    }

    /// Adds a sentence, with its subjects.
    void append(const FindingMessage& sentence);

    std::string text;
    std::vector<std::string> subjects; ///< The names and addresses of the servers in `text`.
};

/// Marks the name or the address of a server as a subject, for formatMessage().
FindingMessage asSubject(const std::string& name);

/// Like formatText(). Each part is a string or a FindingMessage, whose subjects are kept.
template <class... Parts> FindingMessage formatMessage(std::string_view pattern, const Parts&... parts)
{
    FindingMessage out(formatText(pattern, {FindingMessage(parts).text...}));
    for (const FindingMessage& part : {FindingMessage(parts)...})
        out.subjects.append_range(part.subjects);
    return out;
}

/// Returns true if `name` is one of `subjects`, or a whole part of one. "alertmanager-1" is part of
/// "alertmanager-1:9093" and of "alertmanager-1 on mon1", but not of "alertmanager-10".
bool isAmongSubjects(std::string_view name, const std::vector<std::string>& subjects);

} // namespace halab::lint
