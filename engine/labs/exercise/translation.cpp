#include "exercise/translation.h"

#include "exercise/lab_files.h"
#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::lab {

namespace {

/// Maximum number of translated texts in one file. A long lab has about 150.
constexpr std::size_t translationPairsMax = 20'000;

/// Trims `text` and collapses each run of whitespace into one space.
std::string normalizeWhitespace(std::string_view text)
{
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        const bool isSpace = c == ' ' || c == '\n' || c == '\t' || c == '\r';
        if (!isSpace)
            out += c;
        else if (!out.empty() && out.back() != ' ')
            out += ' ';
    }
    while (out.ends_with(' '))
        out.pop_back();
    return out;
}

bool isLowercaseLetter(char c) { return c >= 'a' && c <= 'z'; }
bool isUppercaseLetter(char c) { return c >= 'A' && c <= 'Z'; }

void readTranslationPairs(const yaml::Node& list, LabTranslation& out, Reading& context)
{
    if (list.kind != yaml::Node::Kind::Sequence)
        return context.complain(list, "“texts” must be a list of {en, " + out.language + "}");
    if (list.items.size() > translationPairsMax)
        return context.complain(list, "“texts” has more than " + std::to_string(translationPairsMax) + " elements");
    for (const auto& item : list.items) {
        MapReader fields(item, "a text", context);
        LabTranslation::Pair pair{.source = {}, .text = {}, .line = item.line};
        fields.required("en");
        fields.required(out.language);
        fields.string("en", pair.source);
        fields.string(out.language, pair.text);
        fields.finish();
        const auto source = pair.source;
        if (!out.add(std::move(pair)))
            context.complain(item, "“" + source + "” is translated twice");
    }
}

} // namespace

bool LabTranslation::add(Pair pair)
{
    auto& existing = m_pairs[normalizeWhitespace(pair.source)];
    if (!existing.text.empty())
        return false;
    existing = std::move(pair);
    return true;
}

const LabTranslation::Pair* LabTranslation::find(std::string_view source) const
{
    const auto found = m_pairs.find(normalizeWhitespace(source));
    return found == m_pairs.end() || found->second.text.empty() ? nullptr : &found->second;
}

const std::string& LabTranslation::translate(const std::string& source) const
{
    const auto* pair = find(source);
    return pair ? pair->text : source;
}

std::vector<const LabTranslation::Pair*> LabTranslation::pairs() const
{
    std::vector<const Pair*> out;
    out.reserve(m_pairs.size());
    for (const auto& [key, pair] : m_pairs)
        out.push_back(&pair);
    std::ranges::sort(out, {}, &Pair::line);
    return out;
}

bool isValidLanguageCode(std::string_view name)
{
    const auto country = name.find('_');
    const auto language = name.substr(0, country);
    if (language.size() < 2 || language.size() > 3 || !std::ranges::all_of(language, isLowercaseLetter))
        return false;
    return country == std::string_view::npos ||
        (name.size() == country + 3 && std::ranges::all_of(name.substr(country + 1), isUppercaseLetter));
}

std::string translationFile(std::string_view file, std::string_view language)
{
    const std::string_view extension = ".yaml";
    const auto name = file.ends_with(extension) ? file.substr(0, file.size() - extension.size()) : file;
    return std::string(name) + "." + std::string(language) + std::string(extension);
}

Result<TranslationPtr> loadTranslation(const Disk& disk, const std::string& file, const std::string& language)
{
    if (language == "en" || !isValidLanguageCode(language))
        return TranslationPtr();
    const auto path = translationFile(file, language);
    if (!disk.exists(path))
        return TranslationPtr();
    const auto slash = path.rfind('/');
    const auto text = LabFiles(disk, path.substr(0, slash)).read(path.substr(slash + 1));
    if (!text)
        return fail(text.error().kind, path + " " + text.error().message);
    const auto root = yaml::load(*text, path);
    HALAB_TRY(root);
    Reading context(path);
    const auto out = std::make_shared<LabTranslation>();
    out->file = path;
    out->language = language;
    MapReader fields(*root, "the translation", context);
    std::string declaredLanguage = language, madeBy;
    if (fields.requiredString("language", declaredLanguage) && declaredLanguage != language)
        context.complain(*fields.optional("language"),
            "“language” is “" + declaredLanguage + "”, but the file name says “" + language + "”");
    fields.required("made_by");
    fields.choice("made_by", madeBy, {"model", "people"});
    out->isMachineTranslated = madeBy == "model";
    if (const auto* list = fields.required("texts"))
        readTranslationPairs(*list, *out, context);
    fields.finish();
    if (!context.complaints.empty())
        return std::unexpected(context.asError());
    return TranslationPtr(out);
}

} // namespace halab::lab
