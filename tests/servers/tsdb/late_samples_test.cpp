// Tests how the head handles samples within and outside the out-of-order window.

#include "support/registry.h"
#include "tsdb/heads.h"

#include <QRandomGenerator>

#include <map>

using namespace halab;
using namespace halab::test;
using tsdb::AppendOutcome;

class OutOfOrderSamplesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void acceptsSamplesWithinWindow_data()
    {
        QTest::addColumn<qint64>("window");
        /// The timestamp of the sample that the test appends. Before the append, the newest sample of the same series
        /// is at 90 minutes. The newest sample in the whole TSDB head is at 100 minutes.
        QTest::addColumn<qint64>("timestamp");
        QTest::addColumn<int>("outcome");
        QTest::newRow("no window") << qint64{0} << 80 * minute << int(AppendOutcome::OutOfOrder);
        QTest::newRow("no window, older than half a block")
            << qint64{0} << 30 * minute << int(AppendOutcome::OutOfBounds);
        QTest::newRow("in time") << 30 * minute << 80 * minute << int(AppendOutcome::Accepted);
        QTest::newRow("the last moment") << 30 * minute << 70 * minute << int(AppendOutcome::Accepted);
        QTest::newRow("too late") << 30 * minute << 70 * minute - 1 << int(AppendOutcome::TooOld);
        QTest::newRow("older than half a block") << 99 * minute << 2 * minute << int(AppendOutcome::Accepted);
        QTest::newRow("same time, other value") << 30 * minute << 90 * minute << int(AppendOutcome::DuplicateTimestamp);
    }
    void acceptsSamplesWithinWindow()
    {
        QFETCH(qint64, window);
        QFETCH(qint64, timestamp);
        tsdb::Head head;
        head.setOutOfOrderWindow(window);
        put(head, {{"__name__", "a"}}, 90 * minute, 1);
        put(head, {{"__name__", "b"}}, 100 * minute, 1);
        QTEST(int(put(head, {{"__name__", "a"}}, timestamp, 2).outcome), "outcome");
    }

    void returnsSamplesInTimeOrder()
    {
        tsdb::Head head;
        head.setOutOfOrderWindow(hour);
        for (const int t : {10, 30, 50})
            put(head, {{"__name__", "a"}}, t, t);
        const auto before = head.select({}, 0, 100);
        for (const int t : {20, 5, 40, 20})
            put(head, {{"__name__", "a"}}, t, -t);
        put(head, {{"__name__", "a"}}, 60, 60);
        QCOMPARE(text(before), QString("a[10:10 30:30 50:50]")); // an existing selection is unaffected
        QCOMPARE(text(head.select({}, 0, 100)), QString("a[5:-5 10:10 20:-20 30:30 40:-40 50:50 60:60]"));
        QCOMPARE(head.stats().lateSamplesAppended, std::size_t(3));
    }

    /// Appends 3,000 samples per seed, about a third of them at random earlier times. The head must return the same
    /// samples as a std::map of the accepted ones, and its chunks must not overlap.
    void matchesReferenceModel()
    {
        constexpr int seeds = 20, samples = 3000;
        for (quint32 seed = 1; seed <= seeds; ++seed) {
            QRandomGenerator random(seed);
            tsdb::Head head;
            head.setOutOfOrderWindow(8 * hour);
            std::map<qint64, double> reference;
            for (int i = 0; i < samples; ++i) {
                // Most samples follow the newest one, so that chunks are cut as in production.
                const qint64 newest = reference.empty() ? 0 : reference.rbegin()->first;
                const qint64 t = random.bounded(3) ? newest + random.bounded(60'000)
                                                   : random.bounded(static_cast<quint32>(newest + 1));
                const auto appended = put(head, {{"__name__", "a"}}, t, i);
                if (appended.outcome == AppendOutcome::Accepted)
                    reference.emplace(t, i);
            }
            const auto selection = head.select({}, longAgo, forever);
            QCOMPARE(selection.size(), std::size_t(1));
            const auto actual = samplesOf(selection, 0);
            QVERIFY2(actual.size() == reference.size(), qPrintable(QString("seed %1").arg(seed)));
            auto expected = reference.begin();
            for (const auto& [t, v] : actual) {
                QVERIFY2(t == expected->first && v == expected->second,
                    qPrintable(QString("seed %1 at %2").arg(seed).arg(t)));
                ++expected;
            }
            for (std::size_t i = 1; i < selection.chunks(0).size(); ++i)
                QVERIFY(selection.chunks(0)[i - 1]->maxTime() < selection.chunks(0)[i]->minTime());
        }
    }
};

HALAB_TEST(OutOfOrderSamplesTest, "late_samples")
#include "late_samples_test.moc"
