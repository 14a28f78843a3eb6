#include "lab/loading/readable.h"

#include "base/ascii.h"
#include "exercise/code_blocks.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace readable_detail {

constexpr std::size_t wordsMax = 25;

constexpr std::string_view blanks = " \t\r\n";

/// A term that HA Lab avoids, and the term to use instead.
struct Better {
    std::string_view words, say;
};

constexpr std::array<Better, 17> betterWords{{
    {"nobody is told", "nobody is notified"},
    {"nobody was told", "nobody was notified"},
    {"told of", "notified about"},
    {"told again", "notified again"},
    {"told once", "notified once"},
    {"told twice", "notified twice"},
    {"all-clear", "resolved notification"},
    {"end of the alert", "resolved notification"},
    {"end of an alert", "resolved notification"},
    {"first in line", "position 0"},
    {"second in line", "position 1"},
    {"last in line", "last position"},
    {"beat", "heartbeat"},
    {"beats", "heartbeats"},
    {"healed", "restored"},
    {"anew", "again"},
    {"lab's date", "lab time"},
}};

struct Sentence {
    std::string words = " "; ///< Lowercase, each followed by a space. Code and placeholders become "-".
    std::vector<std::size_t> places; ///< Byte offset of each word in the original text.
    bool isStatement = false; ///< True if the sentence ends with a full stop.
    bool hasColon = false;
};

bool isWordLetter(char c)
{
    const char small = lowerAscii(c);
    return (small >= 'a' && small <= 'z') || (c >= '0' && c <= '9');
}

/// Returns the offset of the next whitespace from `at`, skipping over code spans and placeholders.
std::size_t pieceEnd(std::string_view text, std::size_t at)
{
    while (at < text.size() && blanks.find(text[at]) == std::string_view::npos) {
        const std::string_view close = text[at] == '`' ? "`" : text.substr(at).starts_with("{{") ? "}}" : "";
        const auto end = close.empty() ? std::string_view::npos : text.find(close, at + close.size());
        at = end == std::string_view::npos ? at + 1 : end + close.size();
    }
    return at;
}

/// Returns true for a Markdown list marker such as "-", "*" or "2.".
bool isListMark(std::string_view piece)
{
    return piece == "-" || piece == "*" || piece == "+" ||
        (piece.size() > 1 && piece.ends_with('.') && piece.find_first_not_of("0123456789") == piece.size() - 1);
}

/// Returns the character of ".?!:" that ends `token`, ignoring trailing quotes, brackets and asterisks, or 0 if there
/// is none.
char lastMark(std::string_view piece)
{
    const auto isEnd = [](char c) {
        return isWordLetter(c) || std::string_view(".?!:").find(c) != std::string_view::npos;
    };
    const auto found = std::find_if(piece.rbegin(), piece.rend(), isEnd);
    return found == piece.rend() || isWordLetter(*found) ? '\0' : *found;
}

/// Lowercases a token and trims its punctuation: "“Beats”," → "beats". Code and placeholders become "-".
std::string plainWord(std::string_view piece)
{
    if (piece.find('`') != std::string_view::npos || piece.find("{{") != std::string_view::npos)
        return "-";
    const auto first = std::ranges::find_if(piece, isWordLetter);
    const auto last = std::find_if(piece.rbegin(), piece.rend(), isWordLetter).base();
    return first == piece.end() ? std::string() : lowerAscii(std::string(first, last));
}

bool isShortened(std::string_view word) { return word == "e.g" || word == "i.e" || word == "vs"; }

std::vector<Sentence> sentencesOf(std::string_view text)
{
    std::vector<Sentence> out(1);
    for (std::size_t at = 0, end = 0; (at = text.find_first_not_of(blanks, end)) != std::string_view::npos;) {
        const auto lines = end == 0 ? 1 : std::ranges::count(text.substr(end, at - end), '\n');
        end = pieceEnd(text, at);
        const auto piece = text.substr(at, end - at);
        const bool isMark = lines > 0 && isListMark(piece);
        if (isMark || lines > 1)
            out.emplace_back();
        const auto word = plainWord(piece);
        if (isMark || word.empty())
            continue;
        auto& sentence = out.back();
        sentence.words += word + ' ';
        sentence.places.push_back(at);
        const char mark = isShortened(word) ? '\0' : lastMark(piece);
        sentence.hasColon = sentence.hasColon || mark == ':';
        sentence.isStatement = mark == '.';
        if (mark != '\0' && mark != ':')
            out.emplace_back();
    }
    return out;
}

/// Returns the word at `index`, or an empty string if the sentence is shorter.
std::string_view wordAt(const Sentence& sentence, std::size_t number)
{
    std::size_t at = 1;
    for (; number > 0 && at < sentence.words.size(); --number)
        at = sentence.words.find(' ', at) + 1;
    return at < sentence.words.size() ? std::string_view(sentence.words).substr(at, sentence.words.find(' ', at) - at)
                                      : std::string_view();
}

void longSentence(const Sentence& sentence, std::vector<HardPlace>& out)
{
    if (const auto count = sentence.places.size(); count > wordsMax)
        out.push_back({.rule = "long-sentence",
            .message = "this sentence has " + std::to_string(count) + " words; split it, " + std::to_string(wordsMax) +
                " are the limit",
            .at = sentence.places.front()});
}

/// Reports sentences such as "What was lost ends here." Accepts questions, titles ("What you can do") and emphasis
/// ("What matters is the order.").
void missingNoun(const Sentence& sentence, std::vector<HardPlace>& out)
{
    const auto isOneOf = [](std::string_view words, std::string_view word) {
        return words.find(" " + std::string(word) + " ") != std::string_view::npos;
    };
    const auto first = wordAt(sentence, 0), second = wordAt(sentence, 1);
    if (!sentence.isStatement || sentence.hasColon || (first != "who" && first != "what") ||
        isOneOf(" to if a an about else ", second))
        return;
    constexpr std::string_view being = " is are was were ", having = " is are was were has have had ";
    const auto third = wordAt(sentence, 2);
    const bool isEmphasis = first == "what" && !isOneOf(having, second) &&
        (isOneOf(being, third) || (!isOneOf(having, third) && isOneOf(being, wordAt(sentence, 3))));
    if (!isEmphasis)
        out.push_back({.rule = "missing-noun",
            .message = (first == "who" ? "“Who " : "“What ") + std::string(second) + " …” has no noun: write " +
                (first == "who" ? "“A student who …”" : "“The file that …”") + ", or whatever it is",
            .at = sentence.places.front()});
}

void betterWord(const Sentence& sentence, std::vector<HardPlace>& out)
{
    for (const auto& [words, say] : betterWords) {
        const auto at = sentence.words.find(" " + std::string(words) + " ");
        if (at == std::string::npos)
            continue;
        const auto before = std::ranges::count(std::string_view(sentence.words).substr(0, at), ' ');
        out.push_back({.rule = "better-word",
            .message = "say “" + std::string(say) + "” instead of “" + std::string(words) + "”",
            .at = sentence.places[static_cast<std::size_t>(before)]});
    }
}

} // namespace readable_detail

std::vector<HardPlace> hardPlacesIn(std::string_view text)
{
    std::vector<HardPlace> out;
    for (const auto& sentence : readable_detail::sentencesOf(withoutCodeBlocks(text)))
        for (const auto rule :
            {readable_detail::longSentence, readable_detail::missingNoun, readable_detail::betterWord})
            rule(sentence, out);
    return out;
}

} // namespace halab::lab
