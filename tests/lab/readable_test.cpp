// Tests the readability linter, and that the texts of our own labs and program pass it.

#include "lab/loading/advice.h"
#include "lab/loading/readable.h"
#include "support.h"
#include "support/registry.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>

namespace lt = halab::test::lab;

namespace readable_test {

struct Text {
    QString text;
    int line = 0;
};

/// Returns the string arguments of tr() and similar calls in C++ source. Adjacent literals are joined.
QList<Text> translatedTexts(const QString& source)
{
    static const QRegularExpression call(QStringLiteral(
        R"re((?:\b(?:tr|translate|marked|TR)|QT_TR_NOOP|QT_TRANSLATE_NOOP)\(\s*((?:"(?:[^"\\]|\\.)*"[\s,]*)+))re")),
        piece(QStringLiteral(R"re("((?:[^"\\]|\\.)*)"(\s*,)?)re"));
    QList<Text> out;
    for (auto calls = call.globalMatch(source); calls.hasNext();) {
        const auto found = calls.next();
        const int line = int(source.left(found.capturedStart()).count(u'\n')) + 1;
        QString text;
        for (auto pieces = piece.globalMatch(found.captured(1)); pieces.hasNext();) {
            const auto one = pieces.next();
            text += one.captured(1);
            if (one.capturedLength(2) > 0 || !pieces.hasNext())
                out << Text{std::exchange(text, {}), line};
        }
    }
    return out;
}

/// Converts a source literal to plain text for the linter. Removes escapes and emphasis, and makes paragraph breaks of
/// other tags and of plural separators.
std::string plain(QString text)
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
    void judges_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("said"); // "rule:word" for each expected finding
        const auto row = [](const char* text, const char* said) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(said);
        };
        const char* const words24 = "one two three four five six seven eight nine ten one two three four five six "
                                    "seven eight nine ten one two three four";
        const auto with = [&](const char* more) { return (std::string(words24) + more); };
        row(with(" five.").c_str(), "");
        row(with(" five six.").c_str(), "long-sentence:one");
        row(with(" `amtool silence add a=b` {{the time}}.").c_str(), "long-sentence:one");
        row(with(" `amtool silence add a=b --comment=c`.").c_str(), "");
        row(with(" – five.").c_str(), "");
        row(with(":\n\n- five six seven\n- eight nine").c_str(), "");
        row(with(":\n1. five six seven\n2. eight nine").c_str(), "");
        row(with(".\n\nfive six seven").c_str(), "");
        row(with(". alertmanager-1 waits.").c_str(), "");
        row(with(" (e.g. five six).").c_str(), "long-sentence:one");
        row(with(" “five?” six").c_str(), "");
        row(with(":\n```yaml\nfive: six\n```\nseven eight. Wait for the beat.").c_str(), "better-word:beat.");

        row("Who has a new file needs a Reload, who has a new flag a Restart.", "missing-noun:Who");
        row("Stop it. What was lost ends between the lanes.", "missing-noun:What");
        row("Who can be reached.", "missing-noun:Who");
        row("What Alertmanager has forgotten is sent again.", "missing-noun:What");
        row("What happened?", "");
        row("What happened", "");
        row("Who sent the notification, and when?", "");
        row("“What happened?” is a question.", "");
        row("What matters is the order.", "");
        row("What you see is the past.", "");
        row("What to do now: start the node.", "");
        row("What a mess.", "");
        row("Find out who sent it. The page shows what it knows.", "");
        row("A student who loses the connection keeps the seat.", "");
        row("Whatever it sends later is based on what it knows now.", "");

        row("Wait for the all-clear.", "better-word:all-clear.");
        row("The **first in line** does not wait.", "better-word:**first");
        row("Nobody is told.", "better-word:Nobody");
        row("The two cannot be told apart. The student is told why, and it was told to stop.", "");
        row("alertmanager-1 told it by gossip.", "");
        row("Three “beats” pass every {{beat}}, as `beat` says.", "better-word:“beats”");
        row("The heartbeat stopped.", "");
        row("", "");
    }

    void judges()
    {
        QFETCH(QString, text);
        QFETCH(QString, said);
        QStringList out;
        for (const auto& one : halab::lab::hardPlacesIn(text.toStdString()))
            out << QString::fromStdString(std::string(one.rule)) + u':' +
                    QString::fromStdString(text.toStdString().substr(one.at)).section(QRegularExpression("\\s"), 0, 0);
        QCOMPARE(out.join(u' '), said);
    }

    /// The line and column must be right however the YAML scalar is quoted or wrapped.
    void authorsAreShownThePlace()
    {
        const auto places = [](const std::string& text) {
            std::string out;
            const auto exercise = lt::load(lt::with(lt::smallLab(), "Stop the hook within {{patience}}.", text));
            if (!exercise)
                return exercise.error().toString();
            for (const auto& one : halab::lab::readingAdviceFor(*exercise))
                out += std::to_string(one.line) + ":" + std::to_string(one.column) + " ";
            return out;
        };
        QCOMPARE(places("Stop it. What was lost is gone."), std::string("21:20 "));
        QCOMPARE(places("\"“Stop” it. What was lost is gone.\""), std::string("21:23 "));
        QCOMPARE(places("|\n      Stop it, and\n      wait.\n\n      What was lost is gone."), std::string("25:7 "));
        QCOMPARE(places("Stop it.\n      Nobody is told. # halab: allow better-word"), std::string());
    }

    /// The bundled labs serve as examples for lab authors.
    void ourOwnLabsAreReadable()
    {
        const auto machine = halab::makeMachineHost();
        const auto& disk = machine->host().disk();
        const auto labs = halab::lab::listExercises(disk, lt::sourceFolder() + "/labs");
        QVERIFY(labs.size() >= 24);
        QStringList bad;
        for (const auto& lab : labs) {
            const auto exercise = halab::lab::loadExercise(disk, lab.folder);
            QVERIFY2(exercise.has_value(), lab.folder.c_str());
            for (const auto& one : halab::lab::readingAdviceFor(*exercise))
                bad << QStringLiteral("labs/%1/lab.yaml:%2:%3: %4")
                           .arg(QString::fromStdString(lab.id))
                           .arg(one.line)
                           .arg(one.column)
                           .arg(QString::fromStdString(one.message));
        }
        QVERIFY2(bad.isEmpty(), qPrintable(u'\n' + bad.join(u'\n')));
    }

    /// Covers the user-visible texts of both the window and the engine.
    void theProgramIsReadable_data()
    {
        QTest::addColumn<QString>("folder");
        for (const char* part : {"/app", "/engine"}) {
            const QDir all(QString::fromStdString(lt::sourceFolder()) + QLatin1String(part));
            for (const auto& folder : all.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
                QTest::newRow(qPrintable(part + 1 + (u'/' + folder))) << all.filePath(folder);
        }
    }

    void theProgramIsReadable()
    {
        QFETCH(QString, folder);
        QStringList bad;
        QDirIterator files(folder, {"*.cpp", "*.h"}, QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const auto& one : readable_test::translatedTexts(QString::fromUtf8(file.readAll())))
                for (const auto& place : halab::lab::hardPlacesIn(readable_test::plain(one.text)))
                    bad << QStringLiteral("%1:%2: %3: %4")
                               .arg(QDir(folder).relativeFilePath(file.fileName()))
                               .arg(one.line)
                               .arg(QString::fromStdString(place.message), one.text);
        }
        QVERIFY2(bad.isEmpty(), qPrintable(u'\n' + bad.join(u'\n')));
    }

    /// Guards against an extractor that finds no texts, which would make the previous test pass trivially.
    void textsOfSourcesAreFound()
    {
        const auto texts = readable_test::translatedTexts(QStringLiteral(
            "label->setText(tr(\"One \"\n    \"\\\"text\\\".\"));\n{\"key\", Words::marked(\"Another\", \"a note\")}"));
        QStringList out;
        for (const auto& one : texts)
            out << QStringLiteral("%1 %2").arg(one.line).arg(QString::fromStdString(readable_test::plain(one.text)));
        QCOMPARE(out, (QStringList{"1 One \"text\".", "3 Another", "3 a note"}));
    }
};

HALAB_TEST(ReadableTest, "readable")
#include "readable_test.moc"
