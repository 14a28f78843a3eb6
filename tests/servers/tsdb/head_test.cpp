#include "tsdb/head.h"

#include "support/registry.h"
#include "tsdb/heads.h"

#include <cmath>

using namespace halab;
using namespace halab::test;
using model::Labels;
using model::Matcher;
using tsdb::AppendOutcome;

Q_DECLARE_METATYPE(std::vector<model::Matcher>)
Q_DECLARE_METATYPE(halab::tsdb::AppendOutcome)

/// The rules by which a head takes samples, and which series it finds.
class HeadTest : public QObject {
    Q_OBJECT

    static QString instances(const tsdb::Head& head, const std::vector<Matcher>& matchers)
    {
        const auto selection = head.select(matchers, longAgo, forever, tsdb::Want::Labels);
        QStringList result;
        for (std::size_t i = 0; i < selection.size(); ++i)
            result << QString::fromStdString(std::string(selection.labels(i).get("instance")));
        return result.join(' ');
    }

private Q_SLOTS:
    void rulesOfAppending_data()
    {
        QTest::addColumn<QString>("series");
        QTest::addColumn<qint64>("time");
        QTest::addColumn<double>("value");
        QTest::addColumn<AppendOutcome>("outcome");
        using enum AppendOutcome;
        const qint64 now = 10 * hour; // the head has up 1 at this time, and a NaN in `nan`
        // Time goes forward.
        QTest::newRow("newer") << "up" << now + 1 << 5.0 << Accepted;
        QTest::newRow("older than the series' newest") << "up" << now - 1 << 1.0 << OutOfOrder;
        // The same again is silently taken; another value for the same time is not.
        QTest::newRow("the same once more") << "up" << now << 1.0 << Accepted;
        QTest::newRow("another value at the same time") << "up" << now << 2.0 << DuplicateTimestamp;
        // "The same" means the same bits: NaN equals itself, a staleness marker is another NaN, and −0 is not 0.
        QTest::newRow("NaN again") << "nan" << now << model::normalNaN() << Accepted;
        QTest::newRow("another NaN") << "nan" << now << model::staleNaN() << DuplicateTimestamp;
        QTest::newRow("zero again") << "zero" << now << 0.0 << Accepted;
        QTest::newRow("minus zero") << "zero" << now << -0.0 << DuplicateTimestamp;
        // A sample may be up to half a chunk range (one hour) older than the head's newest. Being too old comes before
        // being out of order.
        QTest::newRow("a new series, an hour old") << "new" << now - hour << 1.0 << Accepted;
        QTest::newRow("a new series, older") << "new" << now - hour - 1 << 1.0 << OutOfBounds;
        QTest::newRow("a known series, an hour old") << "up" << now - hour << 1.0 << OutOfOrder;
        QTest::newRow("a known series, older") << "up" << now - hour - 1 << 1.0 << OutOfBounds;
        // How far in the future a sample may be is the scrape's business.
        QTest::newRow("the far future") << "up" << now + 1000 * hour << 1.0 << Accepted;
        QTest::newRow("no labels") << "" << now << 1.0 << InvalidLabels;
        QTest::newRow("no labels, and too old") << "" << now - 2 * hour << 1.0 << OutOfBounds;
    }
    void rulesOfAppending()
    {
        QFETCH(QString, series);
        QFETCH(qint64, time);
        QFETCH(double, value);
        tsdb::Head head;
        put(head, {{"__name__", "up"}}, 10 * hour, 1);
        put(head, {{"__name__", "nan"}}, 10 * hour, model::normalNaN());
        put(head, {{"__name__", "zero"}}, 10 * hour, 0);
        QTEST(put(head, {{"__name__", series.toStdString()}}, time, value).outcome, "outcome");
    }

    void theFirstSampleSaysWhereTimeBegins()
    {
        tsdb::Head head;
        QVERIFY(!head.overlaps(longAgo, forever));
        auto appender = head.appender();
        QCOMPARE(appender.append(0, {{"a", "b"}}, 5 * hour, 1).outcome, AppendOutcome::Accepted);
        QCOMPARE(appender.append(0, {{"a", "c"}}, 4 * hour - 1, 1).outcome, AppendOutcome::OutOfBounds);
        appender.rollback();
        // Even if it is rolled back, as in the original.
        QCOMPARE(head.stats().minTime, 5 * hour);
        QCOMPARE(put(head, {{"a", "c"}}, 3 * hour, 1).outcome, AppendOutcome::OutOfBounds);
        QCOMPARE(put(head, {{"a", "c"}}, 4 * hour, 1).outcome, AppendOutcome::Accepted);
        QCOMPARE(head.stats().minTime, 4 * hour);
        QCOMPARE(head.stats().maxTime, 5 * hour);
    }

    void howOldIsFixedWhenAnAppenderIsMade()
    {
        tsdb::Head head;
        put(head, {{"a", "1"}}, 10 * hour, 1);
        auto early = head.appender();
        put(head, {{"a", "1"}}, 12 * hour, 1);
        QCOMPARE(early.append(0, {{"a", "2"}}, 9 * hour, 1).outcome, AppendOutcome::Accepted);
        QCOMPARE(head.appender().append(0, {{"a", "3"}}, 9 * hour, 1).outcome, AppendOutcome::OutOfBounds);
    }

    void referencesSpareTheLabels()
    {
        tsdb::Head head;
        auto appender = head.appender();
        const auto first = appender.append(0, {{"__name__", "up"}}, 1, 1);
        // With a known reference the labels are not looked at.
        const auto second = appender.append(first.ref, {}, 2, 2);
        QCOMPARE(second.ref, first.ref);
        QCOMPARE(second.outcome, AppendOutcome::Accepted);
        // An unknown one is replaced by the labels' own.
        QCOMPARE(appender.append(99, {{"__name__", "up"}}, 3, 3).ref, first.ref);
        QCOMPARE(appender.append(99, {}, 3, 3).outcome, AppendOutcome::InvalidLabels);
        QVERIFY(appender.commit());
        QCOMPARE(text(head.select({}, longAgo, forever)), QString("up[1:1 2:2 3:3]"));
    }

    void aBatchIsSeenWholeOrNotAtAll()
    {
        tsdb::Head head;
        {
            auto appender = head.appender();
            appender.append(0, {{"__name__", "x"}}, 5, 1);
            QCOMPARE(appender.pending(), std::size_t{1});
            QCOMPARE(text(head.select({}, longAgo, forever)), QString());
            appender.rollback();
            QVERIFY(appender.commit());
            QCOMPARE(text(head.select({}, longAgo, forever)), QString());
            appender.append(0, {{"__name__", "x"}}, 6, 1);
        } // dropped: rolled back
        QCOMPARE(text(head.select({}, longAgo, forever)), QString());
        // The series was created all the same.
        QCOMPARE(head.stats().series, std::size_t{1});
        QCOMPARE(text(head.labelValues("__name__")), QString("x"));
    }

    void withinABatchTheFirstWins()
    {
        tsdb::Head head;
        const Labels labels{{"__name__", "x"}};
        auto appender = head.appender();
        QCOMPARE(appender.append(0, labels, 6, 1).outcome, AppendOutcome::Accepted);
        QCOMPARE(appender.append(0, labels, 6, 2).outcome, AppendOutcome::Accepted); // compared with what is committed
        QCOMPARE(appender.append(0, labels, 5, 3).outcome, AppendOutcome::Accepted);
        QCOMPARE(appender.append(0, labels, 7, 4).outcome, AppendOutcome::Accepted);
        QVERIFY(appender.commit());
        QCOMPARE(text(head.select({}, longAgo, forever)), QString("x[6:1 7:4]"));
        QCOMPARE(head.stats().samplesAppended, std::size_t{2});
    }

    void betweenBatchesTheFirstCommitWins()
    {
        tsdb::Head head;
        const Labels labels{{"__name__", "x"}};
        auto slow = head.appender();
        auto quick = head.appender();
        slow.append(0, labels, 5, 1);
        quick.append(0, labels, 5, 2);
        quick.append(0, labels, 6, 2);
        QVERIFY(quick.commit());
        slow.append(0, labels, 7, 1);
        QVERIFY(slow.commit());
        QCOMPARE(text(head.select({}, longAgo, forever)), QString("x[5:2 6:2 7:1]"));
    }

    void everyBitOfAValueIsKept()
    {
        tsdb::Head head;
        const std::vector<double> values{model::normalNaN(), model::staleNaN(), std::bit_cast<double>(0x7ff8dead0000beefULL),
            INFINITY, -INFINITY, -0.0, 5e-324, 1.7976931348623157e308};
        for (std::size_t i = 0; i < values.size(); ++i)
            put(head, {{"a", "b"}}, static_cast<std::int64_t>(i), values[i]);
        const auto samples = samplesOf(head.select({}, longAgo, forever), 0);
        QCOMPARE(samples.size(), values.size());
        for (std::size_t i = 0; i < values.size(); ++i)
            QCOMPARE(std::bit_cast<std::uint64_t>(samples[i].v), std::bit_cast<std::uint64_t>(values[i]));
    }

    void chunksAreCutAsTheOriginalDoes_data()
    {
        QTest::addColumn<qint64>("start");
        QTest::addColumn<qint64>("interval");
        QTest::addColumn<int>("samples");
        QTest::addColumn<QVector<int>>("chunks");
        // Every 15 s: after 30 samples the end is estimated so that equal chunks of about 120 fill the two hours.
        QTest::newRow("15 s") << qint64{0} << qint64{15'000} << 480 << QVector<int>{120, 120, 120, 120};
        QTest::newRow("a minute") << qint64{0} << minute << 240 << QVector<int>{120, 120};
        // At the border of two hours there is always a cut.
        QTest::newRow("near the border") << 2 * hour - 10 * minute << minute << 20 << QVector<int>{10, 10};
        QTest::newRow("ten minutes") << qint64{0} << 10 * minute << 30 << QVector<int>{12, 12, 6};
    }
    void chunksAreCutAsTheOriginalDoes()
    {
        QFETCH(qint64, start);
        QFETCH(qint64, interval);
        QFETCH(int, samples);
        tsdb::Head head;
        for (int i = 0; i < samples; ++i)
            put(head, {{"a", "b"}}, start + i * interval, 1);
        QVector<int> chunks;
        const auto selection = head.select({}, longAgo, forever);
        for (const auto& chunk : selection.chunks(0))
            chunks << static_cast<int>(chunk->count());
        QTEST(chunks, "chunks");
        QCOMPARE(head.stats().chunks, static_cast<std::size_t>(chunks.size()));
    }

    void aFasterScrapeEndsAChunkAtTwiceItsSize()
    {
        tsdb::Head head;
        std::int64_t t = 0;
        for (int i = 0; i < 31; ++i) // estimated for one sample a minute …
            put(head, {{"a", "b"}}, t += minute, 1);
        for (int i = 0; i < 300; ++i) // … and then one a second
            put(head, {{"a", "b"}}, t += 1000, 1);
        const auto selection = head.select({}, longAgo, forever);
        QCOMPARE(selection.chunks(0).front()->count(), std::size_t{240});
    }

    void selectsBySeriesLabels_data()
    {
        using enum Matcher::Type;
        QTest::addColumn<std::vector<Matcher>>("matchers");
        QTest::addColumn<QString>("instances");
        const auto row = [](const char* name, std::vector<Matcher> matchers, const char* expected) {
            QTest::newRow(name) << std::move(matchers) << QString(expected);
        };
        // Created in the order b, a, c; c has no job; answers keep the order of creation.
        row("nothing asked", {}, "b a c");
        row("equal", {matcher(Equal, "__name__", "up")}, "b a c");
        row("equal, two labels", {matcher(Equal, "__name__", "up"), matcher(Equal, "job", "x")}, "b");
        row("equal, unknown value", {matcher(Equal, "job", "z")}, "");
        row("unknown name", {matcher(Equal, "zone", "z")}, "");
        row("unknown name, equal to nothing", {matcher(Equal, "zone", "")}, "b a c");
        row("not equal accepts a missing label", {matcher(NotEqual, "job", "x")}, "a c");
        row("equal to nothing means missing", {matcher(Equal, "job", "")}, "c");
        row("not equal to nothing means there", {matcher(NotEqual, "job", "")}, "b a");
        row("regular expression is anchored", {matcher(Regex, "job", "x|y")}, "b a");
        row("part of a value does not match", {matcher(Regex, "instance", "")}, "");
        row("anything", {matcher(Regex, "job", ".*")}, "b a c");
        row("something", {matcher(Regex, "job", ".+")}, "b a");
        row("expression that accepts nothing", {matcher(Regex, "job", "x|")}, "b c");
        row("not matching", {matcher(NotRegex, "job", "x.*")}, "a c");
        row("not matching nothing", {matcher(NotRegex, "job", "|x")}, "a");
        row("not matching something", {matcher(NotRegex, "job", ".+")}, "c");
        row("contradiction", {matcher(Equal, "job", "x"), matcher(NotEqual, "job", "x")}, "");
        row("twice the same label", {matcher(NotEqual, "job", "x"), matcher(NotEqual, "job", "y")}, "c");
    }
    void selectsBySeriesLabels()
    {
        QFETCH(std::vector<Matcher>, matchers);
        tsdb::Head head;
        put(head, {{"__name__", "up"}, {"instance", "b"}, {"job", "x"}}, 1, 1);
        put(head, {{"__name__", "up"}, {"instance", "a"}, {"job", "y"}}, 1, 1);
        put(head, {{"__name__", "up"}, {"instance", "c"}}, 1, 1);
        QTEST(instances(head, matchers), "instances");
    }
};

HALAB_TEST(HeadTest, "head")
#include "head_test.moc"
