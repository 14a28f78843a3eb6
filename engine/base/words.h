#pragma once

// The language in which the program speaks to its reader, and the way of the engine's own sentences into it.
//
// The English text is the key. Qt's `lupdate` finds the calls of Words::tr by themselves, in the context "Words"; the
// window brings the translations (app/common/language.h). Where nobody has, as on the command line, texts stay as
// they are written.

#include <initializer_list>
#include <string>
#include <string_view>

namespace halab {

class Words {
public:
    /// A text in the reader's language; empty where there is none. Asked from any thread.
    using Translator = std::string (*)(const char* text, const char* note, int number);

    /// Once, at the program's start: "de", who translates into it, and how it writes 1.5.
    static void speak(std::string language, Translator translator, char decimalPoint = '.');
    /// "en" unless somebody has asked for another one.
    static const std::string& language();

    /// `note` tells translators what a short text is about. `number` stands where the text has %n and chooses between
    /// what is said of one and of several: "%n alert|%n alerts". Translators have a line for each.
    static std::string tr(const char* text, const char* note = nullptr, int number = -1);
    /// Marks a text of a table for translators; tr() gets it when it is said, with the same note.
    static constexpr const char* marked(const char* text, const char* /*note*/ = nullptr, int /*number*/ = -1)
    {
        return text;
    }
    /// "2.5", or "2,5".
    static std::string number(double value, int digits);
    /// A number that was written with a point, as the reader's language writes it.
    static std::string number(std::string written);
};

/// Puts values where a sentence has %1, %2 …, in whatever order its language wants them.
std::string filled(std::string_view sentence, std::initializer_list<std::string_view> values);

} // namespace halab
