#include "lint/finding_message.h"

#include "base/text.h"

#include <algorithm>
#include <cctype>

namespace halab::lint {

namespace {

bool isNameCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_'; }

} // namespace

void FindingMessage::append(const FindingMessage& sentence)
{
    text += " " + sentence.text;
    subjects.append_range(sentence.subjects);
}

FindingMessage asSubject(const std::string& name) { return {name, {name}}; }

bool isAmongSubjects(std::string_view name, const std::vector<std::string>& subjects)
{
    return std::ranges::any_of(
        subjects, [&](const std::string& subject) { return containsWholeWord(subject, name, isNameCharacter); });
}

} // namespace halab::lint
