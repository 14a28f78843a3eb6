// Shell completion for Flags.

#include "base/flags.h"

#include <algorithm>

namespace halab {

void Flags::offer(std::string name, std::function<std::vector<Offer>()> values)
{
    m_offers[std::move(name)] = std::move(values);
}

void Flags::complete(std::vector<std::string> typed)
{
    if (typed.empty())
        typed.emplace_back();
    // Parse the words before the last one, because they affect the candidates: the timings depend on the lab that was
    // named. Errors in them are reported when the command is run.
    (void)parse({typed.begin(), typed.end() - 1});
    m_help = true;
    m_page = Page::Completions;
    m_typed = std::move(typed);
}

std::string Flags::completions() const
{
    const auto& currentWord = m_typed.back();
    const auto flagWithValue = [this](std::string_view word) {
        return std::ranges::find_if(m_flags,
            [&](const Flag& flag) { return !flag.isBoolean && word.starts_with("--") && word.substr(2) == flag.name; });
    };
    const auto candidatesFor = [this](const std::string& name) {
        const auto found = m_offers.find(name);
        return found == m_offers.end() ? std::vector<Offer>{} : found->second();
    };
    const auto valuesOf = [&](const Flag& flag) {
        auto values = candidatesFor(flag.name);
        for (const auto& choice : flag.choices)
            values.push_back({choice, {}});
        return values;
    };

    std::vector<Offer> candidates;
    std::string prefix; // "--flag=" if the value is part of the same word.
    const auto equals = currentWord.find('=');
    if (const auto flag = flagWithValue(std::string_view(currentWord).substr(0, equals));
        equals != std::string::npos && flag != m_flags.end()) {
        prefix = currentWord.substr(0, equals + 1);
        candidates = valuesOf(*flag);
    } else if (const auto previousFlag =
                   m_typed.size() > 1 ? flagWithValue(m_typed[m_typed.size() - 2]) : m_flags.end();
               previousFlag != m_flags.end()) {
        candidates = valuesOf(*previousFlag);
    } else if (currentWord.starts_with('-') || m_arguments == nullptr) {
        candidates.push_back({"--help", "Show this help."});
        for (const auto& flag : m_flags) {
            candidates.push_back({"--" + flag.name, flag.help});
            if (flag.isBoolean && flag.defaultText == "true")
                candidates.push_back({"--no-" + flag.name, "Turn off: " + flag.help});
        }
    } else {
        candidates = candidatesFor(m_argumentsName);
    }

    std::string out;
    for (const auto& [word, description] : candidates)
        if ((prefix + word).starts_with(currentWord))
            out += prefix + word + "\t" + description.substr(0, description.find(". ")) + "\n";
    return out;
}

} // namespace halab
