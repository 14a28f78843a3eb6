#pragma once

// Lists the available UI languages, selects one, and installs Qt's translators for it from resources/translations. The
// engine loads the translations of labs separately.

#include <QList>
#include <QString>

#include <string>
#include <vector>

namespace halab::app {

struct UiLanguage {
    QString code; ///< The language code, such as "de".
    QString name; ///< The native name, such as "Deutsch".
};

/// Returns the available languages, English first.
QList<UiLanguage> availableLanguages();
/// Returns the valid values of a --language flag: "system", "en", "de" …
std::vector<std::string> languageCodes();
/// Returns the code of the first available language among `requested` (from the command line), HALAB_LANGUAGE, the
/// saved choice and the system's language. Falls back to English.
QString resolveLanguage(const QString& requested);
/// Switches the UI language. Existing windows are not retranslated. Requires a QCoreApplication.
void applyLanguage(const QString& language);

/// Returns the language chosen in the menu for the next start. Empty means the system's language.
QString savedLanguage();
void saveLanguage(const QString& language);

} // namespace halab::app
