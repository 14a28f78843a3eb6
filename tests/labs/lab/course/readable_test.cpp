// Tests the readability linter, and that the texts of our own labs and program pass it.

#include "lab/loading/advice.h"
#include "lab/loading/readable.h"
#include "lab/support.h"
#include "support/registry.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

namespace lt = halab::test::lab;

namespace readable_test {

struct TranslatableText {
    QString text;
    int line = 0;
};

/// Returns the string arguments of tr() and similar calls in C++ source. Adjacent literals are joined.
QList<TranslatableText> extractTranslatableTexts(const QString& source)
{
    static const QRegularExpression call(QStringLiteral(
        R"re((?:\b(?:tr|translate|trNoop|TR)|QT_TR_NOOP|QT_TRANSLATE_NOOP)\(\s*((?:"(?:[^"\\]|\\.)*"[\s,]*)+))re")),
        piece(QStringLiteral(R"re("((?:[^"\\]|\\.)*)"(\s*,)?)re"));
    QList<TranslatableText> out;
    for (auto calls = call.globalMatch(source); calls.hasNext();) {
        const auto found = calls.next();
        const int line = int(source.left(found.capturedStart()).count(u'\n')) + 1;
        QString text;
        for (auto pieces = piece.globalMatch(found.captured(1)); pieces.hasNext();) {
            const auto literal = pieces.next();
            text += literal.captured(1);
            if (literal.capturedLength(2) > 0 || !pieces.hasNext())
                out << TranslatableText{std::exchange(text, {}), line};
        }
    }
    return out;
}

/// Converts a string literal from the source to plain text for the linter. Unescapes line breaks and quotes, and
/// removes <b>, <i> and <code> tags. Other tags become paragraph breaks, as does the "|" between plural forms.
std::string literalToPlainText(QString text)
{
    static const QRegularExpression emphasis(QStringLiteral("</?(?:b|i|code)>")), tag(QStringLiteral("<[^<>]*>"));
    text.replace(QStringLiteral("\\n"), QStringLiteral("\n")).replace(QStringLiteral("\\\""), QStringLiteral("\""));
    text.remove(emphasis).replace(tag, QStringLiteral("\n\n"));
    return (text.contains(QStringLiteral("%n")) ? text.replace(u'|', QStringLiteral("\n\n")) : text).toStdString();
}

} // namespace readable_test

class ReadableTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void flagsHardToReadText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedText"); // "rule:word" for each expected finding
        const auto addRow = [](const char* text, const char* expected) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(expected);
        };
        const char* const words24 = "one two three four five six seven eight nine ten one two three four five six "
                                    "seven eight nine ten one two three four";
        const auto with = [&](const char* more) { return (std::string(words24) + more); };
        addRow(with(" five.").c_str(), "");
        addRow(with(" five six.").c_str(), "long-sentence:one");
        addRow(with(" `amtool silence add a=b` {{the time}}.").c_str(), "long-sentence:one");
        addRow(with(" `amtool silence add a=b --comment=c`.").c_str(), "");
        addRow(with(" – five.").c_str(), "");
        addRow(with(":\n\n- five six seven\n- eight nine").c_str(), "");
        addRow(with(":\n1. five six seven\n2. eight nine").c_str(), "");
        addRow(with(".\n\nfive six seven").c_str(), "");
        addRow(with(". alertmanager-1 waits.").c_str(), "");
        addRow(with(" (e.g. five six).").c_str(), "long-sentence:one");
        addRow(with(" “five?” six").c_str(), "");
        addRow(with(":\n```yaml\nfive: six\n```\nseven eight. Wait for the beat.").c_str(), "better-word:beat.");

        addRow("Who has a new file needs a Reload, who has a new flag a Restart.", "missing-noun:Who");
        addRow("Stop it. What was lost ends between the lanes.", "missing-noun:What");
        addRow("Who can be reached.", "missing-noun:Who");
        addRow("What Alertmanager has forgotten is sent again.", "missing-noun:What");
        addRow("What happened?", "");
        addRow("What happened", "");
        addRow("Who sent the notification, and when?", "");
        addRow("“What happened?” is a question.", "");
        addRow("What matters is the order.", "");
        addRow("What you see is the past.", "");
        addRow("What to do now: start the node.", "");
        addRow("What a mess.", "");
        addRow("Find out who sent it. The page shows what it knows.", "");
        addRow("A student who loses the connection keeps the seat.", "");
        addRow("Whatever it sends later is based on what it knows now.", "");

        addRow("Wait for the all-clear.", "better-word:all-clear.");
        addRow("The **first in line** does not wait.", "better-word:**first");
        addRow("Nobody is told.", "better-word:Nobody");
        addRow("The two cannot be told apart. The student is told why, and it was told to stop.", "");
        addRow("alertmanager-1 told it by gossip.", "");
        addRow("Three “beats” pass every {{beat}}, as `beat` says.", "better-word:“beats”");
        addRow("The heartbeat stopped.", "");
        addRow("", "");
    }

    void flagsHardToReadText()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedText);
        QStringList out;
        for (const auto& issue : halab::lab::findReadabilityIssues(text.toStdString()))
            out << QString::fromStdString(std::string(issue.rule)) + u':' +
                    QString::fromStdString(text.toStdString().substr(issue.offset))
                        .section(QRegularExpression("\\s"), 0, 0);
        QCOMPARE(out.join(u' '), expectedText);
    }

    /// A readability warning must point to the line and column of its sentence, in plain, quoted and block YAML
    /// scalars.
    void reportsLocationOfSentence()
    {
        const auto locations = [](const std::string& text) {
            std::string out;
            const auto exercise = lt::load(lt::with(lt::smallLab(), "Stop the hook within {{patience}}.", text));
            if (!exercise)
                return exercise.error().toString();
            for (const auto& issue : halab::lab::readabilityAdviceFor(*exercise))
                out += std::to_string(issue.line) + ":" + std::to_string(issue.column) + " ";
            return out;
        };
        QCOMPARE(locations("Stop it. What was lost is gone."), std::string("21:20 "));
        QCOMPARE(locations("\"“Stop” it. What was lost is gone.\""), std::string("21:23 "));
        QCOMPARE(locations("|\n      Stop it, and\n      wait.\n\n      What was lost is gone."), std::string("25:7 "));
        QCOMPARE(locations("Stop it.\n      Nobody is told. # halab: allow better-word"), std::string());
    }

    /// The bundled labs must have no readability warnings, because lab authors use them as examples.
    void bundledLabsAreReadable()
    {
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto labs = halab::lab::listExercises(disk, lt::sourceFolder() + "/labs");
        QVERIFY(labs.size() >= 24);
        QStringList problems;
        for (const auto& lab : labs) {
            const auto exercise = halab::lab::loadExercise(disk, lab.folder);
            QVERIFY2(exercise.has_value(), lab.folder.c_str());
            for (const auto& issue : halab::lab::readabilityAdviceFor(*exercise))
                problems << QStringLiteral("labs/%1/lab.yaml:%2:%3: %4")
                                .arg(QString::fromStdString(lab.id))
                                .arg(issue.line)
                                .arg(issue.column)
                                .arg(QString::fromStdString(issue.message));
        }
        QVERIFY2(problems.isEmpty(), qPrintable(u'\n' + problems.join(u'\n')));
    }

    /// Checks the readability of all texts marked for translation. There is one row for each subfolder of app/ and
    /// engine/.
    void programTextsAreReadable_data()
    {
        QTest::addColumn<QString>("folder");
        for (const char* part : {"/app", "/engine"}) {
            const QDir directory(QString::fromStdString(lt::sourceFolder()) + QLatin1String(part));
            for (const auto& folder : directory.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
                QTest::newRow(qPrintable(part + 1 + (u'/' + folder))) << directory.filePath(folder);
        }
    }

    void programTextsAreReadable()
    {
        QFETCH(QString, folder);
        QStringList problems;
        QDirIterator files(folder, {"*.cpp", "*.h"}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto& message : readable_test::extractTranslatableTexts(QString::fromUtf8(file.readAll())))
                for (const auto& issue :
                    halab::lab::findReadabilityIssues(readable_test::literalToPlainText(message.text)))
                    problems << QStringLiteral("%1:%2: %3: %4")
                                    .arg(QDir(folder).relativeFilePath(file.fileName()))
                                    .arg(message.line)
                                    .arg(QString::fromStdString(issue.message), message.text);
        }
        QVERIFY2(problems.isEmpty(), qPrintable(u'\n' + problems.join(u'\n')));
    }

    /// Guards against an extractor that finds no texts, which would make programTextsAreReadable() pass trivially.
    void extractsTextsFromSource()
    {
        const auto texts = readable_test::extractTranslatableTexts(QStringLiteral(
            "label->setText(tr(\"One \"\n    \"\\\"text\\\".\"));\n{\"key\", I18n::trNoop(\"Another\", \"a note\")}"));
        QStringList out;
        for (const auto& message : texts)
            out << QStringLiteral("%1 %2")
                       .arg(message.line)
                       .arg(QString::fromStdString(readable_test::literalToPlainText(message.text)));
        QCOMPARE(out, (QStringList{"1 One \"text\".", "3 Another", "3 a note"}));
    }
};

HALAB_TEST(ReadableTest, "readable")
#include "readable_test.moc"
