#include "tsdb/commit_log.h"

#include "support/registry.h"
#include "tsdb/heads.h"

using namespace halab;
using namespace halab::test;
using model::Labels;

namespace {

/// Writes down what a head hands over, as text and for a replay.
class Notes : public tsdb::CommitLog {
public:
    Status log(const tsdb::CommitRecords& records) override
    {
        if (isFull)
            return fail(ErrorKind::Io, "no space left on device");
        QStringList parts;
        for (const auto& [ref, labels] : records.series)
            parts << QString("series %1 %2").arg(ref).arg(QString::fromStdString(labels.toMetricString()));
        for (const auto& [ref, t, v] : records.samples)
            parts << QString("sample %1 %2:%3").arg(ref).arg(t).arg(v);
        for (const auto& [ref, mint, maxt] : records.tombstones)
            parts << QString("tombstone %1 %2-%3").arg(ref).arg(mint).arg(maxt);
        for (const auto& exemplar : records.exemplars)
            parts << QString("exemplar %1 %2:%3").arg(exemplar.ref).arg(exemplar.t).arg(exemplar.v);
        for (const auto& metadata : records.metadata)
            parts << QString("metadata %1 %2").arg(metadata.ref).arg(QString::fromStdString(metadata.type));
        lines << parts.join(", ");
        kept.push_back({{records.series.begin(), records.series.end()}, {records.samples.begin(), records.samples.end()},
            {records.tombstones.begin(), records.tombstones.end()}, {records.exemplars.begin(), records.exemplars.end()}});
        return {};
    }
    void deleted(std::span<const tsdb::SeriesRef> refs) override
    {
        for (const auto ref : refs)
            lines << QString("deleted %1").arg(ref);
    }
    void replayInto(tsdb::Head& head) const
    {
        for (const auto& [series, samples, tombstones, exemplars] : kept)
            head.replay({series, samples, tombstones, exemplars, {}});
    }

    struct Kept {
        std::vector<tsdb::LoggedSeries> series;
        std::vector<tsdb::LoggedSample> samples;
        std::vector<tsdb::LoggedTombstone> tombstones;
        std::vector<tsdb::LoggedExemplar> exemplars;
    };
    QStringList lines;
    std::vector<Kept> kept;
    bool isFull = false;
};

} // namespace

/// What a head hands to its log, when, and what it makes of it when it is read back.
class CommitLogTest : public QObject {
    Q_OBJECT
    using enum model::Matcher::Type;

    static QString all(const tsdb::Head& head) { return text(head.select({}, longAgo, forever)); }

private Q_SLOTS:
    void oneRecordACommit()
    {
        tsdb::Head head;
        Notes notes;
        head.setLog(&notes);
        head.exemplars().setMax(10);
        const auto x = put(head, {{"__name__", "x"}}, 10, 1).ref;
        put(head, {{"__name__", "x"}}, 20, 2);
        auto appender = head.appender();
        appender.append(x, {}, 30, 3);
        appender.append(0, {{"__name__", "y"}}, 30, 4);
        appender.append(x, {}, 5, 3); // out of order: never handed over
        appender.append(x, {}, 30, 9); // taken now, and found to be a second one by the commit: as in the original
        appender.appendExemplar(x, {{{"trace_id", "a"}}, 30, 3, true});
        appender.appendMetadata({x, "counter", "", ""});
        QVERIFY(appender.commit());
        QVERIFY(head.deleteSamples({matcher(Equal, "__name__", "x")}, 0, 15));
        head.truncate(100);
        QCOMPARE(notes.lines,
            (QStringList{"series 1 x, sample 1 10:1", "sample 1 20:2",
                "series 2 y, sample 1 30:3, sample 2 30:4, sample 1 30:9, exemplar 1 30:3, metadata 1 counter", "tombstone 1 10-15",
                "deleted 1", "deleted 2"}));
    }

    void nothingIsSaidWhereNothingIs()
    {
        tsdb::Head head;
        Notes notes;
        head.setLog(&notes);
        QVERIFY(head.appender().commit());
        QVERIFY(head.deleteSamples({}, 0, 100));
        put(head, {}, 1, 1);
        QCOMPARE(notes.lines, QStringList());
    }

    void aSeriesIsLoggedBeforeItsSamplesWhoeverCreatedIt()
    {
        tsdb::Head head;
        Notes notes;
        head.setLog(&notes);
        {
            auto first = head.appender();
            const auto ref = first.append(0, {{"__name__", "x"}}, 10, 1).ref;
            auto second = head.appender();
            second.append(ref, {}, 10, 2);
            QVERIFY(second.commit());
        }
        // Rolled back, a series stays, and must be known to the log.
        head.appender().append(0, {{"__name__", "y"}}, 10, 1);
        QCOMPARE(notes.lines, (QStringList{"series 1 x, sample 1 10:2", "series 2 y"}));
    }

    void whatCannotBeLoggedIsNotThere()
    {
        tsdb::Head head;
        Notes notes;
        head.setLog(&notes);
        put(head, {{"__name__", "x"}}, 10, 1);
        notes.isFull = true;
        auto appender = head.appender();
        appender.append(0, {{"__name__", "x"}}, 20, 1);
        appender.append(0, {{"__name__", "y"}}, 20, 1);
        const auto status = appender.commit();
        QVERIFY(!status);
        QCOMPARE(QString::fromStdString(status.error().message), QString("no space left on device"));
        QVERIFY(!head.deleteSamples({}, 0, 100));
        QCOMPARE(all(head), QString("x[10:1]"));
        // Later there is room again: the series that nobody wrote down goes first.
        notes.isFull = false;
        appender.append(0, {{"__name__", "y"}}, 30, 1);
        QVERIFY(appender.commit());
        QCOMPARE(notes.lines.last(), QString("series 2 y, sample 2 30:1"));
        QCOMPARE(all(head), QString("x[10:1] y[30:1]"));
    }

    void aReplayGivesTheSameHead()
    {
        Notes notes;
        tsdb::Head head;
        head.setLog(&notes);
        head.exemplars().setMax(10);
        for (int i = 0; i < 300; ++i) {
            auto appender = head.appender();
            for (int k = 0; k < 5; ++k)
                appender.append(0, {{"__name__", "s" + std::to_string((i + k) % 7)}}, i * 1000 + k % 2, i);
            const auto ref = appender.append(0, {{"__name__", "s0"}}, i * 1000 + 5, i % 13 == 0 ? model::staleNaN() : i).ref;
            appender.appendExemplar(ref, {{{"n", std::to_string(i)}}, i * 1000, 1.0 * i, false});
            if (i % 3 == 0)
                appender.rollback();
            QVERIFY(appender.commit());
            if (i % 50 == 0)
                QVERIFY(head.deleteSamples({matcher(Regex, "__name__", "s[02]")}, (i - 20) * 1000, (i - 10) * 1000));
        }
        tsdb::Head again;
        again.exemplars().setMax(10);
        notes.replayInto(again);
        QCOMPARE(all(again), all(head));
        QCOMPARE(again.stats().series, head.stats().series);
        QCOMPARE(again.stats().chunks, head.stats().chunks);
        QCOMPARE(again.stats().maxTime, head.stats().maxTime);
        QCOMPARE(again.exemplars().size(), head.exemplars().size());
        QCOMPARE(again.unknownReferences(), std::size_t{0});
        // Goes on as the first would: same references, same rules.
        QCOMPARE(put(again, {{"__name__", "new"}}, 300'000, 1).ref, put(head, {{"__name__", "new"}}, 300'000, 1).ref);
        QCOMPARE(put(again, {{"__name__", "s0"}}, 1, 1).outcome, put(head, {{"__name__", "s0"}}, 1, 1).outcome);
    }

    void rulesOfTheReplay()
    {
        tsdb::Head head;
        const std::vector<tsdb::LoggedSeries> series{
            {5, {{"__name__", "x"}}}, {3, {{"__name__", "y"}}}, {9, {{"__name__", "x"}}}, {0, {{"__name__", "z"}}}, {11, {}}};
        const std::vector<tsdb::LoggedSample> samples{
            {5, 10, 1}, {9, 20, 2}, {9, 15, 3}, {3, 10, 1}, {4, 10, 1}, {3, 10, 2}};
        head.replay({series, samples, {}, {}, {}});
        // References may have gaps, an older one may come later, and the same labels again are a second name. The
        // order of the answers is that of the references.
        QCOMPARE(all(head), QString("y[10:1] x[10:1 20:2]"));
        QCOMPARE(head.unknownReferences(), std::size_t{1});
        QCOMPARE(put(head, {{"__name__", "new"}}, 30, 1).ref, tsdb::SeriesRef{10});
        QVERIFY(head.contains(9) && !head.contains(4)); // a second name is known, too
        // A reference that cannot be ours costs nothing.
        const std::vector<tsdb::LoggedSeries> damaged{{std::uint64_t{1} << 60U, {{"__name__", "far"}}}};
        head.replay({damaged, {}, {}, {}, {}});
        QCOMPARE(head.stats().series, std::size_t{3});
    }
};

HALAB_TEST(CommitLogTest, "commit_log")
#include "commit_log_test.moc"
