// Checks that no test sleeps for a fixed time. Tests must wait for a condition with a deadline instead. A sleep is
// allowed if its duration is test input, as for a deliberately slow server. A comment on that line must then say so:
//
//     // the input: a finger is held this long
// test input, as for a deliberately slow server, a comment on that line must say so: `// the input: a finger is held
// as a server that is slow on purpose, a comment on that line says so: `// the input: a finger is held this long`.

#include "architecture/source_rules.h"
#include "support/registry.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

class WaitsTest : public QObject {
    Q_OBJECT

    /// Returns the 1-based numbers of the lines that have a fixed wait without a justifying comment.
    static QList<int> fixedWaits(const QString& text)
    {
        // qWait(0) is allowed, because it only processes events.
        static const QRegularExpression wait(
            "\\b(qWait|qSleep|sleep_for|sleep_until|nanosleep|[mu]?sleep)\\s*\\((?!0\\))");
        static const QRegularExpression reason("// the input: \\S");
        const auto sourceLines = text.split('\n');
        QList<int> out;
        int number = 0;
        for (const auto& code : halab::test::codeLines(text.toStdString())) {
            if (QString::fromStdString(code).contains(wait) && !sourceLines.value(number).contains(reason))
                out << number + 1;
            ++number;
        }
        return out;
    }

private Q_SLOTS:
    void noTestHasAFixedWait()
    {
        const QDir root(qEnvironmentVariable("HALAB_SOURCE_DIR", "."));
        int files = 0;
        QStringList found;
        QDirIterator walk(root.filePath("tests"), {"*.h", "*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
        while (walk.hasNext()) {
            QFile file(walk.next());
            const auto path = root.relativeFilePath(file.fileName());
            if (path.startsWith("tests/benchmarks/"))
                continue;
            QVERIFY(file.open(QIODevice::ReadOnly));
            ++files;
            for (const int line : fixedWaits(QString::fromUtf8(file.readAll())))
                found << QString("%1:%2").arg(path).arg(line);
        }
        QVERIFY2(files > 50, "no tests found: set HALAB_SOURCE_DIR");
        for (const auto& location : found) // one by one, because QtTest truncates long messages
            qWarning("%s: a fixed wait", qPrintable(location));
        QVERIFY2(found.isEmpty(), "Wait for a condition, or say on that line why not: // the input: ...");
    }

    // Tests the checker itself with deliberate fixed waits.
    void detectsPlantedWaits_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QList<int>>("lines");
        const auto row = [](const char* text, const QList<int>& lines) { QTest::newRow(text) << text << lines; };
        row("QTest::qWait(20);", {1});
        row("QTest::qWait(\n    settled);", {1});
        row("/* a\n b */ f();\nQTest::qSleep(2); // it needs that", {3});
        row("std::this_thread::sleep_for(1s);\nQThread::msleep(5);", {1, 2});
        row("::usleep(100);\n::sleep(1);", {1, 2});
        row("QTest::qWait(700); // the input:", {1});
        row("// the input: a finger is held\nQTest::qWait(700);", {2});
        row("QTest::qWait(700); // the input: a finger is held", {});
        row("QTest::qWait(0);", {});
        row("QVERIFY(QTest::qWaitFor(isReady, 5000)); machine.sleeps(1h);", {});
        row("// no QTest::qWait(20) here\nrun(\"sleep(1)\");", {});
    }
    void detectsPlantedWaits()
    {
        QFETCH(QString, text);
        QTEST(fixedWaits(text), "lines");
    }
};

HALAB_TEST(WaitsTest, "waits")
#include "waits_test.moc"
