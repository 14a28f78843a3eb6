#include "base/i18n.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <vector>

namespace halab {

namespace {

struct LanguageSettings {
    std::string language = "en";
    I18n::Translator translator = nullptr;
    char decimalPoint = '.';
};

LanguageSettings& languageSettings()
{
    static LanguageSettings settings;
    return settings;
}

/// Returns the half of "singular|plural" that fits `count`. Returns all of `text` if `count` is negative.
std::string_view selectPluralForm(std::string_view text, int count)
{
    const auto bar = count < 0 ? std::string_view::npos : text.find('|');
    if (bar == std::string_view::npos)
        return text;
    return count == 1 ? text.substr(0, bar) : text.substr(bar + 1);
}

} // namespace

void I18n::setLanguage(std::string language, Translator translator, char decimalPoint)
{
    languageSettings() = {.language = std::move(language), .translator = translator, .decimalPoint = decimalPoint};
}

const std::string& I18n::language() { return languageSettings().language; }

std::string I18n::tr(const char* text, const char* note, int count)
{
    const auto translator = languageSettings().translator;
    std::string out = translator != nullptr ? translator(text, note, count) : std::string();
    if (out.empty())
        out = selectPluralForm(text, count);
    const auto placeholder = count < 0 ? std::string::npos : out.find("%n");
    return placeholder == std::string::npos ? out : out.replace(placeholder, 2, std::to_string(count));
}

std::string I18n::formatNumber(double value, int digits)
{
    std::array<char, 64> text{};
    const auto size = std::snprintf(text.data(), text.size(), "%.*f", digits, value);
    return formatNumber(
        std::string(text.data(), std::min(static_cast<std::size_t>(std::max(size, 0)), text.size() - 1)));
}

std::string I18n::formatNumber(std::string formatted)
{
    std::ranges::replace(formatted, '.', languageSettings().decimalPoint);
    return formatted;
}

std::string formatText(std::string_view pattern, std::initializer_list<std::string_view> values)
{
    const std::vector<std::string_view> arguments(values);
    std::string out;
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        const auto digit = pattern[at] == '%' && at + 1 < pattern.size() ? pattern[at + 1] - '1' : -1;
        if (digit < 0 || static_cast<std::size_t>(digit) >= arguments.size()) {
            out += pattern[at];
            continue;
        }
        out += arguments[static_cast<std::size_t>(digit)];
        ++at;
    }
    return out;
}

} // namespace halab
