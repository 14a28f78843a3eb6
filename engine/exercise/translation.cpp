#include "exercise/translation.h"

#include "exercise/lab_files.h"
#include "exercise/map_reader.h"

#include <algorithm>

namespace halab::lab {

namespace translation_detail {

constexpr std::size_t pairsMax = 20'000; ///< Per file. A long lab has about 150.

/// Trims `text` and collapses each run of whitespace into one space.
std::string keyOf(std::string_view text)
{
    std::string out;
    out.reserve(text.size());
    for (const char c : text) {
        const bool isBlank = c == ' ' || c == '\n' || c == '\t' || c == '\r';
        if (!isBlank)
            out += c;
        else if (!out.empty() && out.back() != ' ')
            out += ' ';
    }
    while (out.ends_with(' '))
        out.pop_back();
    return out;
}

bool isSmall(char c) { return c >= 'a' && c <= 'z'; }
bool isCapital(char c) { return c >= 'A' && c <= 'Z'; }

void pairs(const yaml::Node& list, Translation& out, Reading& reading)
{
    if (list.kind != yaml::Node::Kind::Sequence)
        return reading.complain(list, "“texts” must be a list of {en, " + out.language + "}");
    if (list.items.size() > pairsMax)
        return reading.complain(list, "“texts” has more than " + std::to_string(pairsMax) + " elements");
    for (const auto& item : list.items) {
        MapReader fields(item, "a text", reading);
        Translation::Pair pair{.source = {}, .text = {}, .line = item.line};
        fields.required("en");
        fields.required(out.language);
        fields.string("en", pair.source);
        fields.string(out.language, pair.text);
        fields.finish();
        const auto source = pair.source;
        if (!out.add(std::move(pair)))
            reading.complain(item, "“" + source + "” is translated twice");
    }
}

} // namespace translation_detail

bool Translation::add(Pair pair)
{
    auto& known = m_pairs[translation_detail::keyOf(pair.source)];
    if (!known.text.empty())
        return false;
    known = std::move(pair);
    return true;
}

const Translation::Pair* Translation::find(std::string_view source) const
{
    const auto found = m_pairs.find(translation_detail::keyOf(source));
    return found == m_pairs.end() || found->second.text.empty() ? nullptr : &found->second;
}

const std::string& Translation::of(const std::string& source) const
{
    const auto* pair = find(source);
    return pair ? pair->text : source;
}

std::vector<const Translation::Pair*> Translation::pairs() const
{
    std::vector<const Pair*> out;
    out.reserve(m_pairs.size());
    for (const auto& [key, pair] : m_pairs)
        out.push_back(&pair);
    std::ranges::sort(out, {}, &Pair::line);
    return out;
}

bool isLanguage(std::string_view name)
{
    namespace detail = translation_detail;
    const auto country = name.find('_');
    const auto language = name.substr(0, country);
    if (language.size() < 2 || language.size() > 3 || !std::ranges::all_of(language, detail::isSmall))
        return false;
    return country == std::string_view::npos ||
        (name.size() == country + 3 && std::ranges::all_of(name.substr(country + 1), detail::isCapital));
}

std::string translationFile(std::string_view file, std::string_view language)
{
    const std::string_view ending = ".yaml";
    const auto name = file.ends_with(ending) ? file.substr(0, file.size() - ending.size()) : file;
    return std::string(name) + "." + std::string(language) + std::string(ending);
}

Result<TranslationPtr> loadTranslation(const Disk& disk, const std::string& file, const std::string& language)
{
    if (language == "en" || !isLanguage(language))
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
    Reading reading(path);
    const auto out = std::make_shared<Translation>();
    out->file = path;
    out->language = language;
    MapReader fields(*root, "the translation", reading);
    std::string itsLanguage = language, maker;
    fields.required("language");
    if (fields.string("language", itsLanguage) && itsLanguage != language)
        reading.complain(*fields.optional("language"),
            "“language” is “" + itsLanguage + "”, but the file name says “" + language + "”");
    fields.required("made_by");
    fields.choice("made_by", maker, {"model", "people"});
    out->isByModel = maker == "model";
    if (const auto* list = fields.required("texts"))
        translation_detail::pairs(*list, *out, reading);
    fields.finish();
    if (!reading.complaints.empty())
        return tl::unexpected(reading.asError());
    return TranslationPtr(out);
}

} // namespace halab::lab
