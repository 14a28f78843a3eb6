// Tests the comparison of two runs: when they diverge, and which events occur in only one.

#include "gui/workspace/runs/comparison.h"
#include "gui/workspace/runs/runs.h"
#include "host/vocabulary.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class RunComparisonTest : public QObject {
    Q_OBJECT

    static constexpr Time runStart{1000s};

    /// Parses a list of "<seconds> <text>" entries, e.g. "5 a stops, 8.5 b fires".
    static RunMarks parseMarks(const QString& text)
    {
        RunMarks out;
        for (const auto& part : text.split(QStringLiteral(", "), Qt::SkipEmptyParts)) {
            const auto space = part.indexOf(u' ');
            out.push_back({.kind = part.contains(u"step") ? RunMark::Kind::Step : RunMark::Kind::Fault,
                .at = runStart + Duration(qRound64(part.left(space).toDouble() * 1e9)),
                .icon = {},
                .colorName = {},
                .text = part.mid(space + 1)});
        }
        return out;
    }

    static QString formatDifferences(const RunDivergence& comparison)
    {
        QStringList parts;
        for (const auto& difference : comparison.differences)
            parts << QStringLiteral("%1 %2|%3")
                         .arg(seconds(difference.at - runStart))
                         .arg(difference.firstRunText, difference.secondRunText);
        return parts.join(QStringLiteral(", "));
    }

private Q_SLOTS:
    void findsDivergenceAndDifferences_data()
    {
        QTest::addColumn<QString>("firstMarks");
        QTest::addColumn<QString>("secondMarks");
        QTest::addColumn<double>("divergenceSeconds"); // time of divergence in seconds, or −1 if there is none
        QTest::addColumn<QString>("differences");
        QTest::newRow("the same") << "5 a stops, 8 b fires"
                                  << "5 a stops, 8 b fires" << -1.0 << "";
        QTest::newRow("nothing at all") << ""
                                        << "" << -1.0 << "";
        QTest::newRow("one goes on") << "5 a stops, 8 b fires"
                                     << "5 a stops" << 8.0 << "8 b fires|";
        QTest::newRow("something else") << "5 a stops, 8 b fires"
                                        << "5 a stops, 7 c stops" << 7.0 << "7 |c stops, 8 b fires|";
        QTest::newRow("a little later") << "5 a stops, 8 b fires"
                                        << "5 a stops, 9 b fires" << 8.0 << "";
        QTest::newRow("much later") << "5 a stops"
                                    << "9 a stops" << 5.0 << "5 a stops|, 9 |a stops";
        QTest::newRow("twice") << "5 a stops, 6 a stops"
                               << "5 a stops" << 6.0 << "6 a stops|";
        QTest::newRow("steps are the guide's") << "5 a stops, 6 step two"
                                               << "5 a stops, 9 step two" << -1.0 << "";
        QTest::newRow("one has not got so far") << "5 a stops, 50 b fires"
                                                << "5 a stops" << -1.0 << "";
    }

    void findsDivergenceAndDifferences()
    {
        QFETCH(QString, firstMarks);
        QFETCH(QString, secondMarks);
        QFETCH(double, divergenceSeconds);
        QFETCH(QString, differences);
        const auto comparison =
            compareRuns(parseMarks(firstMarks), parseMarks(secondMarks), {runStart + 20s, runStart + 20s});
        QCOMPARE(comparison.divergesAt ? seconds(*comparison.divergesAt - runStart) : -1.0, divergenceSeconds);
        QCOMPARE(formatDifferences(comparison), differences);
    }

    void comparesWhatIfRunOnlyWithinItsStep_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("trial");
        QTest::addColumn<int>("beforeUntil"); // seconds
        QTest::addColumn<int>("trialUntil");
        QTest::newRow("both have left the step") << "1 step one, 3 step two, 9 step three, 12 step four"
                                                 << "1 step one, 3 step two, 6 step three" << 9 << 6;
        QTest::newRow("only the first one has") << "1 step one, 3 step two, 9 step three, 12 step four"
                                                << "1 step one, 3 step two" << 9 << 9;
        QTest::newRow("only the trial has") << "3 step two"
                                            << "3 step two, 6 step three" << 20 << 6;
        QTest::newRow("none has") << "3 step two"
                                  << "3 step two" << 20 << 20;
    }

    void comparesWhatIfRunOnlyWithinItsStep()
    {
        QFETCH(QString, before);
        QFETCH(QString, trial);
        const auto first = parseMarks(before), second = parseMarks(trial);
        const auto until = [&](const RunMarks& run, Time end) {
            return int(
                seconds(variantEndTime({run, end}, {first, runStart + 20s}, QStringLiteral("step two")) - runStart));
        };
        QTEST(until(first, runStart + 20s), "beforeUntil");
        QTEST(until(second, runStart + 25s), "trialUntil");
    }

    /// Two runs must compare as equal if only the texts of their notification decisions differ. A recording may use
    /// older wording or another language.
    void ignoresWordingOfDecisions()
    {
        const auto decided = [](const char* node, const char* text) {
            Event event;
            event.at = runStart + 5s;
            event.node = node;
            event.kind = kind::decision;
            event.reason = reason::deduplicated;
            event.text = text;
            event.fields = {{"outcome", std::string("skipped")}, {"group", std::string("{}:{}")}};
            return RunMarks{runMarkOf(event).value()};
        };
        const ComparisonEndTimes until{runStart + 20s, runStart + 20s};
        const auto before = decided("am-2", "am-1 told the same 5 s ago.");
        QVERIFY(!compareRuns(before, decided("am-2", "am-1 notified the receiver 5 s ago."), until).divergesAt);
        QVERIFY(compareRuns(before, decided("am-3", "am-1 told the same 5 s ago."), until).divergesAt);
    }

    /// Two notifications can be a duplicate, or a "firing" followed by a "resolved". A RunMark needs the status to tell
    /// these cases apart.
    void notificationMarkRecordsResolvedStatus()
    {
        for (const char* status : {"firing", "resolved"}) {
            Event event;
            event.node = "webhook";
            event.kind = kind::notificationReceived;
            event.fields = {{"status", std::string(status)}};
            const auto mark = runMarkOf(event);
            QVERIFY(mark && mark->kind == RunMark::Kind::Notification);
            QCOMPARE(mark->isResolved, status == std::string("resolved"));
        }
    }

    void describesComparison()
    {
        const auto describe = [](const char* first, const char* second) {
            return describeRunComparison(compareRuns(parseMarks(QString::fromUtf8(first)),
                                             parseMarks(QString::fromUtf8(second)), {runStart + 20s, runStart + 20s}),
                QStringLiteral("A"), QStringLiteral("B"), runStart);
        };
        QCOMPARE(describe("5 x", "5 x"), QStringLiteral("“A” and “B” are the same so far."));
        QCOMPARE(describe("5 x", "5 x, 7 y"),
            QStringLiteral("“A” and “B” are the same until 00:07.0. Then this happens only in “B”: y."));
        QCOMPARE(describe("5 x", "6 x"),
            QStringLiteral(
                "“A” and “B” are the same until 00:05.0. After that, the same events happen at different times."));
    }

    void removingRunReparentsItsBranches()
    {
        Runs runs;
        runs.reset();
        runs.branch(5s);
        runs.branch(7s);
        runs.rename(2, QStringLiteral("  the   last "));
        runs.remove(2); // ignored, because it is the current run
        QCOMPARE(runs.count(), 3);
        runs.remove(1);
        QCOMPARE(runs.count(), 2);
        QCOMPARE(runs.current(), 1);
        QCOMPARE(runs.at(1).parent, 0);
        QCOMPARE(runs.at(1).name, QStringLiteral("the last"));
        runs.branch(1s);
        QCOMPARE(runs.at(2).name, QStringLiteral("Run 4")); // names are not reused
        QCOMPARE(runs.counterpartOf(2), 1);
        QCOMPARE(runs.counterpartOf(0), 2);
    }
};

HALAB_TEST(RunComparisonTest, "run_comparison")
#include "run_comparison_test.moc"
