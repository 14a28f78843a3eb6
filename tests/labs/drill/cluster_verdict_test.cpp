// Tests how the cells of a drill's table become the rows of a verdict.

#include "base/text.h"
#include "drill/cluster_verdict.h"
#include "support/registry.h"

#include <QTest>

using namespace halab;
using namespace halab::drill;

class ClusterVerdictTest : public QObject {
    Q_OBJECT

    /// Adds a row with one letter for each promise: kept, unavoidable, broken, or "-" for not evaluated. A capital
    /// letter is in doubt, and "x" is broken with the loss of all alerts.
    static void addFailure(DrillReport& report, FailedPart part, const QString& cells)
    {
        using enum DrillCell::Verdict;
        DrillRow& row = report.rows.emplace_back(DrillRow{.part = part, .runs = 1, .runsDone = 1});
        for (std::size_t i = 0; i < promises.size(); ++i) {
            const QChar letter = cells.at(qsizetype(i)), kind = letter.toLower();
            const auto verdict = kind == u'k' ? Kept
                : kind == u'u'                ? Unavoidable
                : kind == u'-'                ? NotEvaluated
                                              : Broken;
            row.cells.at(i) = {.verdict = letter.isUpper() ? NotEvaluated : verdict,
                .losesAllAlerts = kind == u'x' || kind == u'u',
                .doubtedVerdict = letter.isUpper() ? std::optional(verdict) : std::nullopt};
        }
    }

private Q_SLOTS:
    static void rowHasWorstEffect_data()
    {
        QTest::addColumn<int>("part");
        QTest::addColumn<QString>("failures");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, FailedPart part, const char* failures, const char* expected) {
            QTest::newRow(name) << int(part) << failures << expected;
        };
        using enum FailedPart;
        row("sound", Prometheus, "kkkkkk k-kkk-", "one page, good");
        row("one of two is lost", Alertmanager, "kkkkkk x-kkkb", "no page, error");
        row("one team's alert is lost", Machine, "b-kkkk", "some pages missing, error");
        row("late and twice", Machine, "kbkkkk kkbkkk", "a late page, error");
        row("a rare duplicate", Alertmanager, "kkukkk", "two pages, unavoidable, warning");
        row("a rare false resolved", Alertmanager, "kkkkkk kkkukk", "a false “resolved”, unavoidable, warning");
        row("avoidable before unavoidable", Alertmanager, "kkukkk kkkkkb", "nobody notices, error");
        row("a split", GossipLink, "kkkkku kkukuk", "two pages, as intended, warning");
        row("an unnoticed split", GossipLink, "kkukub", "nobody notices, error");
        row("an unavoidable loss", Machine, "u-kkkk", "no page, unavoidable, warning");
        row("the only machine, without a heartbeat", Machine, "u-kkkb", "no page, error");
        row("both replicas", TwoParts, "kkkkkk u-kkkk", "no page, unavoidable, warning");
        row("a receiver that refuses", Receiver, "u-kkku", "");
        row("a receiver that refuses unnoticed", Receiver, "u-kkkb", "nobody notices, error");
        row("a sound baseline", Nothing, "kkkkk-", "");
        row("in doubt", Prometheus, "KKKKKK", "one page (not certain), unknown");
        row("duplicates in doubt", Prometheus, "kkKkkk", "one page (not certain), unknown");
        row("a withheld loss", Prometheus, "KKKKKK X-KKKK", "not judged, unknown");
        row("a withheld duplicate", Prometheus, "kkBkkk", "not judged, unknown");
        row("a certain loss beside doubts", Prometheus, "X-KKKK x-KKKK", "no page, error");
    }
    static void rowHasWorstEffect()
    {
        QFETCH(const int, part);
        QFETCH(const QString, failures);
        QStringList cells = failures.split(u' ');
        for (int order = 0; order < 2; ++order, std::ranges::reverse(cells)) {
            DrillReport report;
            for (const QString& failure : cells)
                addFailure(report, FailedPart(part), failure);
            const auto describe = [](const VerdictRow& row) {
                return describeEffect(row) + ", " + std::string(keywordOf(row.tone));
            };
            QTEST(QString::fromStdString(joined(listVerdictRows(report), "; ", describe)), "expected");
        }
    }

    static void noFailureLooksBetterThanTheBaseline()
    {
        DrillReport report;
        addFailure(report, FailedPart::Nothing, "bkkkk-");
        addFailure(report, FailedPart::Prometheus, "kkkkkk");
        QCOMPARE(joined(listVerdictRows(report), "; ", describeRow),
            "Nothing at all: some pages missing; A Prometheus: no further harm");
    }
};

HALAB_TEST(ClusterVerdictTest, "cluster_verdict")
#include "cluster_verdict_test.moc"
