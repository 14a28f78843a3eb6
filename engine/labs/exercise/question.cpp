#include "exercise/question.h"

#include <algorithm>

namespace halab::lab {

const std::string& Question::choiceText(const std::string& choice) const
{
    const auto found = choiceTexts.find(choice);
    return found == choiceTexts.end() ? choice : found->second;
}

std::string Question::resolveChoice(const std::string& answer) const
{
    if (choiceTexts.contains(answer))
        return answer;
    if (const auto legacy = legacyChoiceIds.find(answer); legacy != legacyChoiceIds.end())
        return legacy->second;
    const auto current = std::ranges::find(choiceTexts, answer, &std::pair<const std::string, std::string>::second);
    return current == choiceTexts.end() ? answer : current->first;
}

} // namespace halab::lab
