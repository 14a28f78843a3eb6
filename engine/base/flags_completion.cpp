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
    const auto& last = m_typed.back();
    const auto flagWithValue = [this](std::string_view word) {
        return std::find_if(m_flags.begin(), m_flags.end(),
            [&](const Flag& flag) { return !flag.isBoolean && word.starts_with("--") && word.substr(2) == flag.name; });
    };
    const auto offered = [this](const std::string& name) {
        const auto found = m_offers.find(name);
        return found == m_offers.end() ? std::vector<Offer>{} : found->second();
    };
    const auto valuesOf = [&](const Flag& flag) {
        auto values = offered(flag.name);
        for (const auto& choice : flag.choices)
            values.push_back({choice, {}});
        return values;
    };

    std::vector<Offer> all;
    std::string before; // "--flag=" if the value is part of the same word.
    const auto equals = last.find('=');
    if (const auto flag = flagWithValue(std::string_view(last).substr(0, equals));
        equals != std::string::npos && flag != m_flags.end()) {
        before = last.substr(0, equals + 1);
        all = valuesOf(*flag);
    } else if (const auto asking = m_typed.size() > 1 ? flagWithValue(m_typed[m_typed.size() - 2]) : m_flags.end();
               asking != m_flags.end()) {
        all = valuesOf(*asking);
    } else if (last.starts_with('-') || m_arguments == nullptr) {
        all.push_back({"--help", "Show this help."});
        for (const auto& flag : m_flags) {
            all.push_back({"--" + flag.name, flag.help});
            if (flag.isBoolean && flag.defaultText == "true")
                all.push_back({"--no-" + flag.name, "Turn off: " + flag.help});
        }
    } else {
        all = offered(m_argumentsName);
    }

    std::string out;
    for (const auto& [word, about] : all)
        if ((before + word).starts_with(last))
            out += before + word + "\t" + about.substr(0, about.find(". ")) + "\n";
    return out;
}

} // namespace halab
