// Tests how the arguments of ./test.sh select tests from this build.

#include "scripts/shell.h"
#include "support/registry.h"

#include <QDir>

class TiersTest : public QObject {
    Q_OBJECT

    /// Returns the names of the tests that `test.sh <arguments>` would run, piped through the shell command `filter`.
    /// ctest runs in a temporary folder, so that it does not overwrite the log of the current test run.
    static QStringList selectedBy(const QString& arguments, const QString& filter = "cat")
    {
        const auto result = halab::test::runBash(QStringLiteral(R"sh(
            echo "subdirs([[$BIN/../tests]])" >CTestTestfile.cmake
            source "$SOURCES/tests/support/select_tests.sh"
            parse_test_arguments %1
            list_tests . "${ctest_arguments[@]}" | %2)sh")
                                                     .arg(arguments, filter));
        return QString::fromUtf8(result.out).split('\n', Qt::SkipEmptyParts);
    }

private Q_SLOTS:
    static void argumentsSelectTests_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* arguments, const char* expected) {
            QTest::addRow("test.sh %s", arguments) << arguments << expected;
        };
        const char* quick = "app.exercises.quick app.lesson.quick lab.every_lab";
        row("", quick);
        row("--preset=asan -V", quick);
        row("--preset asan -Q", quick);
        row("-E ^app", "lab.every_lab");
        row("--all", "lab.any_way lab.every_lab oracle.amtool");
        row("--thorough", "lab.any_way lab.every_lab oracle.amtool");
        row("--all -E ^oracle", "lab.any_way lab.every_lab");
        row("--thorough -R ^lab", "lab.any_way lab.every_lab");
        row("-R ^lab", "lab.any_way lab.every_lab");
        row("-R ^lab -L quick", "lab.every_lab");
        row("-L external", "oracle.amtool");
    }
    static void argumentsSelectTests()
    {
        QFETCH(const QString, arguments);
        const QString sample = "grep -Ex 'app.(exercises|lesson).quick|lab.(any_way|every_lab)|oracle.amtool' | sort";
        QTEST(selectedBy(arguments, sample).join(' '), "expected");
    }

    static void quickTierCoversEveryModule()
    {
        const auto targets = selectedBy("", "targets_of_tests");
        const QDir engine(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/engine");
        QStringList modules;
        for (const auto& part : engine.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            modules << QDir(engine.filePath(part)).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        QVERIFY(modules.contains("base"));
        // These modules have no test program of their own, because they need the fixtures of the module that mainly
        // uses them. Each maps to a test that covers it.
        const QMap<QString, QString> sharedTests{
            {"exercise", "lab.exercise_format"}, {"settings", "deploy.setup"}, {"cluster", "lab.faults"}};
        const auto tests = selectedBy("");
        for (const auto& name : modules)
            QVERIFY2(targets.contains("test_" + name) || tests.contains(sharedTests.value(name)), qPrintable(name));
        QVERIFY(!targets.contains("test_oracle"));
    }

    static void everyTestIsInExactlyOneCiStage()
    {
        QStringList staged;
        for (const QString stage : {"native", "web", "oracle"})
            staged << selectedBy("$(select_ci_stage " + stage + "; echo \"${stage_arguments[@]}\")");
        staged.sort();
        QCOMPARE(staged, selectedBy("--all", "LC_ALL=C sort"));
    }

    static void everyTestHasExactlyOneTierLabel()
    {
        QStringList labelled;
        for (const QString label : {"quick", "slow", "external"})
            labelled << selectedBy("--all -L " + label);
        labelled.sort();
        QCOMPARE(labelled, selectedBy("--all", "LC_ALL=C sort"));
    }
};

HALAB_TEST(TiersTest, "tiers")
#include "tiers_test.moc"
