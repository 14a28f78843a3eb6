#include "tsdb/selection.h"

#include "support/registry.h"
#include "tsdb/heads.h"

#include <atomic>
#include <thread>

using namespace halab;
using namespace halab::test;
using tsdb::Want;

/// What a head answers, and that the answer stays as it is while the head goes on.
class SelectionTest : public QObject {
    Q_OBJECT

    static void fill(tsdb::Head& head, const char* name, std::int64_t from, std::int64_t to, std::int64_t step)
    {
        auto appender = head.appender();
        for (auto t = from; t <= to; t += step)
            appender.append(0, {{"__name__", name}}, t, static_cast<double>(t));
        QVERIFY(appender.commit());
    }

private Q_SLOTS:
    void windowsAreClosedOnBothSides_data()
    {
        QTest::addColumn<qint64>("mint");
        QTest::addColumn<qint64>("maxt");
        QTest::addColumn<QString>("answer");
        QTest::newRow("all") << longAgo << forever << "x[10:10 20:20 30:30]";
        QTest::newRow("both ends") << qint64{10} << qint64{30} << "x[10:10 20:20 30:30]";
        QTest::newRow("inside") << qint64{11} << qint64{29} << "x[20:20]";
        QTest::newRow("one time") << qint64{20} << qint64{20} << "x[20:20]";
        // The chunk overlaps, so the series is listed, as the original does.
        QTest::newRow("between samples") << qint64{21} << qint64{29} << "x[]";
        QTest::newRow("before") << longAgo << qint64{9} << "";
        QTest::newRow("after") << qint64{31} << forever << "";
        QTest::newRow("from behind") << qint64{30} << qint64{10} << "";
    }
    void windowsAreClosedOnBothSides()
    {
        QFETCH(qint64, mint);
        QFETCH(qint64, maxt);
        tsdb::Head head;
        fill(head, "x", 10, 30, 10);
        const auto selection = head.select({}, mint, maxt);
        QTEST(text(selection), "answer");
        for (std::size_t i = 0; i < selection.size(); ++i) {
            std::vector<model::Sample> all;
            selection.read(i, all);
            QCOMPARE(text(all), text(samplesOf(selection, i)));
            QVERIFY(selection.samplesBound(i) >= all.size());
            model::Sample newest;
            QCOMPARE(selection.newest(i, newest), !all.empty());
            if (!all.empty())
                QCOMPARE(newest.t, all.back().t);
        }
    }

    void seriesComeInOrderOfCreation()
    {
        tsdb::Head head;
        for (const char* name : {"m", "z", "a", "k"})
            fill(head, name, 1, 1, 1);
        QCOMPARE(text(head.select({}, 0, 10)), QString("m[1:1] z[1:1] a[1:1] k[1:1]"));
        const auto some = head.select({matcher(model::Matcher::Type::Regex, "__name__", "a|z|k")}, 0, 10);
        QCOMPARE(text(some), QString("z[1:1] a[1:1] k[1:1]"));
    }

    void overManyChunks()
    {
        tsdb::Head head;
        fill(head, "x", 0, 5'000'000, 1000);
        const auto selection = head.select({}, 1'234'500, 3'456'000);
        const auto samples = samplesOf(selection, 0);
        QCOMPARE(samples.size(), std::size_t{2222});
        QCOMPARE(samples.front().t, qint64{1'235'000});
        QCOMPARE(samples.back().t, qint64{3'456'000});
        QVERIFY(selection.chunks(0).size() < head.stats().chunks);
        // Jumping skips chunks as a whole.
        auto iterator = selection.samples(0);
        model::Sample sample;
        QVERIFY(iterator.seek(3'000'001, sample));
        QCOMPARE(sample.t, qint64{3'001'000});
        QVERIFY(iterator.next(sample));
        QCOMPARE(sample.t, qint64{3'002'000});
        QVERIFY(!iterator.seek(3'456'001, sample));
        QVERIFY(!iterator.next(sample));
    }

    void theNewestAloneNeedsNoDecoding_data()
    {
        QTest::addColumn<qint64>("mint");
        QTest::addColumn<qint64>("maxt");
        QTest::addColumn<qint64>("newest");
        QTest::newRow("the newest of all") << qint64{0} << forever << qint64{999'000};
        QTest::newRow("at its own time") << qint64{999'000} << qint64{999'000} << qint64{999'000};
        QTest::newRow("in the past") << qint64{0} << qint64{300'500} << qint64{300'000};
        QTest::newRow("long ago") << qint64{0} << qint64{500} << qint64{0};
        QTest::newRow("between two") << qint64{300'001} << qint64{300'999} << qint64{-1};
    }
    void theNewestAloneNeedsNoDecoding()
    {
        QFETCH(qint64, mint);
        QFETCH(qint64, maxt);
        QFETCH(qint64, newest);
        tsdb::Head head;
        fill(head, "x", 0, 999'000, 1000);
        for (const auto want : {Want::Newest, Want::Samples}) {
            const auto selection = head.select({}, mint, maxt, want);
            QCOMPARE(selection.size(), std::size_t{1});
            model::Sample sample;
            QCOMPARE(selection.newest(0, sample), newest >= 0);
            if (newest >= 0)
                QCOMPARE(sample.t, newest);
        }
        const auto labels = head.select({}, mint, maxt, Want::Labels);
        QCOMPARE(text(labels), QString("x[]"));
    }

    void staysAsItIs()
    {
        tsdb::Head head;
        fill(head, "old", 10, 30, 10);
        fill(head, "x", 10, 30, 10);
        const auto before = head.select({}, longAgo, forever);
        const auto answer = text(before);
        const auto copy = before;
        fill(head, "x", 40, 60, 10);
        fill(head, "new", 40, 40, 1);
        QCOMPARE(text(before), answer);
        QVERIFY(head.deleteSamples({}, 10, 20));
        QCOMPARE(text(before), answer);
        head.truncate(35);
        QCOMPARE(text(before), answer);
        QCOMPARE(text(copy), answer);
        QCOMPARE(text(head.select({}, longAgo, forever)), QString("x[40:40 50:50 60:60] new[40:40]"));
    }

    void outlivesItsHead()
    {
        tsdb::Selection selection;
        {
            tsdb::Head head;
            fill(head, "x", 0, 2'000'000, 1000);
            selection = head.select({}, 1'998'000, forever);
        }
        QCOMPARE(text(selection), QString("x[1998000:1.998e+06 1999000:1.999e+06 2e+06:2e+06]").replace("2e+06:", "2000000:"));
    }

    /// One thread appends, deletes and truncates; others read what they were given, without a lock. Each series holds
    /// t ↦ t, so that a torn read shows. (Under ThreadSanitizer this also proves that nothing is shared unguarded.)
    void isReadElsewhereWhileTheHeadGoesOn()
    {
        constexpr int seriesCount = 20;
        constexpr int rounds = 300;
        tsdb::Head head;
        std::int64_t t = 0;
        const auto scrape = [&] {
            t += 1000;
            auto appender = head.appender();
            for (int i = 0; i < seriesCount; ++i)
                appender.append(0, {{"__name__", "s" + std::to_string(i)}}, t, static_cast<double>(t));
            QVERIFY(appender.commit());
        };
        for (int i = 0; i < 100; ++i)
            scrape();
        std::atomic<int> wrong{0};
        std::atomic<int> read{0};
        const auto check = [&](const tsdb::Selection& selection, std::int64_t newest) {
            for (std::size_t i = 0; i < selection.size(); ++i) {
                auto iterator = selection.samples(i);
                std::int64_t last = 0;
                for (model::Sample sample; iterator.next(sample); last = sample.t)
                    wrong += sample.v != static_cast<double>(sample.t) || (last != 0 && sample.t != last + 1000);
                wrong += last != newest || selection.labels(i).get("__name__").empty();
                ++read;
            }
        };
        std::vector<std::thread> readers;
        for (int i = 0; i < rounds; ++i) {
            scrape();
            if (i % 10 == 0) {
                readers.emplace_back([&check, newest = t, selection = head.select({}, t - 60'000, forever)] {
                    for (int again = 0; again < 5; ++again) {
                        const auto copy = selection;
                        check(copy, newest);
                    }
                });
            }
            if (i % 50 == 49)
                head.truncate(t - 80'000);
        }
        for (auto& reader : readers)
            reader.join();
        QCOMPARE(wrong.load(), 0);
        QCOMPARE(read.load(), rounds / 10 * 5 * seriesCount);
    }
};

HALAB_TEST(SelectionTest, "selection")
#include "selection_test.moc"
