#pragma once

// Holds the user interface language and translates the engine's own messages into it.
//
// The English text is the key. Qt's `lupdate` finds the calls of I18n::tr automatically, with the class as their
// context. The GUI installs the translations (app/common/language.h). Without them, as on the command line, texts stay
// in English.

#include <initializer_list>
#include <string>
#include <string_view>

namespace halab {

class I18n {
public:
    /// Returns the translation of `text`, or an empty string if there is none. May be called from any thread.
    using Translator = std::string (*)(const char* text, const char* note, int count);

    /// Sets the language code (such as "de"), its translator and its decimal separator. Call it once, at startup.
    static void setLanguage(std::string language, Translator translator, char decimalPoint = '.');
    /// Returns the language code, which is "en" by default.
    static const std::string& language();

    /// Translates `text`. `note` explains a short text to translators. `count` replaces %n and selects the singular or
    /// plural form of "%n alert|%n alerts"; each form is translated separately.
    static std::string tr(const char* text, const char* note = nullptr, int count = -1);
    /// Marks a text in a table for translation and returns it unchanged. Pass it to tr() with the same note when it is
    /// displayed.
    static constexpr const char* trNoop(const char* text, const char* /*note*/ = nullptr, int /*count*/ = -1)
    {
        return text;
    }
    /// Formats `value` with `digits` decimals and the language's decimal separator: "2.5" or "2,5".
    static std::string formatNumber(double value, int digits);
    /// Replaces the decimal point in `formatted` with the language's decimal separator.
    static std::string formatNumber(std::string formatted);
};

/// Replaces %1, %2 … in `pattern` with `values`. A translation can use the placeholders in any order.
std::string formatText(std::string_view pattern, std::initializer_list<std::string_view> values);

} // namespace halab
