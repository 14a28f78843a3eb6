#pragma once

// The language of the program: which ones there are, which one somebody gets, and who translates into it (Qt's
// translators, with resources/translations; the labs' own files are read by the engine).

#include <QList>
#include <QString>

#include <string>
#include <vector>

namespace halab::app {

struct Language {
    QString code; ///< "de"
    QString name; ///< as its speakers call it: "Deutsch"
};

/// English first.
QList<Language> languages();
/// For a flag: "system", "en", "de" …
std::vector<std::string> languageCodes();
/// What was asked for on the command line, in HALAB_LANGUAGE, or in the window's menu; else the system's. One that the
/// program does not have counts as not asked for.
QString languageFor(const QString& asked);
/// Speaks it from now on. Windows that are there already keep theirs. Needs the application.
void speak(const QString& language);

/// What the menu has chosen, for the next start; empty = the system's.
QString keptLanguage();
void keepLanguage(const QString& language);

} // namespace halab::app
