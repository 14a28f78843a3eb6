// The records of a write-ahead log, byte by byte, and what becomes of records that are cut or damaged.

#include "support/registry.h"
#include "tsdb/wal/records.h"
#include "tsdb/wal_bench.h"

#include "base/hash.h"
#include "model/sample.h"

#include <limits>

using namespace halab;
using namespace halab::test;

class WalRecordsTest : public QObject {
    Q_OBJECT

    static Collected decoded(const std::string& record)
    {
        wal::RecordDecoder decoder;
        Collected out;
        if (decoder.decode(record))
            out.take(decoder.records());
        return out;
    }

private Q_SLOTS:
    void bytes()
    {
        std::string out;
        // A type, then for each series its reference in eight bytes, the number of labels, and each name and value
        // with its length before it.
        wal::encodeSeries(std::vector<LoggedSeries>{{258, {{"__name__", "up"}, {"job", "x"}}}}, out);
        QCOMPARE(toHex(out), toHex(bytesOf({1, 0, 0, 0, 0, 0, 0, 1, 2, 2, 8}) + "__name__" + bytesOf({2}) + "up"
            + bytesOf({3}) + "job" + bytesOf({1}) + "x"));
        // The first sample's reference and time in full; then every sample, the first too, as differences to them in
        // zigzag (0 −1 1 −2 … are 0 1 2 3 …) and the value's bits.
        wal::encodeSamples(std::vector<LoggedSample>{{5, 1'000, 1.0}, {7, 999, 0.0}}, out);
        QCOMPARE(toHex(out), toHex(bytesOf({2, 0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0, 0, 0, 0, 3, 0xe8})
            + bytesOf({0, 0, 0x3f, 0xf0, 0, 0, 0, 0, 0, 0}) + bytesOf({4, 1, 0, 0, 0, 0, 0, 0, 0, 0})));
        wal::encodeTombstones(std::vector<LoggedTombstone>{{1, -1, 64}}, out);
        QCOMPARE(toHex(out), toHex(bytesOf({3, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0x80, 1})));
        // Exemplars are samples with labels behind each.
        wal::encodeExemplars(std::vector<LoggedExemplar>{{5, 1'000, 1.0, {{"id", "x"}}}}, out);
        QCOMPARE(toHex(out), toHex(bytesOf({4, 0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0, 0, 0, 0, 3, 0xe8})
            + bytesOf({0, 0, 0x3f, 0xf0, 0, 0, 0, 0, 0, 0, 1, 2}) + "id" + bytesOf({1}) + "x"));
        // Metadata: reference, number of the type (counter is 1), two named fields.
        wal::encodeMetadata(std::vector<LoggedMetadata>{{300, "counter", "", "H"}}, out);
        QCOMPARE(toHex(out),
            toHex(bytesOf({6, 0xac, 2, 1, 2, 4}) + "UNIT" + bytesOf({0, 4}) + "HELP" + bytesOf({1}) + "H"));
    }

    void extremesComeBack()
    {
        constexpr auto low = std::numeric_limits<std::int64_t>::min();
        constexpr auto high = std::numeric_limits<std::int64_t>::max();
        Collected all;
        all.samples = {{~0ULL, low, model::staleNaN()}, {1, high, -0.0}, {0, 0, model::normalNaN()},
            {1ULL << 63, -1, std::numeric_limits<double>::infinity()}};
        all.tombstones = {{1, low, high}};
        std::string out;
        wal::encodeSamples(all.samples, out);
        QVERIFY(decoded(out).samples == all.samples);
        wal::encodeTombstones(all.tombstones, out);
        QVERIFY(decoded(out).tombstones == all.tombstones);
    }

    void everyTypeComesBack()
    {
        const auto all = oneOfEach();
        Collected back;
        std::string out;
        const auto also = [&] {
            wal::RecordDecoder decoder;
            QVERIFY(decoder.decode(out));
            back.take(decoder.records());
        };
        wal::encodeSeries(all.series, out);
        also();
        wal::encodeSamples(all.samples, out);
        also();
        wal::encodeTombstones(all.tombstones, out);
        also();
        wal::encodeExemplars(all.exemplars, out);
        also();
        wal::encodeMetadata(all.metadata, out);
        also();
        QVERIFY(back == all);
    }

    void cutRecordsAreErrorsOrShorter()
    {
        const auto all = oneOfEach();
        std::vector<std::string> records(5);
        wal::encodeSeries(all.series, records[0]);
        wal::encodeSamples(all.samples, records[1]);
        wal::encodeTombstones(all.tombstones, records[2]);
        wal::encodeExemplars(all.exemplars, records[3]);
        wal::encodeMetadata(all.metadata, records[4]);
        wal::RecordDecoder decoder;
        for (const auto& record : records)
            for (std::size_t length = 0; length < record.size(); ++length)
                if (decoder.decode(record.substr(0, length))) {
                    // Cut between two entries it is a record of its own.
                    QVERIFY(decoder.records().series.size() < 2 && decoder.records().samples.size() < 2);
                }
        QCOMPARE(decoder.decode(bytesOf({1, 0})).error().message, std::string("decode series: invalid size"));
    }

    void labelsOfAnotherHandAreSorted()
    {
        const auto back = decoded(bytesOf({1, 0, 0, 0, 0, 0, 0, 0, 9, 3, 1}) + "b" + bytesOf({1}) + "2" + bytesOf({1})
            + "a" + bytesOf({1}) + "1" + bytesOf({1}) + "c" + bytesOf({0}));
        QCOMPARE(back.series.size(), 1U);
        QCOMPARE(back.series[0].labels.toString(), std::string(R"({a="1", b="2"})"));
    }

    void otherTypesAreSkipped()
    {
        wal::RecordDecoder decoder;
        for (const int type : {0, 5, 7, 8, 99})
            QVERIFY(decoder.decode(bytesOf({type, 1, 2, 3})) && decoder.records().empty());
        QCOMPARE(decoder.skipped(), 5U);
        QVERIFY(decoder.decode(""));
    }
};

HALAB_TEST(WalRecordsTest, "wal_records")
#include "wal_records_test.moc"
