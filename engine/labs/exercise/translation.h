#pragma once

// Translations of a lab's texts: lab.de.yaml next to lab.yaml, and course.de.yaml next to course.yaml. Entries are
// keyed by the original text, so a changed text counts as untranslated until it is reviewed. Untranslated texts fall
// back to the original.

#include "base/result.h"
#include "host/disk.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// A translatable text and its line in the lab's file.
struct SourceText {
    std::string text;
    int line = 0;
};

/// The translation of a lab's texts into one language, as read from a translation file.
class LabTranslation {
public:
    /// An original text (`source`) and its translation (`text`).
    struct Pair {
        std::string source, text;
        int line = 0; ///< Line in the translation file.
    };

    std::string file, language;
    bool isMachineTranslated = false; ///< Translated by a model and not confirmed by a person.

    /// Adds a translation. Returns false if the source text already has a non-empty translation. Differences in
    /// whitespace are ignored, because files may wrap long texts anywhere.
    bool add(Pair pair);
    /// Returns the entry that holds `source` and its translation, or nullptr if `source` is untranslated.
    const Pair* find(std::string_view source) const;
    /// Returns the translation of `source`, or `source` itself if there is none.
    const std::string& translate(const std::string& source) const;
    std::vector<const Pair*> pairs() const; ///< Returns all pairs of source text and translation, in file order.

private:
    /// All pairs of source text and translation. The key is the source text with normalized whitespace.
    std::map<std::string, Pair, std::less<>> m_pairs;
};

using TranslationPtr = std::shared_ptr<const LabTranslation>;

/// Returns true for a code such as "de" or "pt_BR", which is safe to use in a file name.
bool isValidLanguageCode(std::string_view name);
/// Returns the path of the translation, e.g. "labs/ghost/lab.de.yaml" for "labs/ghost/lab.yaml" and "de".
std::string translationFile(std::string_view file, std::string_view language);
/// Loads a translation, or returns nullptr if there is none. Errors include the file, line and column.
Result<TranslationPtr> loadTranslation(const Disk& disk, const std::string& file, const std::string& language);

} // namespace halab::lab
