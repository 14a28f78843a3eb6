#include "common/language.h"

#include "base/i18n.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>
#include <QTranslator>

#include <algorithm>

namespace halab::app {

namespace {

QString translationsFolder() { return QStringLiteral(":/translations"); }

QString languageSettingsKey() { return QStringLiteral("language"); }

/// Returns the name of the language `code` in that language, capitalized: "Deutsch", "Français".
QString nativeLanguageName(const QString& code)
{
    auto name = QLocale(code).nativeLanguageName();
    if (!name.isEmpty())
        name[0] = name[0].toUpper();
    return name.isEmpty() ? code : name;
}

/// Translates one of the engine's texts. Returns an empty string if Qt returns the source text, so that the engine
/// chooses between singular and plural itself.
std::string translateEngineText(const char* text, const char* disambiguation, int number)
{
    const auto out = QCoreApplication::translate("I18n", text, disambiguation, number);
    auto original = QString::fromUtf8(text);
    if (number >= 0)
        original.replace(QStringLiteral("%n"), QString::number(number));
    return out == original ? std::string() : out.toStdString();
}

/// Loads `file` into `translator` and installs it, replacing its previous translations.
void reloadTranslator(QTranslator& translator, const QString& file, const QString& directory)
{
    QCoreApplication::removeTranslator(&translator);
    if (translator.load(file, directory))
        QCoreApplication::installTranslator(&translator);
}

} // namespace

QList<UiLanguage> availableLanguages()
{
    QList<UiLanguage> out{{QStringLiteral("en"), QStringLiteral("English")}};
    const auto files = QDir(translationsFolder()).entryList({QStringLiteral("halab_*.qm")}, QDir::Files, QDir::Name);
    for (const auto& file : files) {
        const auto code = file.section(u'.', 0, 0).section(u'_', 1);
        if (code != u"en")
            out << UiLanguage{code, nativeLanguageName(code)};
    }
    return out;
}

std::vector<std::string> languageCodes()
{
    std::vector<std::string> out{"system"};
    for (const auto& language : availableLanguages())
        out.push_back(language.code.toStdString());
    return out;
}

QString resolveLanguage(const QString& requested)
{
    const auto available = availableLanguages();
    QStringList candidates{requested, qEnvironmentVariable("HALAB_LANGUAGE"), savedLanguage()};
    candidates << QLocale::system().uiLanguages().value(0).section(u'-', 0, 0);
    for (const auto& candidate : candidates)
        if (std::ranges::contains(available, candidate, &UiLanguage::code))
            return candidate;
    return available.front().code;
}

void applyLanguage(const QString& language)
{
    static QTranslator appTranslator, qtTranslator;
    const bool isEnglish = language == u"en";
    const QLocale locale = isEnglish ? QLocale(QLocale::English, QLocale::UnitedStates) : QLocale(language);
    reloadTranslator(
        // English also has a file, for its plural forms.
        appTranslator, QStringLiteral("halab_") + language, translationsFolder());
    reloadTranslator(
        qtTranslator, QStringLiteral("qtbase_") + language, QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    QLocale::setDefault(locale);
    const auto point = locale.decimalPoint();
    I18n::setLanguage(language.toStdString(), isEnglish ? nullptr : translateEngineText,
        point.size() == 1 && point.front().unicode() < 0x80 ? char(point.front().unicode()) : '.');
}

QString savedLanguage() { return QSettings().value(languageSettingsKey()).toString(); }

void saveLanguage(const QString& language)
{
    QSettings settings;
    if (language.isEmpty())
        settings.remove(languageSettingsKey());
    else
        settings.setValue(languageSettingsKey(), language);
}

} // namespace halab::app
