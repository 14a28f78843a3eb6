#include "exercise/question.h"

#include <algorithm>

namespace halab::lab {

const std::string& Question::textOf(const std::string& choice) const
{
    const auto found = texts.find(choice);
    return found == texts.end() ? choice : found->second;
}

std::string Question::choiceFor(const std::string& said) const
{
    if (texts.contains(said))
        return said;
    if (const auto old = was.find(said); old != was.end())
        return old->second;
    const auto now = std::ranges::find(texts, said, &std::pair<const std::string, std::string>::second);
    return now == texts.end() ? said : now->first;
}

} // namespace halab::lab
