// Tests the summary of a test run, using a few fake tests and one real test class that skips.

#include "scripts/shell.h"
#include "support/registry.h"

using namespace halab::test;

namespace {

/// Runs fake tests through run_tests, the function that test.sh uses. `tests` is a shell snippet that registers each
/// fake test with `add NAME LABEL COMMAND`.
Ran runFakeTests(const QString& tests)
{
    return runBash("add() { echo \"add_test($1 sh -c [[$3]])\nset_tests_properties($1 PROPERTIES LABELS $2 "
                   "SKIP_RETURN_CODE 77)\" >>CTestTestfile.cmake; }\n" +
        tests + "\nsource \"$SOURCES/tests/support/run_tests.sh\"; run_tests .");
}

} // namespace

class ScriptsTestRunTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void summaryListsSkippedAndFailedTests_data()
    {
        QTest::addColumn<QString>("tests");
        QTest::addColumn<bool>("passes");
        QTest::addColumn<QString>("expectedText");
        QTest::addColumn<QString>("lastLine");
        const QString good = "add good other true; add waits real-time true\n";
        const QString fullySkipped = "add whole other 'HALAB_VECTORS=/none $BIN/test_model labels_vector'\n";
        const QString partlySkipped =
            "add part real-time 'echo \"SKIP   : A::b(row (1) of 2) chromium is not installed\"'\n";
        const auto row = [](const char* name, const QString& tests, bool passes, const char* expectedText,
                             const char* lastLine) {
            QTest::newRow(name) << tests << passes << expectedText << lastLine;
        };
        row("all pass", good, true, "", "2 passed, 0 failed, 0 skipped");
        row("a class in which nothing ran", good + fullySkipped, true,
            "  no vectors: set HALAB_VECTORS\n    tests:     whole\n    to run it: HALAB_VECTORS=FOLDER",
            "2 passed, 0 failed, 1 skipped");
        row("a class that skipped a part", partlySkipped, true,
            "\n  chromium is not installed\n    tests:     part (in part)\n    to run it: sudo apt-get install "
            "chromium",
            "1 passed, 0 failed, 0 skipped");
        row("an expected skip", fullySkipped + "export HALAB_EXPECTED_SKIPS='^no vectors'", true, "",
            "0 passed, 0 failed, 1 skipped");
        row("a skip that is not expected", fullySkipped + partlySkipped + "export HALAB_EXPECTED_SKIPS='^no vectors'",
            false, "Failed:\n  part (a skip that is not expected)", "0 passed, 1 failed, 1 skipped");
        row("a failure in the first phase", good + "add bad other false", false, "Failed:\n  bad",
            "2 passed, 1 failed, 0 skipped");
        row("a program that is missing", "add gone other x; sed -i 's/ sh -c / none /' CTestTestfile.cmake", false,
            "Failed:\n  gone", "0 passed, 1 failed, 0 skipped");
        row("real time comes last", "add early real-time 'test -e done'; add late other 'touch done'", true, "",
            "2 passed, 0 failed, 0 skipped");
    }
    void summaryListsSkippedAndFailedTests()
    {
        QFETCH(QString, tests);
        QFETCH(QString, expectedText);
        const auto result = runFakeTests(tests);
        // Quote the output, or the enclosing test run would parse these lines as its own results.
        const auto out = QString::fromUtf8(result.out), quoted = QString(out).replace('\n', "\n> ");
        QVERIFY2(out.contains(expectedText), qPrintable(quoted));
        QTEST(out.trimmed().section('\n', -1), "lastLine");
        QTEST(result.code == 0, "passes");
    }

    void isolatesTestNetwork()
    {
        if (runBash("\"$SOURCES/tests/support/own_network.sh\" --possible").code != 0)
            QSKIP("this system gives a test no network of its own");
        QTcpServer outside;
        QVERIFY(outside.listen(QHostAddress::LocalHost));
        const auto connect = QStringLiteral("bash -c ': </dev/tcp/127.0.0.1/%1'").arg(outside.serverPort());
        QCOMPARE(runBash(connect).code, 0);
        const auto inside = runBash("LC_ALL=C \"$SOURCES/tests/support/own_network.sh\" " + connect);
        QVERIFY2(inside.out.contains("Connection refused"), inside.out.constData());
    }
};

HALAB_TEST(ScriptsTestRunTest, "test_run")
#include "test_run_test.moc"
