#pragma once

// What is missing in a translation, and what is odd about it.

#include "exercise/exercise.h"
#include "lab/loading/course.h"

#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// What has to be translated, and the words in it that stay as they are.
struct Translatable {
    std::vector<SourceText> texts; ///< each once, in the order of the file
    std::vector<std::string> names; ///< of the nodes
};

/// All texts of a lab that a reader sees, whatever its timing. Names, numbers and times are not among them.
Result<Translatable> translatableOf(const Disk& disk, const std::string& folder);
/// The same of the chapters and ways.
Translatable translatableOf(const CoursePlan& course);

/// `translation` may be null: then everything is missing.
std::vector<SourceText> missingIn(const Translation* translation, const Translatable& all);

struct TranslationFault {
    int line = 0;
    std::string message;
    std::string_view rule;
};
/// Texts that no original has any more, placeholders, code, names of nodes or buttons that differ, and what is too
/// long.
std::vector<TranslationFault> faultsOf(const Translation& translation, const Translatable& all);

/// As a file has them, each with an empty translation; with the file's head where there is no file yet.
std::string asPairs(const std::vector<SourceText>& texts, const std::string& language, bool withHead);

} // namespace halab::lab
