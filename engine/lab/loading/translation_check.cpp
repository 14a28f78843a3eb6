#include "lab/loading/translation_check.h"

#include "base/ascii.h"
#include "base/text.h"
#include "base/yaml.h"
#include "exercise/question.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace translation_check_detail {

using Spans = std::set<std::string>;

bool isLetter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || static_cast<unsigned char>(c) >= 0x80;
}

/// Removes each span from `open` to `close` from `text`, and returns the spans including their delimiters.
Spans takeSpans(std::string& text, std::string_view open, std::string_view close)
{
    Spans out;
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
struct Marks {
    explicit Marks(std::string text)
        : places(takeSpans(text, "{{", "}}"))
        , code(takeSpans(text, "`", "`"))
    {
        takeSpans(text, "**", "**");
        buttons = takeSpans(text, "*", "*").size();
    }

    Spans places, code;
    std::size_t buttons = 0;
};

std::string listed(const Spans& spans) { return spans.empty() ? "none" : joined(spans); }

/// Returns true if `text` contains `node` as a complete word: "alertmanager-12" does not contain "alertmanager-1".
bool names(const std::string& text, const std::string& node)
{
    const auto goesOn = [](char c) { return isLetter(c) || isAsciiDigit(c); };
    for (auto at = text.find(node); at != std::string::npos; at = text.find(node, at + 1)) {
        const auto end = at + node.size();
        if ((at == 0 || !goesOn(text[at - 1])) && (end == text.size() || !goesOn(text[end])))
            return true;
    }
    return false;
}

/// Returns true if a node name is also a translatable word, like "app" or "store" and unlike "alertmanager-1".
bool isWord(const std::string& node) { return std::ranges::all_of(node, isLetter); }

/// Returns true if `text` refers to `node`. A name that is an ordinary word counts only if written as **word**.
bool speaksOf(const std::string& text, const std::string& node)
{
    return isWord(node) ? text.find("**" + node + "**") != std::string::npos : names(text, node);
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

/// Returns false if, apart from markup, `text` is only a quantity or a node name, or has no letters.
bool needsTranslation(std::string text, const std::vector<std::string>& nodes)
{
    takeSpans(text, "{{", "}}");
    takeSpans(text, "`", "`");
    return !isQuantity(text) && std::ranges::find(nodes, text) == nodes.end() && std::ranges::any_of(text, isLetter);
}

std::size_t lengthOf(std::string_view text)
{
    return static_cast<std::size_t>(
        std::ranges::count_if(text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; }));
}

/// Returns how many characters a translation of `source` may have. Other languages need more space than English, but
/// buttons and rows have little.
std::size_t longest(std::string_view source) { return 14 + lengthOf(source) * 3 / 2; }

void compare(const Translation::Pair& pair, const std::vector<std::string>& nodes, std::vector<TranslationFault>& out)
{
    const Marks source(pair.source), text(pair.text);
    const auto add = [&](std::string_view rule, const std::string& message) {
        out.push_back({.line = pair.line, .message = message, .rule = rule});
    };
    if (source.places != text.places)
        add("other-places",
            "the original has the placeholders " + listed(source.places) + ", but this text has " +
                listed(text.places));
    if (source.code != text.code)
        add("other-code",
            "the original has the code " + listed(source.code) + ", but this text has " + listed(text.code));
    if (source.buttons != text.buttons)
        add("other-buttons",
            "the original names " + std::to_string(source.buttons) + " buttons between single *, but this text names " +
                std::to_string(text.buttons));
    for (const auto& node : nodes) {
        if (speaksOf(pair.source, node) && !names(pair.text, node))
            add("other-names", "“" + node + "” is missing");
    }
    if (lengthOf(pair.text) > longest(pair.source))
        add("too-long",
            "this text has " + std::to_string(lengthOf(pair.text)) + " characters; there is room for " +
                std::to_string(longest(pair.source)));
}

/// Appends the texts of `more` that need translation and are not in `out` yet.
void join(Translatable& out, const std::vector<SourceText>& more)
{
    std::set<std::string> known;
    for (const auto& one : out.texts)
        known.insert(one.text);
    for (const auto& one : more) {
        if (needsTranslation(one.text, out.names) && known.insert(one.text).second)
            out.texts.push_back(one);
    }
}

/// Returns true if `text` is the id of a question's choice that appears in a variable's pool. Such ids are never
/// displayed.
bool isHiddenId(const Exercise& exercise, const std::string& text)
{
    const auto isInPool = [&](const Variable& one) { return std::ranges::find(one.pool, text) != one.pool.end(); };
    const auto isId = [&](const Question* one) { return one->texts.contains(text) && one->textOf(text) != text; };
    return std::ranges::any_of(exercise.variables, isInPool) &&
        std::ranges::any_of(exercise.steps, [&](const Step& step) {
            return std::ranges::any_of(step.checks,
                [&](const Check& check) { return std::ranges::any_of(check.predicate->questions(), isId); });
        });
}

} // namespace translation_check_detail

Result<Translatable> translatableOf(const Disk& disk, const std::string& folder)
{
    const auto first = loadExercise(disk, folder);
    HALAB_TRY(first);
    Translatable out;
    for (const auto& node : first->nodes)
        out.names.push_back(node.name);
    translation_check_detail::join(out, first->texts);
    std::erase_if(
        out.texts, [&](const SourceText& one) { return translation_check_detail::isHiddenId(*first, one.text); });
    return out;
}

Translatable translatableOf(const CoursePlan& course)
{
    Translatable out;
    std::vector<SourceText> texts;
    for (const auto& chapter : course.chapters) {
        texts.push_back({.text = chapter.title, .line = 0});
        texts.push_back({.text = chapter.needs, .line = 0});
    }
    for (const auto& way : course.ways) {
        texts.push_back({.text = way.title, .line = 0});
        texts.push_back({.text = way.about, .line = 0});
    }
    translation_check_detail::join(out, texts);
    return out;
}

std::vector<SourceText> missingIn(const Translation* translation, const Translatable& all)
{
    std::vector<SourceText> out;
    std::ranges::copy_if(all.texts, std::back_inserter(out),
        [&](const SourceText& one) { return !translation || !translation->find(one.text); });
    return out;
}

std::vector<TranslationFault> faultsOf(const Translation& translation, const Translatable& all)
{
    Translation known; // indexes the originals with the same lookup rule
    for (const auto& one : all.texts)
        known.add({.source = one.text, .text = one.text, .line = one.line});
    std::vector<TranslationFault> out;
    for (const auto* pair : translation.pairs()) {
        if (!known.find(pair->source))
            out.push_back({.line = pair->line,
                .message = "the original no longer contains “" + pair->source + "”",
                .rule = "left-over"});
        else if (!pair->text.empty())
            translation_check_detail::compare(*pair, all.names, out);
    }
    return out;
}

std::string asPairs(const std::vector<SourceText>& texts, const std::string& language, bool withHead)
{
    std::string out = withHead ? "language: " + language + "\nmade_by: model\ntexts:\n" : std::string();
    for (const auto& one : texts)
        out += "  - en: " + yaml::quoteScalar(one.text) + "\n    " + language + ": \"\"\n";
    return out;
}

} // namespace halab::lab
