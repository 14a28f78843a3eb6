// Segments: how records lie in pages, and what a reader makes of a segment that is cut or damaged anywhere.

#include "support/registry.h"
#include "tsdb/wal/segment_reader.h"
#include "tsdb/wal/segment_writer.h"
#include "tsdb/wal_bench.h"

#include "base/hash.h"

using namespace halab;
using namespace halab::test;

class WalSegmentsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<World> m_world;
    Disk* m_disk = nullptr;

    struct Read {
        std::vector<std::string> records;
        std::string fault;
        std::uint64_t end = 0;
    };
    Read read(const std::string& path = "wal/00000000") const
    {
        Read out;
        wal::SegmentReader reader(*m_disk, path);
        for (std::string_view record; reader.next(record);)
            out.records.emplace_back(record);
        out.fault = reader.fault() ? reader.fault()->message : "";
        out.end = reader.recordEnd();
        return out;
    }
    void write(const std::vector<std::string>& records, bool compress = false)
    {
        wal::SegmentWriter writer(*m_disk, "wal", {.compress = compress});
        QVERIFY(writer.open(0));
        for (const auto& record : records)
            QVERIFY(writer.add(record));
        QVERIFY(writer.flush());
        QVERIFY(writer.sync());
    }

private Q_SLOTS:
    void init()
    {
        m_world = makeSimulatedWorld();
        m_disk = &m_world->addHost({.name = "a"}).disk();
    }

    void aRecordIsAFragmentWithAHeader()
    {
        write({"123456789"});
        // Kind 1 (the whole record), nine bytes, their CRC-32C.
        QCOMPARE(toHex(*m_disk->read("wal/00000000")),
            toHex(bytesOf({1, 0, 9, 0xe3, 0x06, 0x92, 0x83}) + "123456789"));
        QCOMPARE(read().records, (std::vector<std::string>{"123456789"}));
    }

    void compressedWhereThatIsShorter()
    {
        const std::string dull(1000, 'x');
        write({dull, "abc"}, true);
        const auto bytes = *m_disk->read("wal/00000000");
        QCOMPARE(static_cast<int>(bytes[0]), 1 | 8);
        QVERIFY(bytes.size() < 100);
        // Three letters grow under snappy, so they stand as they are.
        QCOMPARE(toHex(bytes.substr(bytes.size() - 10, 1)), std::string("01"));
        QCOMPARE(read().records, (std::vector<std::string>{dull, "abc"}));
    }

    void longRecordsCrossPages()
    {
        std::string record(80'000, '\0');
        for (std::size_t i = 0; i < record.size(); ++i)
            record[i] = static_cast<char>(i * 7 + i / 251);
        write({record, "next"});
        const auto bytes = *m_disk->read("wal/00000000");
        // First, middle and last fragment, each at the start of its page.
        QCOMPARE(static_cast<int>(bytes[0]), 2);
        QCOMPARE(static_cast<int>(bytes[wal::pageBytes]), 3);
        QCOMPARE(static_cast<int>(bytes[2 * wal::pageBytes]), 4);
        QCOMPARE(read().records, (std::vector<std::string>{record, "next"}));
    }

    /// Where fewer bytes are left in a page than a header takes, they are zeros, and the next record has a new page.
    void endsOfPages()
    {
        for (std::size_t left = 0; left < 20; ++left) {
            init();
            const std::string first(wal::pageBytes - wal::fragmentHeaderBytes - left, 'a');
            write({first, "bcd", std::string(40'000, 'e')});
            QCOMPARE(read().records, (std::vector<std::string>{first, "bcd", std::string(40'000, 'e')}));
            QCOMPARE(read().fault, std::string());
        }
    }

    void fullSegmentsAreFollowedByOthers()
    {
        wal::SegmentWriter writer(*m_disk, "wal", {.compress = false, .segmentBytes = 2 * wal::pageBytes});
        QVERIFY(writer.open(3));
        const std::string record(20'000, 'r');
        for (int i = 0; i < 7; ++i)
            QVERIFY(writer.add(record) && writer.flush());
        QVERIFY(writer.close());
        // Three fit into 64 KiB.
        QCOMPARE(*wal::listSegments(*m_disk, "wal"), (std::vector<wal::SegmentIndex>{3, 4, 5}));
        QCOMPARE(read("wal/00000003").records.size(), 3U);
        QCOMPARE(read("wal/00000005").records.size(), 1U);
        // A closed segment ends with its page.
        QCOMPARE(*m_disk->size("wal/00000005"), wal::pageBytes);
        // A record that is longer than a segment gets one to itself.
        QVERIFY(writer.open(6) && writer.add("x") && writer.add(std::string(100'000, 'y')) && writer.add("z"));
        QVERIFY(writer.close());
        QCOMPARE(read("wal/00000006").records.size(), 1U);
        QCOMPARE(read("wal/00000007").records.size(), 1U);
        QCOMPARE(read("wal/00000008").records, (std::vector<std::string>{"z"}));
    }

    void gapsAreRefused()
    {
        QVERIFY(m_disk->replace("wal/00000001", ""));
        QVERIFY(m_disk->replace("wal/00000002.repair", "not a segment"));
        QVERIFY(wal::listSegments(*m_disk, "wal"));
        QVERIFY(m_disk->replace("wal/00000003", ""));
        QCOMPARE(wal::listSegments(*m_disk, "wal").error().message, std::string("segments are not sequential"));
    }

    /// Cut at any byte, exactly the records that are whole before it come back.
    void cutAnywhere()
    {
        const std::vector<std::string> records{"one", "", std::string(300, '2'), "three", std::string(40, '4')};
        std::vector<std::uint64_t> ends;
        {
            wal::SegmentWriter writer(*m_disk, "wal", {.compress = false});
            QVERIFY(writer.open(0));
            for (const auto& record : records) {
                QVERIFY(writer.add(record));
                ends.push_back(writer.bytes());
            }
            QVERIFY(writer.flush());
        }
        const auto whole = *m_disk->read("wal/00000000");
        for (std::size_t length = 0; length <= whole.size(); ++length) {
            QVERIFY(m_disk->replace("wal/00000000", whole.substr(0, length)));
            const auto back = read();
            const auto expected = static_cast<std::size_t>(
                std::count_if(ends.begin(), ends.end(), [&](auto end) { return end <= length; }));
            // What was cut off reads as zeros: where it was zeros nothing is lost, and a first byte alone is an empty
            // record (whose checksum is zero), which says nothing.
            QVERIFY2(back.records.size() >= expected && back.records.size() <= expected + 1,
                qPrintable(QString("cut at %1: %2 records").arg(length).arg(back.records.size())));
            for (std::size_t i = 0; i < back.records.size(); ++i)
                QVERIFY(back.records[i] == records[i] || (i == expected && back.records[i].empty()));
            if (back.records.size() == records.size() || back.end == length)
                QCOMPARE(back.fault, std::string());
        }
    }

    /// A flipped bit anywhere ends the reading there or changes nothing: no wrong record ever comes out.
    void flippedBits()
    {
        std::vector<std::string> records;
        for (int i = 0; i < 6; ++i)
            records.push_back(std::string(static_cast<std::size_t>(20 + 5 * i), static_cast<char>('a' + i)));
        for (const bool compress : {false, true}) {
            init();
            write(records, compress);
            const auto whole = *m_disk->read("wal/00000000");
            for (std::size_t bit = 0; bit < whole.size() * 8; ++bit) {
                auto damaged = whole;
                damaged[bit / 8] = static_cast<char>(damaged[bit / 8] ^ (1 << bit % 8));
                QVERIFY(m_disk->replace("wal/00000000", damaged));
                const auto back = read();
                QVERIFY(back.records.size() <= records.size());
                bool same = true;
                for (std::size_t i = 0; i < back.records.size(); ++i)
                    same = same && back.records[i] == records[i];
                // The bit that says "compressed" is not under the checksum: the decoder of records finds it.
                const bool isFlag = bit % 8 == 3 && (damaged[bit / 8] & 7) == 1;
                QVERIFY2(same || isFlag, qPrintable(QString("bit %1").arg(bit)));
                QVERIFY2(back.records.size() == records.size() || !back.fault.empty() || isFlag,
                    qPrintable(QString("bit %1").arg(bit)));
            }
        }
    }

    void faults_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("fault");
        const auto row = [](const char* name, const std::string& bytes, const char* fault) {
            QTest::newRow(name) << QByteArray(bytes.data(), static_cast<int>(bytes.size())) << fault;
        };
        const auto fragment = [](int kind, const std::string& part) {
            const auto sum = crc32c(part);
            return bytesOf({kind, 0, static_cast<int>(part.size()), static_cast<int>(sum >> 24),
                       static_cast<int>(sum >> 16 & 255), static_cast<int>(sum >> 8 & 255), static_cast<int>(sum & 255)})
                + part;
        };
        row("nothing", "", "");
        row("zeros only", std::string(100, '\0'), "");
        row("zeros, then something", std::string(100, '\0') + "x", "unexpected non-zero byte in padded page");
        row("too long for its page", bytesOf({1, 0xff, 0xff, 0, 0, 0, 0}), "invalid record size 65535");
        row("checksum", bytesOf({1, 0, 1, 0, 0, 0, 7}) + "a", "unexpected checksum c1d04330, expected 7");
        row("kind", fragment(5, "a"), "unexpected record type 5");
        row("middle without a first", fragment(3, "a"), "unexpected middle record, dropping buffer");
        row("last without a first", fragment(4, "a"), "unexpected last record, dropping buffer");
        row("first within a record", fragment(2, "a") + fragment(2, "b"), "unexpected first record, dropping buffer");
        row("whole within a record", fragment(2, "a") + fragment(1, "b"), "unexpected full record");
        row("first alone", fragment(2, "a"), "last record is torn");
        row("snappy", fragment(1 | 8, "\xff"), "snappy: corrupt input");
        row("snappy that claims too much", fragment(1 | 8, bytesOf({0xff, 0xff, 0xff, 0xff, 0x0f})),
            "snappy: corrupt input");
    }
    void faults()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, fault);
        QVERIFY(m_disk->replace("wal/00000000", bytes.toStdString()));
        QCOMPARE(QString::fromStdString(read().fault), fault);
    }
};

HALAB_TEST(WalSegmentsTest, "wal_segments")
#include "wal_segments_test.moc"
