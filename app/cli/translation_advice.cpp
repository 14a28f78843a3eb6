#include "cli/translation_advice.h"

#include "cli/advice.h"
#include "common/data_folder.h"
#include "common/terminal.h"
#include "lab/loading/translation_check.h"

namespace halab::app {

namespace translation_advice_detail {

/// An English source file and its translatable texts.
struct Source {
    std::string file; ///< lab.yaml or course.yaml
    Result<lab::Translatable> texts;
};

Source sourceOf(const Disk& disk, const std::string& name)
{
    if (name != courseName)
        return {.file = name + "/lab.yaml", .texts = lab::translatableOf(disk, name)};
    const auto plan = lab::loadCoursePlan(disk, labsFolder());
    return {.file = labsFolder() + "/course.yaml",
        .texts = plan ? Result<lab::Translatable>(lab::translatableOf(*plan)) : tl::unexpected(plan.error())};
}

/// Returns "de" for "lab.de.yaml" and the stem "lab", or an empty string if the file is not a translation.
std::string languageOf(const std::string& entry, const std::string& stem)
{
    const std::string ending = ".yaml";
    if (!entry.starts_with(stem + ".") || !entry.ends_with(ending) || entry.size() <= stem.size() + 1 + ending.size())
        return {};
    const auto name = entry.substr(stem.size() + 1, entry.size() - stem.size() - 1 - ending.size());
    return lab::isLanguage(name) ? name : std::string();
}

bool adviseOn(const Disk& disk, const std::string& name)
{
    const auto source = sourceOf(disk, name);
    if (!source.texts && name == courseName) // A lab's load errors have already been printed.
        terminal::lines("", mistakeLines(source.texts.error(), source.file));
    const auto slash = source.file.rfind('/');
    const auto stem = source.file.substr(slash + 1, source.file.rfind('.') - slash - 1);
    bool isReadable = source.texts.has_value();
    for (const auto& entry : disk.list(source.file.substr(0, slash))) {
        const auto language = languageOf(entry, stem);
        if (language.empty())
            continue;
        const auto translation = lab::loadTranslation(disk, source.file, language);
        if (!translation) {
            terminal::lines("", mistakeLines(translation.error(), lab::translationFile(source.file, language)));
            isReadable = false;
        }
        if (!translation || !source.texts)
            continue;
        const auto& file = (*translation)->file;
        const auto warn = [&](int line, const std::string& message, std::string_view rule) {
            terminal::line(
                file + ":" + std::to_string(line) + ":5: warning: " + message + " [" + std::string(rule) + "]");
        };
        for (const auto& fault : lab::faultsOf(**translation, *source.texts))
            warn(fault.line, fault.message, fault.rule);
        if (const auto missing = lab::missingIn(translation->get(), *source.texts); !missing.empty())
            warn(1,
                "texts without a translation: " + std::to_string(missing.size()) + "; --missing=" + language +
                    " prints them",
                "not-translated");
    }
    return isReadable;
}

} // namespace translation_advice_detail

bool adviseOnTranslations(const Disk& disk, const std::string& folder)
{
    return translation_advice_detail::adviseOn(disk, folder);
}

bool adviseOnCourse(const Disk& disk) { return translation_advice_detail::adviseOn(disk, std::string(courseName)); }

bool printMissing(const Disk& disk, const std::string& name, const std::string& language)
{
    const auto source = translation_advice_detail::sourceOf(disk, name);
    const auto translation = lab::loadTranslation(disk, source.file, language);
    for (const auto* error :
        {source.texts ? nullptr : &source.texts.error(), translation ? nullptr : &translation.error()}) {
        if (error != nullptr) {
            terminal::error("halab lint", error->toString());
            return false;
        }
    }
    const auto missing = lab::missingIn(translation->get(), *source.texts);
    if (!missing.empty())
        terminal::page(lab::asPairs(missing, language, *translation == nullptr));
    return true;
}

} // namespace halab::app
