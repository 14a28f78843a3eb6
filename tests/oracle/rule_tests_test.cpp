// `halab test rules` beside `promtool test rules` of each release: the same files and flags, the same output to the
// byte, the same exit code. The files are in rule_tests/, one subject each; what begins with `rules` are rules and no
// tests.

#include "oracle/config_random.h"
#include "oracle/processes.h"
#include "support/registry.h"

#include <QDir>
#include <QRegularExpression>

#include <random>

using namespace halab::test;

class RuleTestsTest : public QObject {
    Q_OBJECT

    static QString folder() { return qEnvironmentVariable("HALAB_SOURCE_DIR", ".") + "/tests/oracle/rule_tests"; }

    static Ran test(const QString& program, const QStringList& words)
    {
        QProcess process;
        process.setWorkingDirectory(folder());
        process.start(program, QStringList{"test", "rules"} + words);
        if (!process.waitForFinished(hangLimit)) {
            process.kill();
            process.waitForFinished(1000);
            return {};
        }
        return {.code = process.exitCode(), .out = process.readAllStandardOutput(), .err = process.readAllStandardError()};
    }

    /// Without how long it took, and without what ours says besides.
    static QString comparable(const QByteArray& bytes)
    {
        static const QRegularExpression took("finished, took .*"),
            hint(": it is known since [0-9.]+, start with --like=[0-9.]+");
        return QString::fromUtf8(bytes)
            .replace(took, "finished")
            .remove(hint)
            .replace("halab test: error", "promtool: error")
            .replace("Value interface {} }", "Value float64 }"); // since 2.53, of templates' data
    }

    static void compare(const QStringList& words)
    {
        const auto real = test(findInstalledProgram("promtool"), words);
        const auto ours = test(ourProgram(), QStringList{"--like=" + comparedPrometheus()} + words);
        QCOMPARE(comparable(ours.err), comparable(real.err));
        QCOMPARE(comparable(ours.out), comparable(real.out));
        QCOMPARE(ours.code, real.code);
        QVERIFY(real.code == 0 || real.code == 1);
    }

    static bool isLater(int minor)
    {
        return comparedPrometheus() != "2.42" && (minor <= 53 || comparedPrometheus().startsWith("3."));
    }

    /// A list of one series description, right or not.
    static QByteArray randomSeries(std::mt19937& random)
    {
        static const QList<QByteArray> metrics{"up", "up{a='b'}", "{a='b'}", "{}", "sum", "by{a='b'}", "a:b{a='b',c='d'}",
            "up{a='b',}", "up{a=b}", "up{a!='b'}", "up{,}", "up {a='b'}", "{__name__='x'}", "on", "1", "up{a}", "inf", "up[5m]"};
        static const QList<QByteArray> values{"1", "-1", "+1", "0", ".5", "1e3", "Inf", "NaN", "stale", "_", "_x3", "1x3",
            "1+1x3", "1-1x2", "0x10", "1x", "_x", "x", "1+", "1+1", "stalex2", "1x3x4", "1x-1", "1x1.5", "by", "foo", "1e",
            "2,", "08", "1_0", "{", "--1", "1+-1x2", "1m"};
        const auto below = [&](qsizetype n) { return static_cast<qsizetype>(random() % static_cast<std::uint32_t>(n)); };
        QByteArrayList row;
        for (auto i = below(5); i > 0; --i)
            row << (below(2) ? values[below(values.size())] : QByteArray("2+1x3"));
        return "{series: \"" + (below(2) ? metrics[below(metrics.size())] : QByteArray("up{a='b'}")) + "\", values: \""
            + row.join(below(4) ? " " : "") + "\"}";
    }

    /// Texts that are no YAML, each for another reason.
    static QByteArrayList noYaml()
    {
        QByteArrayList texts{"a: b: c\n", "a: 1\n- b\n", "a:\n  b\n  c: d\n", "--- a: b", "tests:\n  - a\n - b\n", "tests:\n  a: b\n c: d\n", "a: \x01\n",
            "a: \x7f\n", "a: \xff\n"};
        for (const char* value : {"\"b\" c", "'b' 'c'", "\"\\q\"", "\"\\u12zz\"", "@x", "`x`", "%x", "*x", "&", "!<x", "|9x\n  b", "]", "[}]", "{]}",
                 "{b, c: d: e}", "{c:[d]}"})
            texts << QByteArray("a: 1\nb: ") + value + "\n";
        return texts;
    }
    /// More, of which the original names other lines where it reads rules, with another package.
    static QByteArrayList noYamlOfTests()
    {
        return {"a: 1\nfoo\n", "a: 1\n? [a\n", "a: 1\nb: 'b\n c: d", "tests:\n- a: b\n\tb: c\n", "tests:\n- name: [a, b\n", "tests:\n- {a: b\nc: d\n"};
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("promtool").isEmpty())
            QSKIP("promtool is not installed");
        QVERIFY(!QDir(folder()).entryList({"*.yml"}).isEmpty());
    }

    void saysTheSame_data()
    {
        QTest::addColumn<QStringList>("files");
        for (const auto& name : QDir(folder()).entryList({"*.yml"}))
            if (!name.startsWith("rules") &&
                (name != "odd_series.yml" || comparedPrometheus() != "2.53")) // native histograms are read as 3.5
                QTest::newRow(qPrintable(name)) << QStringList{name};
        QTest::newRow("rules in the folder above") << QStringList{"sub/good.yml"};
        QTest::newRow("several files") << QStringList{"./good.yml", "failing.yml", "bad_promql.yml"};
        QTest::newRow("a file that is missing") << QStringList{"good.yml", "nothing.yml"};
        QTest::newRow("a folder") << QStringList{"sub"};
        if (!isLater(53))
            return;
        QTest::newRow("chosen groups") << QStringList{"--run=ir", "--run=^sec", "later/named.yml"};
        QTest::newRow("no group") << QStringList{"--run=nothing", "later/named.yml"};
        QTest::newRow("differences") << QStringList{"--diff", "later/named.yml"};
        QTest::newRow("differences of lists") << QStringList{"--diff", "failing.yml", "failing_noname.yml"};
        QTest::newRow("not yet known") << (isLater(300) ? QStringList{"--debg", "good.yml"}
                                                        : QStringList{"--debug", "good.yml"});
        if (!isLater(300))
            return;
        QTest::newRow("neighbouring numbers") << QStringList{"later/fuzzy.yml"};
        QTest::newRow("native histograms") << QStringList{"later/histograms.yml"};
        QTest::newRow("native histograms that are read") << QStringList{"later/histograms_read.yml"};
        QTest::newRow("native histograms that are refused") << QStringList{"later/histograms_refused.yml"};
        QTest::newRow("native histograms described wrongly") << QStringList{"later/histograms_wrong.yml"};
        QTest::newRow("series") << QStringList{
            "--debug", "later/named.yml", "bad_rules.yml", "bad_series.yml", "zero_interval.yml"};
        QTest::newRow("other programs' keys") << QStringList{"later/owned.yml"};
        QTest::newRow("other programs' keys ignored")
            << QStringList{"--ignore-unknown-fields", "later/owned.yml", "unknown_fields.yml"};
    }
    void saysTheSame()
    {
        QFETCH(QStringList, files);
        compare(files);
    }

    /// The same XML, but for the second in which it was written.
    void reportsTheSame()
    {
        const QTemporaryDir temporary;
        if (!isLater(300)) { // this release has no --junit
            const QStringList words{"--junit=" + temporary.filePath("junit.xml"), "good.yml"};
            for (const auto& ran : {test(findInstalledProgram("promtool"), words),
                     test(ourProgram(), QStringList{"--like=" + comparedPrometheus()} + words)})
                QVERIFY2(ran.code != 0 && ran.err.contains("unknown long flag '--junit'"), ran.err.constData());
            return;
        }
        const auto report = [&](const QString& program, const QStringList& like) {
            const auto file = temporary.filePath("junit.xml");
            test(program,
                like +
                    QStringList{
                        "--junit=" + file, "good.yml", "later/named.yml", "bad_pattern.yml", "unknown_fields.yml"});
            QFile written(file);
            (void)written.open(QIODevice::ReadOnly);
            static const QRegularExpression time("timestamp=\"[^\"]+\"");
            return QString::fromUtf8(written.readAll())
                .replace(time, "timestamp")
                .replace(" name=\"halab test\"", "")
                .replace("&#xA;", "&#10;")
                .replace("&#x9;", "&#9;");
        };
        const auto real = report(findInstalledProgram("promtool"), {});
        QVERIFY(real.contains("<testcase name=\"unnamed#1\">"));
        QCOMPARE(report(ourProgram(), {"--like=" + comparedPrometheus()}), real);
    }

    /// As a file of tests, and as one of rules that tests name.
    void refusesWhatIsNoYaml()
    {
        const QTemporaryDir temporary;
        QStringList files;
        const auto add = [&](const QByteArray& text) {
            files << temporary.filePath(QString::number(files.size()) + ".yml");
            writeFile(files.last(), text);
        };
        for (const QByteArray& text : noYaml()) {
            add(text);
            add("rule_files: ['" + files.last().toUtf8() + "']\ntests: [{interval: 1m}]\n");
        }
        for (const QByteArray& text : noYamlOfTests())
            add(text);
        compare(files);
    }

    void readsSeriesAlike()
    {
        const auto seed = RandomConfig::seed();
        qInfo("HALAB_SEED=%u", seed);
        std::mt19937 random(seed);
        QByteArray text = "rule_files: []\ntests:\n";
        for (int i = 0; i < 300; ++i)
            text += "- interval: 1m\n  input_series: [" + randomSeries(random)
                + "]\n  promql_expr_test: [{expr: '{__name__!=\"\"}', eval_time: 1m}, "
                  "{expr: 'sum_over_time({a!=\"\"}[1h])', eval_time: 10m}]\n";
        const QTemporaryDir temporary;
        writeFile(temporary.filePath("series.yml"), text);
        compare({temporary.filePath("series.yml")});
    }
};

HALAB_TEST(RuleTestsTest, "rule_tests")
#include "rule_tests_test.moc"
