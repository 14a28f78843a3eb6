#include "tsdb/head.h"

#include "support/registry.h"
#include "tsdb/heads.h"

using namespace halab;
using namespace halab::test;

/// What goes again: samples that are too old, series that have none left, and what somebody deletes.
class RetentionTest : public QObject {
    Q_OBJECT
    using enum model::Matcher::Type;

    static void fill(tsdb::Head& head, const std::string& name, std::int64_t from, std::int64_t to, std::int64_t step)
    {
        for (auto t = from; t <= to; t += step)
            put(head, {{"__name__", name}}, t, static_cast<double>(t));
    }
    static QString all(const tsdb::Head& head) { return text(head.select({}, longAgo, forever)); }

private Q_SLOTS:
    void truncationForgetsSamplesAndSeries()
    {
        tsdb::Head head;
        put(head, {{"__name__", "gone"}, {"only", "here"}}, 1 * minute, 1);
        put(head, {{"__name__", "stays"}}, 1 * minute, 1);
        const auto stays = put(head, {{"__name__", "stays"}}, 30 * minute, 2).ref;
        head.truncate(20 * minute);
        QCOMPARE(head.stats().series, std::size_t{1});
        QCOMPARE(head.stats().seriesRemoved, std::size_t{1});
        QCOMPARE(all(head), QString("stays[1800000:2]"));
        QCOMPARE(head.stats().minTime, 20 * minute);
        // With the series its label names and values went.
        QCOMPARE(text(head.labelNames()), QString("__name__"));
        QCOMPARE(text(head.labelValues("__name__")), QString("stays"));
        QCOMPARE(head.statistics().labelPairs, std::size_t{1});
        // What was dropped does not come back, and a new series gets a new reference.
        QCOMPARE(put(head, {{"__name__", "gone"}}, 2 * minute, 1).outcome, tsdb::AppendOutcome::OutOfBounds);
        QVERIFY(put(head, {{"__name__", "gone"}}, 31 * minute, 1).ref > stays);
        // Backwards there is no way.
        head.truncate(1);
        QCOMPARE(all(head), QString("stays[1800000:2] gone[1860000:1]"));
    }

    void chunksGoAsAWhole()
    {
        tsdb::Head head;
        fill(head, "x", 0, 10 * hour, minute);
        const auto before = head.stats().chunks;
        head.truncate(5 * hour);
        QVERIFY(head.stats().chunks <= before / 2 + 1);
        QCOMPARE(head.stats().chunks + head.stats().chunksRemoved, before);
        const auto samples = samplesOf(head.select({}, longAgo, forever), 0);
        QCOMPARE(samples.front().t, 5 * hour); // what a chunk has before that is not shown
        QCOMPARE(samples.size(), std::size_t{301});
    }

    void aSeriesWithSomethingPendingStays()
    {
        tsdb::Head head;
        put(head, {{"__name__", "x"}}, 1 * minute, 1);
        put(head, {{"__name__", "y"}}, 40 * minute, 1);
        auto appender = head.appender();
        const auto appended = appender.append(0, {{"__name__", "x"}}, 41 * minute, 2);
        head.truncate(30 * minute);
        QVERIFY(head.contains(appended.ref));
        QVERIFY(appender.commit());
        QCOMPARE(all(head), QString("x[2460000:2] y[2400000:1]"));
        // Once nothing is pending any more it may go.
        head.appender().append(appended.ref, {}, 42 * minute, 3);
        head.truncate(41 * minute + 1);
        QVERIFY(!head.contains(appended.ref));
        QCOMPARE(all(head), QString());
    }

    void seriesThatNeverHadASampleGo()
    {
        tsdb::Head head;
        put(head, {{"__name__", "up"}}, 10, 1);
        for (int i = 0; i < 3000; ++i) // a target whose scrapes fail at their end, and that calls its series anew each time
            head.appender().append(0, {{"__name__", "x"}, {"n", std::to_string(i)}}, 10, 1);
        QCOMPARE(head.stats().series, std::size_t{3001});
        QCOMPARE(all(head), QString("up[10:1]")); // not to be seen but by name
        head.truncate(5);
        QCOMPARE(head.stats().series, std::size_t{1});
        QCOMPARE(text(head.labelNames()), QString("__name__"));
    }

    void memoryComesBack()
    {
        tsdb::Head head;
        put(head, {{"__name__", "keeps"}}, 1, 1);
        const auto atFirst = head.memory().total();
        for (int round = 1; round <= 5; ++round) {
            const auto t = round * hour;
            for (int i = 0; i < 5000; ++i)
                put(head, {{"__name__", "churn"}, {"pod", std::to_string(round) + "-" + std::to_string(i)}}, t, i);
            put(head, {{"__name__", "keeps"}}, t, 1);
            QVERIFY(head.memory().total() > atFirst + 5000 * 200);
            head.truncate(t);
            QCOMPARE(head.stats().series, std::size_t{5001});
        }
        head.truncate(5 * hour + 1);
        QCOMPARE(head.stats().series, std::size_t{0});
        QCOMPARE(head.stats().chunks, std::size_t{0});
        QVERIFY2(head.memory().total() < atFirst + 4096, qPrintable(QString::number(head.memory().total())));
        QCOMPARE(text(head.labelNames()), QString());
    }

    void deletion_data()
    {
        QTest::addColumn<qint64>("mint");
        QTest::addColumn<qint64>("maxt");
        QTest::addColumn<QString>("answer");
        QTest::newRow("in the middle") << qint64{20} << qint64{30} << "x[10:10 40:40] y[10:10 20:20 30:30 40:40]";
        QTest::newRow("both ends belong to it") << qint64{10} << qint64{10} << "x[20:20 30:30 40:40] y[10:10 20:20 30:30 40:40]";
        QTest::newRow("between two") << qint64{21} << qint64{29} << "x[10:10 20:20 30:30 40:40] y[10:10 20:20 30:30 40:40]";
        // The chunk is still written to: the series remains listed, without a sample.
        QTest::newRow("everything") << longAgo << forever << "x[] y[10:10 20:20 30:30 40:40]";
        QTest::newRow("before all") << longAgo << qint64{9} << "x[10:10 20:20 30:30 40:40] y[10:10 20:20 30:30 40:40]";
        QTest::newRow("the wrong way round") << qint64{30} << qint64{20} << "x[10:10 20:20 30:30 40:40] y[10:10 20:20 30:30 40:40]";
    }
    void deletion()
    {
        QFETCH(qint64, mint);
        QFETCH(qint64, maxt);
        tsdb::Head head;
        fill(head, "x", 10, 40, 10);
        fill(head, "y", 10, 40, 10);
        QVERIFY(head.deleteSamples({matcher(Equal, "__name__", "x")}, mint, maxt));
        QTEST(all(head), "answer");
        // All ways of reading agree.
        const auto selection = head.select({}, longAgo, forever);
        const auto newest = head.select({}, longAgo, forever, tsdb::Want::Newest);
        for (std::size_t i = 0; i < selection.size(); ++i) {
            std::vector<model::Sample> samples;
            selection.read(i, samples);
            QCOMPARE(text(samples), text(samplesOf(selection, i)));
            model::Sample sample;
            QCOMPARE(newest.newest(i, sample), !samples.empty());
            if (!samples.empty())
                QCOMPARE(sample.t, samples.back().t);
        }
    }

    void cleaningRewritesFinishedChunks()
    {
        tsdb::Head head;
        fill(head, "x", 0, 6 * hour, minute);
        QVERIFY(head.deleteSamples({}, 0, 3 * hour));
        QVERIFY(head.deleteSamples({}, 5 * hour + 59 * minute, forever));
        const auto before = all(head);
        const auto bytes = head.memory().encoded;
        const auto chunks = head.stats().chunks;
        head.cleanTombstones();
        QCOMPARE(all(head), before); // nothing changes that can be seen
        QVERIFY(head.memory().encoded < bytes * 2 / 3);
        QVERIFY(head.stats().chunks < chunks);
        QCOMPARE(head.stats().chunks, head.select({}, longAgo, forever).chunks(0).size());
        // The newest sample was deleted, and yet it is known what it was.
        QCOMPARE(put(head, {{"__name__", "x"}}, 6 * hour, 1).outcome, tsdb::AppendOutcome::DuplicateTimestamp);
    }

    void whatComesLaterIsNotDeleted()
    {
        tsdb::Head head;
        fill(head, "x", 10, 20, 10);
        QVERIFY(head.deleteSamples({}, 0, forever));
        fill(head, "x", 30, 30, 10);
        QCOMPARE(all(head), QString("x[30:30]"));
        // But times that are gone stay taken.
        QCOMPARE(put(head, {{"__name__", "x"}}, 20, 1).outcome, tsdb::AppendOutcome::OutOfOrder);
        // Deletions add up, and go with the series.
        QVERIFY(head.deleteSamples({}, 30, 30));
        fill(head, "y", 50, 50, 10);
        QCOMPARE(all(head), QString("x[] y[50:50]"));
        head.truncate(40);
        QCOMPARE(all(head), QString("y[50:50]"));
    }

    void aChunkThatIsDeletedAsAWholeIsNotListed()
    {
        tsdb::Head head;
        fill(head, "x", 0, 4 * hour, minute);
        const auto selection = head.select({}, longAgo, forever);
        const auto first = tsdb::Interval{selection.chunks(0)[0]->minTime(), selection.chunks(0)[0]->maxTime()};
        QVERIFY(head.deleteSamples({}, first.mint, first.maxt));
        QCOMPARE(head.select({}, first.mint, first.maxt).size(), std::size_t{0});
        QCOMPARE(head.select({}, first.mint, first.maxt, tsdb::Want::Labels).size(), std::size_t{0});
        QCOMPARE(head.select({}, longAgo, forever).chunks(0).size(), selection.chunks(0).size() - 1);
    }

    void intervalsJoin_data()
    {
        QTest::addColumn<QVector<QPair<int, int>>>("added");
        QTest::addColumn<QVector<QPair<int, int>>>("joined");
        using List = QVector<QPair<int, int>>;
        QTest::newRow("apart") << List{{1, 2}, {5, 6}} << List{{1, 2}, {5, 6}};
        QTest::newRow("in any order") << List{{5, 6}, {1, 2}} << List{{1, 2}, {5, 6}};
        QTest::newRow("overlapping") << List{{1, 5}, {3, 8}} << List{{1, 8}};
        QTest::newRow("touching") << List{{1, 2}, {3, 4}} << List{{1, 4}};
        QTest::newRow("one in the other") << List{{1, 9}, {3, 4}} << List{{1, 9}};
        QTest::newRow("over several") << List{{1, 2}, {5, 6}, {9, 9}, {20, 30}, {2, 10}} << List{{1, 10}, {20, 30}};
    }
    void intervalsJoin()
    {
        using List = QVector<QPair<int, int>>;
        QFETCH(List, added);
        tsdb::Intervals intervals;
        for (const auto& [mint, maxt] : added)
            tsdb::addInterval(intervals, {mint, maxt});
        List joined;
        for (const auto& [mint, maxt] : intervals)
            joined << QPair<int, int>(static_cast<int>(mint), static_cast<int>(maxt));
        QTEST(joined, "joined");
        tsdb::addInterval(intervals, {longAgo, forever});
        QCOMPARE(intervals, (tsdb::Intervals{{longAgo, forever}}));
    }
};

HALAB_TEST(RetentionTest, "retention")
#include "retention_test.moc"
