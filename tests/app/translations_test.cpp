// Checks translations for mismatched placeholders, missing menu mnemonics, and buttons that a lab names differently
// from the window. Untranslated texts stay in English and are only counted.

#include "common/language.h"
#include "host/world.h"
#include "lab/loading/translation_check.h"
#include "running/watched_server.h"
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
struct Message {
    QString context, source;
    QStringList texts; ///< one per plural form
    bool isDone = false;
};

QString sourceFolder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", QStringLiteral(".")); }

QList<Message> messagesOf(const QString& path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    QXmlStreamReader xml(&file);
    QList<Message> out;
    QString context;
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == u"name")
            context = xml.readElementText();
        else if (xml.name() == u"message")
            out << Message{context, {}, {}, false};
        else if (xml.name() == u"source")
            out.last().source = xml.readElementText();
        else if (xml.name() == u"numerusform")
            out.last().texts << xml.readElementText();
        else if (xml.name() == u"translation") {
            out.last().isDone = !xml.attributes().hasAttribute(QStringLiteral("type"));
            if (xml.readNext() == QXmlStreamReader::Characters && !xml.isWhitespace())
                out.last().texts << xml.text().toString();
        }
    }
    return xml.hasError() ? QList<Message>() : out;
}

/// Returns the placeholders and tags in `text`, such as %1, {elapsed} and <b>.
QSet<QString> placesIn(const QString& text)
{
    static const QRegularExpression place(QStringLiteral("%L?[1-9]|\\{[a-z_]+\\}|</?[a-z]+"));
    QSet<QString> out;
    for (auto match = place.globalMatch(text); match.hasNext();)
        out << match.next().captured();
    return out;
}

int letterMarks(const QString& text)
{
    static const QRegularExpression mark(QStringLiteral("&(?=\\w)"));
    return int(text.count(mark));
}

/// Describes what is wrong with `text` as a translation of `message`, or returns an empty string.
QString faultOf(const Message& message, const QString& text)
{
    const auto source = message.source.section(u'|', 0, 0);
    if (placesIn(source) != placesIn(text))
        return QStringLiteral("other places to fill in");
    if (!source.contains(u'<') && letterMarks(source) != letterMarks(text))
        return QStringLiteral("the letter for the menu, &");
    if (text.count(u'[') != text.count(u']'))
        return QStringLiteral("brackets");
    if (message.texts.size() > 1 && text.contains(u'|'))
        return QStringLiteral("one form a line, without |");
    return {};
}

/// Strips the mnemonic and the ellipsis: "&Heal…" → "Heal".
QString nameOfButton(QString text) { return text.remove(u'&').remove(u'…').trimmed(); }

/// Returns the button names that a lab text marks as *Name*.
QStringList buttonsIn(const QString& text)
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
    void theWindow_data()
    {
        QTest::addColumn<QString>("path");
        const QDir folder(sourceFolder() + QStringLiteral("/resources/translations"));
        for (const auto& name : folder.entryList({QStringLiteral("*.ts")}))
            QTest::newRow(qPrintable(name)) << folder.filePath(name);
        QVERIFY(folder.exists(QStringLiteral("halab_de.ts")) && folder.exists(QStringLiteral("halab_fr.ts")));
    }

    void theWindow()
    {
        QFETCH(QString, path);
        const auto messages = messagesOf(path);
        QVERIFY(!messages.isEmpty());
        QStringList bad, missing;
        for (const auto& message : messages) {
            if (!message.isDone || message.texts.join(QString()).isEmpty())
                missing << message.source;
            else
                for (const auto& text : message.texts)
                    if (const auto fault = faultOf(message, text); !fault.isEmpty())
                        bad << QStringLiteral("%1: “%2” → “%3”").arg(fault, message.source, text);
        }
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
        if (!missing.isEmpty())
            QSKIP(qPrintable(QStringLiteral("%1 of %2 texts are not translated yet, the first: %3")
                                 .arg(missing.size())
                                 .arg(messages.size())
                                 .arg(missing.first())));
    }

    /// Tests end to end that the .ts files are built into the program and found under the engine's translation context.
    void theEngineSpeaksTheLanguage()
    {
        if (app::languages().size() == 1)
            QSKIP("the program was built without lrelease");
        const auto english = qScopeGuard([] { app::speak(QStringLiteral("en")); });
        running::WatchedServer server;
        server.trouble = "connection refused";
        app::speak(QStringLiteral("de"));
        QCOMPARE(server.troubleText(), std::string("antwortet nicht: connection refused"));
        app::speak(QStringLiteral("fr"));
        QCOMPARE(server.troubleText(), std::string("ne répond pas : connection refused"));
    }

    void theLabs_data()
    {
        QTest::addColumn<QString>("lab");
        QTest::addColumn<QString>("language");
        const QDir labs(sourceFolder() + QStringLiteral("/labs"));
        for (const auto& lab : labs.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            for (const char* language : {"de", "fr"})
                QTest::addRow("%s, %s", qPrintable(lab), language)
                    << labs.filePath(lab) << QString::fromLatin1(language);
    }

    void theLabs()
    {
        QFETCH(QString, lab);
        QFETCH(QString, language);
        const auto machine = makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto all = lab::translatableOf(disk, lab.toStdString());
        QVERIFY2(all.has_value(), all ? "" : all.error().toString().c_str());
        const auto translation = lab::loadTranslation(disk, lab.toStdString() + "/lab.yaml", language.toStdString());
        QVERIFY2(translation.has_value(), translation ? "" : translation.error().toString().c_str());
        if (!*translation)
            QSKIP("nobody has begun to translate it");
        QStringList bad;
        for (const auto& fault : lab::faultsOf(**translation, *all))
            bad << QStringLiteral("line %1: %2").arg(fault.line).arg(QString::fromStdString(fault.message));
        for (const auto* pair : (*translation)->pairs())
            for (const auto& button : buttonsIn(QString::fromStdString(pair->source)))
                if (const auto name = buttonNames(language).value(button); !name.isEmpty() && !pair->text.empty() &&
                    !buttonsIn(QString::fromStdString(pair->text)).contains(name, Qt::CaseInsensitive))
                    bad << QStringLiteral("line %1: the window calls *%2* *%3*").arg(pair->line).arg(button, name);
        QVERIFY2(bad.isEmpty(), qPrintable(bad.join(u'\n')));
        if (const auto missing = lab::missingIn(translation->get(), *all); !missing.empty())
            QSKIP(qPrintable(QStringLiteral("%1 texts are not translated yet").arg(missing.size())));
    }

private:
    /// Returns the translations of the window's button labels into `language`, keyed by English label.
    const QHash<QString, QString>& buttonNames(const QString& language)
    {
        auto& names = m_buttons[language];
        if (names.isEmpty())
            for (const auto& message :
                messagesOf(sourceFolder() + QStringLiteral("/resources/translations/halab_%1.ts").arg(language)))
                if (message.isDone && message.texts.size() == 1)
                    names.insert(nameOfButton(message.source), nameOfButton(message.texts.first()));
        return names;
    }

    QHash<QString, QHash<QString, QString>> m_buttons; ///< the cache of buttonNames()
};

HALAB_TEST(TranslationsTest, "translations")
#include "translations_test.moc"
