#pragma once

// The texts of a lab in another language: lab.de.yaml beside lab.yaml, and course.de.yaml beside course.yaml. They are
// pairs of the original and its translation. The original is the key, so that a text that was changed counts as not
// translated until somebody has looked at it; whoever has no translation reads the original.

#include "base/result.h"
#include "host/disk.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// A text that a reader sees, where the lab's file has it.
struct SourceText {
    std::string text;
    int line = 0;
};

class Translation {
public:
    struct Pair {
        std::string source, text;
        int line = 0; ///< of the file
    };

    std::string file, language;
    bool isByModel = false; ///< and no person has said it so

    /// False where the text is translated already; an empty translation is none. Blanks and new lines count alike:
    /// files fold long texts where they like.
    bool add(Pair pair);
    /// Nothing where it is not translated yet.
    const Pair* find(std::string_view source) const;
    /// The text in this language, or as it is.
    const std::string& of(const std::string& source) const;
    std::vector<const Pair*> pairs() const; ///< in the order of the file

private:
    std::map<std::string, Pair, std::less<>> m_pairs; ///< by the source's words
};

using TranslationPtr = std::shared_ptr<const Translation>;

/// "de", "pt_BR": what may stand in a file's name.
bool isLanguage(std::string_view name);
/// Of "labs/ghost/lab.yaml" in German: "labs/ghost/lab.de.yaml".
std::string translationFile(std::string_view file, std::string_view language);
/// Null where there is none. Errors have file, line and column.
Result<TranslationPtr> loadTranslation(const Disk& disk, const std::string& file, const std::string& language);

} // namespace halab::lab
