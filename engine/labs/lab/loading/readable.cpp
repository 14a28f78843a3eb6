#include "lab/loading/readable.h"

#include "base/ascii.h"
#include "exercise/code_blocks.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace halab::lab {

namespace {

constexpr std::size_t sentenceWordsMax = 25;

constexpr std::string_view whitespaceCharacters = " \t\r\n";

/// A term that HA Lab avoids, and the term to use instead.
struct TermReplacement {
    std::string_view discouraged, preferred;
};

constexpr std::array<TermReplacement, 17> termReplacements{{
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
    /// The sentence's words in lowercase, separated and surrounded by spaces. Code spans and placeholders become "-".
    std::string words = " ";
    std::vector<std::size_t> wordOffsets; ///< Byte offset of each word in the original text.
    bool isStatement = false; ///< True if the sentence ends with a full stop.
    bool hasColon = false;
};

/// Returns the offset of the next whitespace from `at`, skipping over code spans and placeholders.
std::size_t findTokenEnd(std::string_view text, std::size_t at)
{
    while (at < text.size() && !whitespaceCharacters.contains(text[at])) {
        const std::string_view close = text[at] == '`' ? "`" : text.substr(at).starts_with("{{") ? "}}" : "";
        const auto end = close.empty() ? std::string_view::npos : text.find(close, at + close.size());
        at = end == std::string_view::npos ? at + 1 : end + close.size();
    }
    return at;
}

/// Returns true for a Markdown list marker such as "-", "*" or "2.".
bool isListMarker(std::string_view token)
{
    return token == "-" || token == "*" || token == "+" ||
        (token.size() > 1 && token.ends_with('.') && token.find_first_not_of("0123456789") == token.size() - 1);
}

/// Returns the punctuation mark (one of ".?!:") at the end of `token`, or 0 if there is none. Ignores trailing quotes,
/// brackets and asterisks.
char trailingPunctuation(std::string_view token)
{
    const auto isEnd = [](char c) { return isAsciiAlphanumeric(c) || std::string_view(".?!:").contains(c); };
    const auto found = std::ranges::find_if(std::views::reverse(token), isEnd);
    return found == token.rend() || isAsciiAlphanumeric(*found) ? '\0' : *found;
}

/// Lowercases a token and trims its punctuation: "“Beats”," → "beats". Code and placeholders become "-".
std::string normalizeWord(std::string_view token)
{
    if (token.contains('`') || token.contains("{{"))
        return "-";
    const auto first = std::ranges::find_if(token, isAsciiAlphanumeric);
    const auto last = std::ranges::find_if(std::views::reverse(token), isAsciiAlphanumeric).base();
    return first == token.end() ? std::string() : lowerAscii(std::string(first, last));
}

bool isAbbreviation(std::string_view word) { return word == "e.g" || word == "i.e" || word == "vs"; }

std::vector<Sentence> splitSentences(std::string_view text)
{
    std::vector<Sentence> out(1);
    for (std::size_t at = 0, end = 0;
         (at = text.find_first_not_of(whitespaceCharacters, end)) != std::string_view::npos;) {
        const auto lines = end == 0 ? 1 : std::ranges::count(text.substr(end, at - end), '\n');
        end = findTokenEnd(text, at);
        const auto token = text.substr(at, end - at);
        const bool isMark = lines > 0 && isListMarker(token);
        if (isMark || lines > 1)
            out.emplace_back();
        const auto word = normalizeWord(token);
        if (isMark || word.empty())
            continue;
        auto& sentence = out.back();
        sentence.words += word + ' ';
        sentence.wordOffsets.push_back(at);
        const char mark = isAbbreviation(word) ? '\0' : trailingPunctuation(token);
        sentence.hasColon = sentence.hasColon || mark == ':';
        sentence.isStatement = mark == '.';
        if (mark != '\0' && mark != ':')
            out.emplace_back();
    }
    return out;
}

/// Returns the word at `index`, or an empty string if the sentence is shorter.
std::string_view wordAt(const Sentence& sentence, std::size_t index)
{
    std::size_t at = 1;
    for (; index > 0 && at < sentence.words.size(); --index)
        at = sentence.words.find(' ', at) + 1;
    return at < sentence.words.size() ? std::string_view(sentence.words).substr(at, sentence.words.find(' ', at) - at)
                                      : std::string_view();
}

void checkSentenceLength(const Sentence& sentence, std::vector<ReadabilityIssue>& out)
{
    if (const auto count = sentence.wordOffsets.size(); count > sentenceWordsMax)
        out.push_back({.rule = "long-sentence",
            .message = "this sentence has " + std::to_string(count) + " words; split it, " +
                std::to_string(sentenceWordsMax) + " are the limit",
            .offset = sentence.wordOffsets.front()});
}

/// Reports statements that start with "What" or "Who" in place of a noun, such as "What was lost ends here." Accepts
/// questions, titles ("What you can do") and emphasis ("What matters is the order.").
void checkMissingNoun(const Sentence& sentence, std::vector<ReadabilityIssue>& out)
{
    const auto isOneOf = [](std::string_view words, std::string_view word) {
        return words.contains(" " + std::string(word) + " ");
    };
    const auto first = wordAt(sentence, 0), second = wordAt(sentence, 1);
    if (!sentence.isStatement || sentence.hasColon || (first != "who" && first != "what") ||
        isOneOf(" to if a an about else ", second))
        return;
    constexpr std::string_view formsOfBe = " is are was were ", auxiliaries = " is are was were has have had ";
    const auto third = wordAt(sentence, 2);
    const bool isEmphasis = first == "what" && !isOneOf(auxiliaries, second) &&
        (isOneOf(formsOfBe, third) || (!isOneOf(auxiliaries, third) && isOneOf(formsOfBe, wordAt(sentence, 3))));
    if (!isEmphasis)
        out.push_back({.rule = "missing-noun",
            .message = (first == "who" ? "“Who " : "“What ") + std::string(second) + " …” has no noun: write " +
                (first == "who" ? "“A student who …”" : "“The file that …”") + ", or whatever it is",
            .offset = sentence.wordOffsets.front()});
}

void checkDiscouragedTerms(const Sentence& sentence, std::vector<ReadabilityIssue>& out)
{
    for (const auto& [discouraged, preferred] : termReplacements) {
        const auto at = sentence.words.find(" " + std::string(discouraged) + " ");
        if (at == std::string::npos)
            continue;
        const auto before = std::ranges::count(std::string_view(sentence.words).substr(0, at), ' ');
        out.push_back({.rule = "better-word",
            .message = "say “" + std::string(preferred) + "” instead of “" + std::string(discouraged) + "”",
            .offset = sentence.wordOffsets[static_cast<std::size_t>(before)]});
    }
}

} // namespace

std::vector<ReadabilityIssue> findReadabilityIssues(std::string_view text)
{
    std::vector<ReadabilityIssue> out;
    for (const auto& sentence : splitSentences(withoutCodeBlocks(text)))
        for (const auto rule : {checkSentenceLength, checkMissingNoun, checkDiscouragedTerms})
            rule(sentence, out);
    return out;
}

} // namespace halab::lab
