#include "common/language.h"

#include "base/words.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QTranslator>

#include <algorithm>

namespace halab::app {

namespace language_detail {

QString folder() { return QStringLiteral(":/translations"); }

QString settingsKey() { return QStringLiteral("language"); }

/// Returns a capitalized name such as "Deutsch" or "Français".
QString nameOf(const QString& code)
{
    auto name = QLocale(code).nativeLanguageName();
    if (!name.isEmpty())
        name[0] = name[0].toUpper();
    return name.isEmpty() ? code : name;
}

/// Translates one of the engine's texts. Returns an empty string if Qt returns the source text, so that the engine
/// chooses between singular and plural itself.
std::string translated(const char* text, const char* note, int number)
{
    const auto out = QCoreApplication::translate("Words", text, note, number);
    auto original = QString::fromUtf8(text);
    if (number >= 0)
        original.replace(QStringLiteral("%n"), QString::number(number));
    return out == original ? std::string() : out.toStdString();
}

/// Loads `file` into `translator` and installs it, replacing its previous translations.
void install(QTranslator& translator, const QString& file, const QString& where)
{
    QCoreApplication::removeTranslator(&translator);
    if (translator.load(file, where))
        QCoreApplication::installTranslator(&translator);
}

} // namespace language_detail

QList<Language> languages()
{
    QList<Language> out{{QStringLiteral("en"), QStringLiteral("English")}};
    const auto files =
        QDir(language_detail::folder()).entryList({QStringLiteral("halab_*.qm")}, QDir::Files, QDir::Name);
    for (const auto& file : files) {
        const auto code = file.section(u'.', 0, 0).section(u'_', 1);
        if (code != u"en")
            out << Language{code, language_detail::nameOf(code)};
    }
    return out;
}

std::vector<std::string> languageCodes()
{
    std::vector<std::string> out{"system"};
    for (const auto& language : languages())
        out.push_back(language.code.toStdString());
    return out;
}

QString languageFor(const QString& asked)
{
    const auto all = languages();
    QStringList wishes{asked, qEnvironmentVariable("HALAB_LANGUAGE"), keptLanguage()};
    wishes << QLocale::system().uiLanguages().value(0).section(u'-', 0, 0);
    for (const auto& wish : wishes)
        if (std::any_of(all.begin(), all.end(), [&](const Language& one) { return one.code == wish; }))
            return wish;
    return all.front().code;
}

void speak(const QString& language)
{
    static QTranslator window, qt;
    const bool isEnglish = language == u"en";
    const QLocale locale = isEnglish ? QLocale(QLocale::English, QLocale::UnitedStates) : QLocale(language);
    language_detail::install(
        // English also has a file, for its plural forms.
        window, QStringLiteral("halab_") + language, language_detail::folder());
    language_detail::install(
        qt, QStringLiteral("qtbase_") + language, QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    QLocale::setDefault(locale);
    const auto point = locale.decimalPoint();
    Words::speak(language.toStdString(), isEnglish ? nullptr : language_detail::translated,
        point.size() == 1 && point.front().unicode() < 0x80 ? char(point.front().unicode()) : '.');
}

QString keptLanguage() { return QSettings().value(language_detail::settingsKey()).toString(); }

void keepLanguage(const QString& language)
{
    QSettings settings;
    if (language.isEmpty())
        settings.remove(language_detail::settingsKey());
    else
        settings.setValue(language_detail::settingsKey(), language);
}

} // namespace halab::app
