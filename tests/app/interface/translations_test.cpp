// Checks translations for mismatched placeholders, missing menu mnemonics, and buttons that a lab names differently
// from the window. Untranslated texts stay in English and are only counted.

#include "common/language.h"
#include "host/world.h"
#include "lab/loading/translation_check.h"
#include "observe/watch/watched_server.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSet>
#include <QTest>
#include <QXmlStreamReader>

using namespace halab;

namespace {

/// A message of a Qt .ts file.
struct TsMessage {
    QString context, source;
    QStringList translations; ///< The translated texts, one for each plural form.
    bool isFinished = false;
};

QString sourceFolder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")); }

QList<TsMessage> readTsMessages(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QXmlStreamReader xml(&file);
    QList<TsMessage> out;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == u"name")
            context = xml.readElementText();
        else if (xml.name() == u"message")
            out << TsMessage{context, {}, {}, false};
        else if (xml.name() == u"source")
            out.last().source = xml.readElementText();
        else if (xml.name() == u"numerusform")
            out.last().translations << xml.readElementText();
        else if (xml.name() == u"translation") {
            out.last().isFinished = !xml.attributes().hasAttribute(QStringLiteral("type"));
            if (xml.readNext() == QXmlStreamReader::Characters && !xml.isWhitespace())
                out.last().translations << xml.text().toString();
        }
    }
    return xml.hasError() ? QList<TsMessage>() : out;
}

/// Returns the placeholders and tags in `text`, such as %1, {elapsed} and <b>.
QSet<QString> placeholdersIn(const QString& text)
{
    static const QRegularExpression placeholder(QStringLiteral("%L?[1-9]|\\{[a-z_]+\\}|</?[a-z]+"));
    QSet<QString> out;
    for (auto match = placeholder.globalMatch(text); match.hasNext();)
        out << match.next().captured();
    return out;
}

int countMnemonics(const QString& text)
{
    static const QRegularExpression mnemonic(QStringLiteral("&(?=\\w)"));
    return int(text.count(mnemonic));
}

/// Describes what is wrong with `text` as a translation of `message`, or returns an empty string.
QString translationError(const TsMessage& message, const QString& text)
{
    const auto source = message.source.section(u'|', 0, 0);
    if (placeholdersIn(source) != placeholdersIn(text))
        return QStringLiteral("other places to fill in");
    if (!source.contains(u'<') && countMnemonics(source) != countMnemonics(text))
        return QStringLiteral("the letter for the menu, &");
    if (text.count(u'[') != text.count(u']'))
        return QStringLiteral("brackets");
    if (message.translations.size() > 1 && text.contains(u'|'))
        return QStringLiteral("one form a line, without |");
    return {};
}

/// Strips the mnemonic and the ellipsis: "&Heal…" → "Heal".
QString plainButtonName(QString text) { return text.remove(u'&').remove(u'…').trimmed(); }

/// Returns the button names that a lab text marks as *Name*.
QStringList buttonNamesIn(const QString& text)
{
    static const QRegularExpression button(QStringLiteral("(?<!\\*)\\*([^*\\s][^*]*)\\*(?!\\*)"));
    QStringList out;
    for (auto match = button.globalMatch(text); match.hasNext();)
        out << match.next().captured(1);
    return out;
}

} // namespace

class TranslationsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void uiTranslationsAreConsistent_data()
    {
        QTest::addColumn<QString>("path");
        const QDir folder(sourceFolder() + QStringLiteral("/resources/translations"));
        for (const auto& name : folder.entryList({QStringLiteral("*.ts")}))
            QTest::newRow(qPrintable(name)) << folder.filePath(name);
        QVERIFY(folder.exists(QStringLiteral("halab_de.ts")) && folder.exists(QStringLiteral("halab_fr.ts")));
    }

    void uiTranslationsAreConsistent()
    {
        QFETCH(QString, path);
        const auto messages = readTsMessages(path);
        QVERIFY(!messages.isEmpty());
        QStringList errors, missing;
        for (const auto& message : messages) {
            if (!message.isFinished || message.translations.join(QString()).isEmpty())
                missing << message.source;
            else
                for (const auto& text : message.translations)
                    if (const auto error = translationError(message, text); !error.isEmpty())
                        errors << QStringLiteral("%1: “%2” → “%3”").arg(error, message.source, text);
        }
        QVERIFY2(errors.isEmpty(), qPrintable(errors.join(u'\n')));
        if (!missing.isEmpty())
            QSKIP(qPrintable(QStringLiteral("%1 of %2 texts are not translated yet, the first: %3")
                                 .arg(missing.size())
                                 .arg(messages.size())
                                 .arg(missing.first())));
    }

    /// Verifies that a text from the engine is translated at run time. This works only if the translations are built
    /// into the program and use the engine's translation context.
    void translatesEngineTexts()
    {
        if (app::availableLanguages().size() == 1)
            QSKIP("the program was built without lrelease");
        const auto restoreEnglish = qScopeGuard([] { app::applyLanguage(QStringLiteral("en")); });
        observe::WatchedServer server;
        server.error = "connection refused";
        app::applyLanguage(QStringLiteral("de"));
        QCOMPARE(server.errorText(), std::string("antwortet nicht: connection refused"));
        app::applyLanguage(QStringLiteral("fr"));
        QCOMPARE(server.errorText(), std::string("ne répond pas : connection refused"));
    }

    void labTranslationsAreConsistent_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("language");
        const QDir labs(sourceFolder() + QStringLiteral("/labs"));
        for (const auto& lab : labs.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            for (const char* language : {"de", "fr"})
                QTest::addRow("%s, %s", qPrintable(lab), language)
                    << labs.filePath(lab) << QString::fromLatin1(language);
    }

    void labTranslationsAreConsistent()
    {
        QFETCH(QString, lab);
        QFETCH(QString, language);
        const auto machine = makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto translatable = lab::collectTranslatableTexts(disk, lab.toStdString());
        QVERIFY2(translatable.has_value(), translatable ? "" : translatable.error().toString().c_str());
        const auto translation = lab::loadTranslation(disk, lab.toStdString() + "/lab.yaml", language.toStdString());
        QVERIFY2(translation.has_value(), translation ? "" : translation.error().toString().c_str());
        if (!*translation)
            QSKIP("nobody has begun to translate it");
        QStringList errors;
        for (const auto& error : lab::findTranslationIssues(**translation, *translatable))
            errors << QStringLiteral("line %1: %2").arg(error.line).arg(QString::fromStdString(error.message));
        for (const auto* pair : (*translation)->pairs())
            for (const auto& button : buttonNamesIn(QString::fromStdString(pair->source)))
                if (const auto name = buttonNames(language).value(button); !name.isEmpty() && !pair->text.empty() &&
                    !buttonNamesIn(QString::fromStdString(pair->text)).contains(name, Qt::CaseInsensitive))
                    errors << QStringLiteral("line %1: the window calls *%2* *%3*").arg(pair->line).arg(button, name);
        QVERIFY2(errors.isEmpty(), qPrintable(errors.join(u'\n')));
        if (const auto missing = lab::findMissingTranslations(translation->get(), *translatable); !missing.empty())
            QSKIP(qPrintable(QStringLiteral("%1 texts are not translated yet").arg(missing.size())));
    }

private:
    /// Returns the window's translations into `language`, keyed by English text, for looking up button labels. Includes
    /// every finished message without plural forms. Mnemonics and ellipses are stripped.
    const QHash<QString, QString>& buttonNames(const QString& language)
    {
        auto& names = m_buttonNamesByLanguage[language];
        if (names.isEmpty())
            for (const auto& message :
                readTsMessages(sourceFolder() + QStringLiteral("/resources/translations/halab_%1.ts").arg(language)))
                if (message.isFinished && message.translations.size() == 1)
                    names.insert(plainButtonName(message.source), plainButtonName(message.translations.first()));
        return names;
    }

    QHash<QString, QHash<QString, QString>> m_buttonNamesByLanguage; ///< the cache of buttonNames()
};

HALAB_TEST(TranslationsTest, "translations")
#include "translations_test.moc"
