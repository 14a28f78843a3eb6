#pragma once

// Finds missing and inconsistent entries in the translation of a lab or of the course.

#include "exercise/exercise.h"
#include "lab/loading/course.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// The source texts to translate, and the node names that must stay untranslated in them.
struct TranslatableTexts {
    std::vector<SourceText> texts; ///< The texts to translate, in file order and without duplicates.
    std::vector<std::string> nodeNames;
};

/// Returns all user-visible texts of the lab in `folder`. The result applies to every timing preset. Omits texts that
/// consist only of a name, a number or a duration.
Result<TranslatableTexts> collectTranslatableTexts(const Disk& disk, const std::string& folder);
/// Returns the user-visible texts of the course's chapters and tracks.
TranslatableTexts collectTranslatableTexts(const CoursePlan& course);

/// Returns the source texts that `translation` lacks, or all of them if it is nullptr.
std::vector<SourceText> findMissingTranslations(const LabTranslation* translation, const TranslatableTexts& sources);

struct TranslationIssue {
    int line = 0;
    std::string message;
    std::string_view rule;
};
/// Checks a translation against the source texts. Reports obsolete entries and texts that are too long. Also reports
/// changed placeholders or code, missing node names, and a different number of buttons.
std::vector<TranslationIssue> findTranslationIssues(
    const LabTranslation& translation, const TranslatableTexts& sources);

/// Formats `texts` as entries of a translation file, each with an empty translation. Set `withHeader` for a new file.
std::string formatTranslationStubs(const std::vector<SourceText>& texts, const std::string& language, bool withHeader);

} // namespace halab::lab
