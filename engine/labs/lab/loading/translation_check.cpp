#include "lab/loading/translation_check.h"

#include "base/append_unique.h"
#include "base/ascii.h"
#include "base/text.h"
#include "base/yaml.h"
#include "exercise/question.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

using MarkupSpans = std::set<std::string>;

bool isLetterOrNonAscii(char c) { return isAsciiLetter(c) || static_cast<unsigned char>(c) >= 0x80; }

/// Removes each span from `open` to `close` from `text`, and returns the spans including their delimiters.
MarkupSpans extractSpans(std::string& text, std::string_view open, std::string_view close)
{
    MarkupSpans out;
    for (auto at = text.find(open); at != std::string::npos; at = text.find(open, at)) {
        const auto end = text.find(close, at + open.size());
        if (end == std::string::npos)
            break;
        const auto size = end + close.size() - at;
        out.insert(text.substr(at, size));
        text.erase(at, size);
    }
    return out;
}

/// The markup of a text that its translation must preserve.
struct TextMarkup {
    explicit TextMarkup(std::string text)
        : placeholders(extractSpans(text, "{{", "}}"))
        , code(extractSpans(text, "`", "`"))
    {
        extractSpans(text, "**", "**");
        buttonCount = extractSpans(text, "*", "*").size();
    }

    MarkupSpans placeholders, code;
    std::size_t buttonCount = 0;
};

std::string formatSpans(const MarkupSpans& spans) { return spans.empty() ? "none" : joined(spans); }

/// Returns true if `text` contains `node` as a complete word: "alertmanager-12" does not contain "alertmanager-1".
bool containsNodeName(const std::string& text, const std::string& node)
{
    return containsWholeWord(text, node, [](char c) { return isLetterOrNonAscii(c) || isAsciiDigit(c); });
}

/// Returns true if a node name consists only of letters, and so could also be a translatable word. True for "app",
/// false for "alertmanager-1".
bool isOrdinaryWord(const std::string& node) { return std::ranges::all_of(node, isLetterOrNonAscii); }

/// Returns true if `text` refers to `node`. A name that is an ordinary word counts only if written as **word**.
bool refersToNode(const std::string& text, const std::string& node)
{
    return isOrdinaryWord(node) ? text.contains("**" + node + "**") : containsNodeName(text, node);
}

/// Returns true for a number with an optional language-independent unit, e.g. "15 s", "2.5 s" or "90".
bool isQuantity(std::string_view text)
{
    static const std::set<std::string_view> units{"", "ms", "s", "m", "h", "d", "min"};
    const auto number = text.find_first_not_of("0123456789.,");
    if (text.empty() || number == 0)
        return false;
    auto unit = number == std::string_view::npos ? std::string_view{} : text.substr(number);
    unit.remove_prefix(std::min(unit.find_first_not_of(' '), unit.size()));
    return units.contains(unit);
}

/// Returns whether a lab text needs translating. Ignores {{…}} placeholders and code in backticks. Returns false if the
/// rest is just a quantity, is just a node name, or contains no letters.
bool needsTranslation(std::string text, const std::vector<std::string>& nodes)
{
    extractSpans(text, "{{", "}}");
    extractSpans(text, "`", "`");
    return !isQuantity(text) && !std::ranges::contains(nodes, text) && std::ranges::any_of(text, isLetterOrNonAscii);
}

std::size_t countCodePoints(std::string_view text)
{
    return static_cast<std::size_t>(
        std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
}

/// Returns how many characters a translation of `source` may have. Other languages need more space than English, but
/// buttons and rows have little.
std::size_t translationLengthMax(std::string_view source) { return 14 + countCodePoints(source) * 3 / 2; }

void checkTranslationPair(
    const LabTranslation::Pair& pair, const std::vector<std::string>& nodes, std::vector<TranslationIssue>& out)
{
    const TextMarkup source(pair.source), text(pair.text);
    const auto add = [&](std::string_view rule, const std::string& message) {
        out.push_back({.line = pair.line, .message = message, .rule = rule});
    };
    if (source.placeholders != text.placeholders)
        add("other-places",
            "the original has the placeholders " + formatSpans(source.placeholders) + ", but this text has " +
                formatSpans(text.placeholders));
    if (source.code != text.code)
        add("other-code",
            "the original has the code " + formatSpans(source.code) + ", but this text has " + formatSpans(text.code));
    if (source.buttonCount != text.buttonCount)
        add("other-buttons",
            "the original names " + std::to_string(source.buttonCount) +
                " buttons between single *, but this text names " + std::to_string(text.buttonCount));
    for (const auto& node : nodes) {
        if (refersToNode(pair.source, node) && !containsNodeName(pair.text, node))
            add("other-names", "“" + node + "” is missing");
    }
    if (countCodePoints(pair.text) > translationLengthMax(pair.source))
        add("too-long",
            "this text has " + std::to_string(countCodePoints(pair.text)) + " characters; there is room for " +
                std::to_string(translationLengthMax(pair.source)));
}

/// Appends the texts of `more` that need translation and are not in `out` yet.
void appendTranslatable(TranslatableTexts& out, const std::vector<SourceText>& more)
{
    std::set<std::string> known;
    for (const auto& sourceText : out.texts)
        known.insert(sourceText.text);
    for (const auto& sourceText : more) {
        if (needsTranslation(sourceText.text, out.nodeNames) && known.insert(sourceText.text).second)
            out.texts.push_back(sourceText);
    }
}

/// Returns true if `text` is both the id of a question's choice and a possible value of a lab variable. Such ids are
/// never displayed.
bool isChoiceId(const Exercise& exercise, const std::string& text)
{
    const auto isInPool = [&](const Variable& variable) { return std::ranges::contains(variable.pool, text); };
    const auto isId = [&](const Question* question) {
        return question->choiceTexts.contains(text) && question->choiceText(text) != text;
    };
    return std::ranges::any_of(exercise.variables, isInPool) &&
        std::ranges::any_of(exercise.steps, [&](const Step& step) {
            return std::ranges::any_of(step.checks,
                [&](const Check& check) { return std::ranges::any_of(check.predicate->questions(), isId); });
        });
}

} // namespace

Result<TranslatableTexts> collectTranslatableTexts(const Disk& disk, const std::string& folder)
{
    TranslatableTexts out;
    for (const auto& exercise : loadEachCause(disk, folder)) {
        HALAB_TRY(exercise);
        for (const auto& node : exercise->nodes)
            appendUnique(out.nodeNames, node.name);
        appendTranslatable(out, exercise->texts);
        std::erase_if(out.texts, [&](const SourceText& sourceText) { return isChoiceId(*exercise, sourceText.text); });
    }
    return out;
}

TranslatableTexts collectTranslatableTexts(const CoursePlan& course)
{
    TranslatableTexts out;
    std::vector<SourceText> texts;
    for (const auto& chapter : course.chapters) {
        texts.push_back({.text = chapter.title, .line = 0});
        texts.push_back({.text = chapter.prerequisites, .line = 0});
    }
    for (const auto& way : course.tracks) {
        texts.push_back({.text = way.title, .line = 0});
        texts.push_back({.text = way.description, .line = 0});
        texts.push_back({.text = way.ending, .line = 0});
    }
    for (const auto& [lab, symptoms] : course.symptoms)
        texts.push_back({.text = symptoms, .line = 0});
    appendTranslatable(out, texts);
    return out;
}

std::vector<SourceText> findMissingTranslations(const LabTranslation* translation, const TranslatableTexts& sources)
{
    std::vector<SourceText> out;
    std::ranges::copy_if(sources.texts, std::back_inserter(out),
        [&](const SourceText& sourceText) { return !translation || !translation->find(sourceText.text); });
    return out;
}

std::vector<TranslationIssue> findTranslationIssues(const LabTranslation& translation, const TranslatableTexts& sources)
{
    LabTranslation known; // indexes the originals with the same lookup rule
    for (const auto& sourceText : sources.texts)
        known.add({.source = sourceText.text, .text = sourceText.text, .line = sourceText.line});
    std::vector<TranslationIssue> out;
    for (const auto* pair : translation.pairs()) {
        if (!known.find(pair->source))
            out.push_back({.line = pair->line,
                .message = "the original no longer contains “" + pair->source + "”",
                .rule = "left-over"});
        else if (!pair->text.empty())
            checkTranslationPair(*pair, sources.nodeNames, out);
    }
    return out;
}

std::string formatTranslationStubs(const std::vector<SourceText>& texts, const std::string& language, bool withHeader)
{
    std::string out = withHeader ? "language: " + language + "\nmade_by: model\ntexts:\n" : std::string();
    for (const auto& sourceText : texts)
        out += "  - en: " + yaml::quoteScalar(sourceText.text) + "\n    " + language + ": \"\"\n";
    return out;
}

} // namespace halab::lab
