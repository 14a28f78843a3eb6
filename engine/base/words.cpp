#include "base/words.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <vector>

namespace halab {

namespace words_detail {

struct Speaker {
    std::string language = "en";
    Words::Translator translator = nullptr;
    char decimalPoint = '.';
};

Speaker& speaker()
{
    static Speaker one;
    return one;
}

/// Returns the half of "singular|plural" that fits `count`. Returns all of `text` if `count` is negative.
std::string_view formFor(std::string_view text, int number)
{
    const auto bar = number < 0 ? std::string_view::npos : text.find('|');
    if (bar == std::string_view::npos)
        return text;
    return number == 1 ? text.substr(0, bar) : text.substr(bar + 1);
}

} // namespace words_detail

void Words::speak(std::string language, Translator translator, char decimalPoint)
{
    words_detail::speaker() = {.language = std::move(language), .translator = translator, .decimalPoint = decimalPoint};
}

const std::string& Words::language() { return words_detail::speaker().language; }

std::string Words::tr(const char* text, const char* note, int number)
{
    const auto translator = words_detail::speaker().translator;
    std::string out = translator != nullptr ? translator(text, note, number) : std::string();
    if (out.empty())
        out = words_detail::formFor(text, number);
    const auto place = number < 0 ? std::string::npos : out.find("%n");
    return place == std::string::npos ? out : out.replace(place, 2, std::to_string(number));
}

std::string Words::number(double value, int digits)
{
    std::array<char, 64> text{};
    const auto size = std::snprintf(text.data(), text.size(), "%.*f", digits, value);
    return number(std::string(text.data(), std::min(static_cast<std::size_t>(std::max(size, 0)), text.size() - 1)));
}

std::string Words::number(std::string written)
{
    std::ranges::replace(written, '.', words_detail::speaker().decimalPoint);
    return written;
}

std::string filled(std::string_view sentence, std::initializer_list<std::string_view> values)
{
    const std::vector<std::string_view> all(values);
    std::string out;
    for (std::size_t at = 0; at < sentence.size(); ++at) {
        const auto digit = sentence[at] == '%' && at + 1 < sentence.size() ? sentence[at + 1] - '1' : -1;
        if (digit < 0 || static_cast<std::size_t>(digit) >= all.size()) {
            out += sentence[at];
            continue;
        }
        out += all[static_cast<std::size_t>(digit)];
        ++at;
    }
    return out;
}

} // namespace halab
