#include "cli/teach/translation_lint.h"

#include "cli/teach/lint.h"
#include "common/data_folder.h"
#include "common/terminal.h"
#include "lab/loading/translation_check.h"

namespace halab::app {

namespace {

/// An English source file and its translatable texts.
struct TranslationSource {
    std::string file; ///< The path of the source file, which is a lab.yaml or course.yaml.
    Result<lab::TranslatableTexts> texts;
};

TranslationSource loadTranslationSource(const Disk& disk, const std::string& name)
{
    if (name != courseArgument)
        return {.file = name + "/lab.yaml", .texts = lab::collectTranslatableTexts(disk, name)};
    const auto plan = lab::loadCoursePlan(disk, labsFolder());
    return {.file = labsFolder() + "/course.yaml",
        .texts = plan ? Result<lab::TranslatableTexts>(lab::collectTranslatableTexts(*plan))
                      : std::unexpected(plan.error())};
}

/// Extracts the language code from a file name of the form "<stem>.<language>.yaml". For example, "lab.de.yaml" gives
/// "de". Returns an empty string if the name has another form or the code is invalid.
std::string languageFromFileName(const std::string& fileName, const std::string& stem)
{
    const std::string suffix = ".yaml";
    if (!fileName.starts_with(stem + ".") || !fileName.ends_with(suffix) ||
        fileName.size() <= stem.size() + 1 + suffix.size())
        return {};
    const auto name = fileName.substr(stem.size() + 1, fileName.size() - stem.size() - 1 - suffix.size());
    return lab::isValidLanguageCode(name) ? name : std::string();
}

} // namespace

bool lintTranslations(const Disk& disk, const std::string& name)
{
    const auto source = loadTranslationSource(disk, name);
    if (!source.texts && name == courseArgument) // A lab's load errors have already been printed.
        terminal::lines("", formatLoadErrors(source.texts.error(), source.file));
    const auto slash = source.file.rfind('/');
    const auto stem = source.file.substr(slash + 1, source.file.rfind('.') - slash - 1);
    bool isReadable = source.texts.has_value();
    for (const auto& fileName : disk.list(source.file.substr(0, slash))) {
        const auto language = languageFromFileName(fileName, stem);
        if (language.empty())
            continue;
        const auto translation = lab::loadTranslation(disk, source.file, language);
        if (!translation) {
            terminal::lines("", formatLoadErrors(translation.error(), lab::translationFile(source.file, language)));
            isReadable = false;
        }
        if (!translation || !source.texts)
            continue;
        const auto& file = (*translation)->file;
        const auto warn = [&](int line, const std::string& message, std::string_view rule) {
            terminal::line(
                file + ":" + std::to_string(line) + ":5: warning: " + message + " [" + std::string(rule) + "]");
        };
        for (const auto& problem : lab::findTranslationIssues(**translation, *source.texts))
            warn(problem.line, problem.message, problem.rule);
        if (const auto missing = lab::findMissingTranslations(translation->get(), *source.texts); !missing.empty())
            warn(1,
                "texts without a translation: " + std::to_string(missing.size()) + "; --missing=" + language +
                    " prints them",
                "not-translated");
    }
    return isReadable;
}

bool printMissingTranslations(const Disk& disk, const std::string& name, const std::string& language)
{
    const auto source = loadTranslationSource(disk, name);
    const auto translation = lab::loadTranslation(disk, source.file, language);
    for (const auto* error :
        {source.texts ? nullptr : &source.texts.error(), translation ? nullptr : &translation.error()}) {
        if (error != nullptr) {
            terminal::error("halab lint", error->toString());
            return false;
        }
    }
    const auto missing = lab::findMissingTranslations(translation->get(), *source.texts);
    if (!missing.empty())
        terminal::verbatim(lab::formatTranslationStubs(missing, language, *translation == nullptr));
    return true;
}

} // namespace halab::app
