#include "lab/words/sentences.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

/// Returns true if `text`, which is followed by a space, is a whole sentence.
bool isWholeSentence(std::string_view text)
{
    constexpr auto abbreviations =
        std::to_array<std::string_view>({"e.g.", "i.e.", " vs.", " z.", "z. B.", " bzw.", " p.", " ex."});
    const bool isListNumber = text.size() <= 2; // "1."
    return !isListNumber && (text.back() == '.' || text.back() == '?' || text.back() == '!') &&
        std::ranges::none_of(abbreviations, [&](std::string_view word) { return text.ends_with(word); });
}

/// Returns the first sentence of `text`, with the space or line break that follows it.
std::string_view findFirstSentence(std::string_view text)
{
    for (std::size_t at = 0; at < text.size(); ++at)
        if (text[at] == '\n' || (text[at] == ' ' && isWholeSentence(text.substr(0, at))))
            return text.substr(0, at + 1);
    return text;
}

} // namespace

std::string removeSentencesWith(std::string_view text, std::string_view marker)
{
    std::string kept;
    while (!text.empty()) {
        const auto sentence = findFirstSentence(text);
        if (!sentence.contains(marker))
            kept += sentence;
        text.remove_prefix(sentence.size());
    }
    kept.erase(kept.find_last_not_of(" \n") + 1);
    return kept;
}

} // namespace halab::lab
