// Tests tests/compare/run.sh with the real halab as the old build and a wrapper around it as the new build.

#include "scripts/shell.h"
#include "support/registry.h"

class CompareBuildsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void reportsDifferences_data()
    {
        QTest::addColumn<QString>("change"); // what the wrapper does after it has run halab
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("exitCode");
        QTest::addColumn<QString>("output");
        const QString explain = "--only=explain/healthy/text $BIN/halab new";
        QTest::newRow("every command accepts its arguments")
            << "! grep -E 'unknown|usage|No such' stderr"
            << "--only='silence-sync($|/json|/debian-2)|healthy/json|s/version-1' $BIN/halab new" << 0
            << "6 of 6 cases ran, 0 differ";
        QTest::newRow("absolute paths") << "pwd"
                                        << "--only=explain/healthy/text new new" << 0 << " 0 differ";
        QTest::newRow("stdout") << "echo extra" << explain << 1 << "\n+extra\n";
        QTest::newRow("stderr") << "echo extra >&2" << explain << 1 << "+++ new/explain/healthy/text/stderr";
        QTest::newRow("exit code") << "code=3" << explain << 1 << "\n-0\n+3\n";
        QTest::newRow("missing file") << "rm files/compose.yaml"
                                      << "--only='silence-sync/compose$' $BIN/halab new" << 1 << "\n-services:\n";
        QTest::newRow("both crash") << "kill -9 $$"
                                    << "--only=explain/healthy/text new new" << 1 << "text: crashed";
        const auto usageError = [](const char* arguments, const char* message) {
            QTest::newRow(arguments) << "true" << arguments << 2 << message;
        };
        usageError("new", "Name two programs");
        usageError("new missing", "missing is not a program");
        usageError("--only=nonsense new new", "No case matches");
        usageError("--to=. new new", "--to needs a new folder");
    }
    static void reportsDifferences()
    {
        QFETCH(const QString, change);
        QFETCH(const QString, arguments);
        QFETCH(const QString, output);
        const auto result = halab::test::runBash("cat >new <<'END'\n#!/bin/sh\n\"$BIN/halab\" \"$@\"; code=$?\n" +
            change + "\nexit $code\nEND\nchmod +x new; \"$SOURCES/tests/compare/run.sh\" " +
            QString(arguments).replace("$BIN", "\"$BIN\""));
        QVERIFY2(result.out.contains(output.toUtf8()), result.out.constData());
        QTEST(result.code, "exitCode");
    }
};

HALAB_TEST(CompareBuildsTest, "compare_builds")
#include "compare_builds_test.moc"
