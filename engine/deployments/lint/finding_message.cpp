#include "lint/finding_message.h"

#include <algorithm>
#include <cctype>

namespace halab::lint {

namespace {

bool isNameCharacter(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_'; }

bool containsWholeName(std::string_view subject, std::string_view name)
{
    for (auto at = subject.find(name); at != std::string_view::npos; at = subject.find(name, at + 1)) {
        const auto end = at + name.size();
        if ((at == 0 || !isNameCharacter(subject[at - 1])) && (end == subject.size() || !isNameCharacter(subject[end])))
            return true;
    }
    return false;
}

} // namespace

void FindingMessage::append(const FindingMessage& sentence)
{
    text += " " + sentence.text;
    subjects.insert(subjects.end(), sentence.subjects.begin(), sentence.subjects.end());
}

FindingMessage asSubject(const std::string& name) { return {name, {name}}; }

bool isAmongSubjects(std::string_view name, const std::vector<std::string>& subjects)
{
    return std::ranges::any_of(subjects, [&](const std::string& subject) { return containsWholeName(subject, name); });
}

} // namespace halab::lint
