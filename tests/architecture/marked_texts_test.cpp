// Checks that the .ts files in resources/translations contain every text that is marked for translation. halab_en.ts is
// exempt. The test scans the sources itself, so it does not depend on the folders passed to `lupdate`.

#include "support/registry.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QSet>
#include <QXmlStreamReader>

namespace marked_texts {

/// A string literal that is marked for translation.
struct MarkedText {
    QString context; ///< The Qt translation context. Empty if the context is the enclosing class.
    QString text;
};

/// Returns the concatenated and unescaped value of adjacent string literals.
QString parseStringLiterals(const QString& literals)
{
    QString out;
    bool isInside = false;
    for (qsizetype at = 0; at < literals.size(); ++at) {
        if (literals[at] == u'"') {
            isInside = !isInside;
        } else if (isInside && literals[at] == u'\\') {
            const QChar escaped = literals[++at];
            out += escaped == u'n' ? QChar(u'\n') : (escaped == u't' ? QChar(u'\t') : escaped);
        } else if (isInside) {
            out += literals[at];
        }
    }
    return out;
}

QList<MarkedText> findMarkedTexts(const QString& source)
{
    static const QRegularExpression call(
        "\\b(?:(I18n)::(?:tr|trNoop)\\(|(?:tr|QT_TR_NOOP)\\(|(?:translate|QT_TRANSLATE_NOOP)\\(\\s*\"([^\"]+)\",)"
        "((?:\\s*\"(?:[^\"\\\\]++|\\\\.)*+\")+)");
    QList<MarkedText> out;
    for (auto matches = call.globalMatch(source); matches.hasNext();) {
        const auto match = matches.next();
        out << MarkedText{match.captured(1) + match.captured(2), parseStringLiterals(match.captured(3))};
    }
    return out;
}

/// Maps each source text of a .ts file to the contexts in which it occurs.
QMap<QString, QSet<QString>> contextsByText(const QByteArray& translations)
{
    QMap<QString, QSet<QString>> out;
    QString context;
    for (QXmlStreamReader xml(translations); !xml.atEnd();) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == u"name")
            context = xml.readElementText();
        else if (xml.name() == u"source")
            out[xml.readElementText()] << context;
    }
    return out;
}

QByteArray readFileBytes(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace marked_texts

class MarkedTextsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const auto* top : {"app", "engine"}) {
            QDirIterator walk(m_root.filePath(top), {"*.h", "*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
            while (walk.hasNext()) {
                const auto path = walk.next();
                m_markedTexts[m_root.relativeFilePath(QFileInfo(path).path())]
                    << marked_texts::findMarkedTexts(QString::fromUtf8(marked_texts::readFileBytes(path)));
            }
        }
        QVERIFY(!m_markedTexts.value("app/gui/shell").isEmpty() &&
            !m_markedTexts.value("engine/deployments/observe").isEmpty());
    }

    void tsFileContainsEveryMarkedText_data()
    {
        QTest::addColumn<QString>("path");
        const QDir folder(m_root.filePath("resources/translations"));
        auto names = folder.entryList({"*.ts"});
        names.removeAll("halab_en.ts"); // it has only the plurals
        QVERIFY(!names.isEmpty());
        for (const auto& name : names)
            QTest::newRow(qPrintable(name)) << folder.filePath(name);
    }

    void tsFileContainsEveryMarkedText()
    {
        QFETCH(QString, path);
        const auto known = marked_texts::contextsByText(marked_texts::readFileBytes(path));
        QStringList errors;
        for (auto folder = m_markedTexts.cbegin(); folder != m_markedTexts.cend(); ++folder) {
            QStringList missing;
            for (const auto& markedText : *folder) {
                const auto contexts = known.value(markedText.text);
                if (markedText.context.isEmpty() ? contexts.isEmpty() : !contexts.contains(markedText.context))
                    missing << markedText.text;
            }
            if (!missing.isEmpty())
                errors << QString("%1: %2 of %3 texts are missing, such as “%4”")
                              .arg(folder.key())
                              .arg(missing.size())
                              .arg(folder->size())
                              .arg(missing.first());
        }
        QVERIFY2(errors.isEmpty(), qPrintable("Build the target `translations`.\n" + errors.join('\n')));
    }

    void recognizesEveryTranslationCall_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("expectedTexts");
        const auto row = [](const char* source, const char* found) {
            QTest::newRow(QByteArray(source).simplified().constData()) << source << found;
        };
        row("setText(tr(\"Stop\"));", "|Stop");
        row("I18n::tr(\"one \"\n    \"text\", \"a note\")", "I18n|one text");
        row("I18n::trNoop(\n    \"say \\\"so\\\"\\n\")", "I18n|say \"so\"\n");
        row("QT_TR_NOOP(\"Stop\")", "|Stop");
        row("QT_TRANSLATE_NOOP(\"Menu\", \"Stop\")", "Menu|Stop");
        row("QCoreApplication::translate(\"Menu\",\n    \"Stop\")", "Menu|Stop");
        row("substr(\"no\"); I18n::tr(text); rectangle.translate(1, 2);", "");
    }

    void recognizesEveryTranslationCall()
    {
        QFETCH(QString, source);
        QFETCH(QString, expectedTexts);
        QString texts;
        for (const auto& markedText : marked_texts::findMarkedTexts(source))
            texts += markedText.context + '|' + markedText.text;
        QCOMPARE(texts, expectedTexts);
    }

private:
    QDir m_root{qEnvironmentVariable("HALAB_SOURCE_DIR")};
    /// The string literals that are marked for translation, keyed by source folder.
    QMap<QString, QList<marked_texts::MarkedText>> m_markedTexts;
};

HALAB_TEST(MarkedTextsTest, "marked_texts")
#include "marked_texts_test.moc"
