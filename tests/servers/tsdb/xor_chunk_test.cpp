#include "tsdb/chunk/xor_iterator.h"
#include "tsdb/chunk/xor_writer.h"

#include "support/registry.h"

#include <QRandomGenerator>

#include <bit>
#include <cmath>
#include <random>
#include <vector>

using namespace halab;

namespace {

using Samples = std::vector<model::Sample>;

/// The encoding once more, as its definition reads: text of noughts and ones, a bit at a time.
class SlowEncoder {
public:
    void add(std::int64_t t, double v)
    {
        const auto value = std::bit_cast<std::uint64_t>(v);
        const auto delta = static_cast<std::uint64_t>(t) - static_cast<std::uint64_t>(m_t);
        if (m_count == 0) {
            uvarint(t < 0 ? ~(static_cast<std::uint64_t>(t) << 1U) : static_cast<std::uint64_t>(t) << 1U);
            bits(value, 64);
        } else {
            if (m_count == 1)
                uvarint(delta);
            else
                deltaOfDelta(static_cast<std::int64_t>(delta - m_delta));
            valueBits(value ^ m_value);
            m_delta = delta;
        }
        m_t = t;
        m_value = value;
        ++m_count;
    }
    std::string bytes() const
    {
        std::string all;
        for (int i = 15; i >= 0; --i)
            all += (m_count >> i) & 1 ? '1' : '0';
        all += m_bits;
        std::string out;
        for (std::size_t i = 0; i < all.size(); i += 8)
            out += static_cast<char>(std::stoi((all.substr(i, 8) + "0000000").substr(0, 8), nullptr, 2));
        if (all.size() % 8 == 0 && m_endsWithByte) // the original has begun the next one
            out += '\0';
        return out;
    }

private:
    void bits(std::uint64_t value, int count)
    {
        for (int i = count - 1; i >= 0; --i)
            m_bits += (value >> i) & 1U ? '1' : '0';
        m_endsWithByte = count % 8 == 0;
    }
    void uvarint(std::uint64_t value)
    {
        for (; value >= 0x80; value >>= 7U)
            bits((value & 0x7f) | 0x80, 8);
        bits(value, 8);
    }
    void deltaOfDelta(std::int64_t value)
    {
        if (value == 0) {
            m_bits += "0";
        } else if (-8191 <= value && value <= 8192) {
            m_bits += "10";
            bits(static_cast<std::uint64_t>(value), 14);
        } else if (-65535 <= value && value <= 65536) {
            m_bits += "110";
            bits(static_cast<std::uint64_t>(value), 17);
        } else if (-524287 <= value && value <= 524288) {
            m_bits += "1110";
            bits(static_cast<std::uint64_t>(value), 20);
        } else {
            m_bits += "1111";
            bits(static_cast<std::uint64_t>(value), 64);
        }
    }
    void valueBits(std::uint64_t difference)
    {
        if (difference == 0) {
            m_bits += "0";
            m_endsWithByte = false;
            return;
        }
        const int leading = std::min(std::countl_zero(difference), 31);
        const int trailing = std::countr_zero(difference);
        if (m_leading >= 0 && leading >= m_leading && trailing >= m_trailing) {
            m_bits += "10";
        } else {
            m_leading = leading;
            m_trailing = trailing;
            m_bits += "11";
            bits(static_cast<std::uint64_t>(leading), 5);
            bits(static_cast<std::uint64_t>(64 - leading - trailing), 6); // 64 becomes 0
        }
        bits(difference >> m_trailing, 64 - m_leading - m_trailing);
    }

    std::string m_bits;
    bool m_endsWithByte = false;
    int m_count = 0;
    std::int64_t m_t = 0;
    std::uint64_t m_delta = 0, m_value = 0;
    int m_leading = -1, m_trailing = 0;
};

tsdb::ChunkPtr encode(const Samples& samples)
{
    tsdb::XorWriter writer;
    writer.start();
    for (const auto& [t, v] : samples)
        writer.append(t, v);
    return writer.chunk();
}

Samples decode(tsdb::XorIterator iterator)
{
    Samples samples;
    for (model::Sample sample; iterator.next(sample);)
        samples.push_back(sample);
    return samples;
}

QByteArray hex(std::string_view bytes) { return QByteArray(bytes.data(), static_cast<qsizetype>(bytes.size())).toHex(' '); }

void compare(const Samples& out, const Samples& in)
{
    QCOMPARE(out.size(), in.size());
    for (std::size_t i = 0; i < in.size(); ++i) {
        QCOMPARE(out[i].t, in[i].t);
        QCOMPARE(std::bit_cast<std::uint64_t>(out[i].v), std::bit_cast<std::uint64_t>(in[i].v));
    }
}

} // namespace

/// What goes into a chunk comes out of it, bit for bit, and the encoding is Prometheus' own.
class XorChunkTest : public QObject {
    Q_OBJECT

    static void check(const Samples& samples)
    {
        SlowEncoder slow;
        for (const auto& [t, v] : samples)
            slow.add(t, v);
        const auto chunk = encode(samples);
        QCOMPARE(hex(chunk->bytes()), hex(slow.bytes()));
        QCOMPARE(chunk->count(), samples.size());
        QCOMPARE(chunk->minTime(), samples.front().t);
        QCOMPARE(chunk->maxTime(), samples.back().t);
        compare(decode(tsdb::XorIterator(*chunk)), samples);
        const std::string copy(chunk->bytes());
        compare(decode(tsdb::XorIterator(copy)), samples); // without the padding behind a chunk of ours
    }

private Q_SLOTS:
    void knownBytes_data()
    {
        QTest::addColumn<QVector<qint64>>("times");
        QTest::addColumn<QVector<double>>("values");
        QTest::addColumn<QByteArray>("bytes");
        // Count; time as zig-zag varint; 64 bits of the value; after a whole byte the next one is begun.
        QTest::newRow("one sample") << QVector<qint64>{1} << QVector<double>{1} << QByteArray("00 01 02 3f f0 00 00 00 00 00 00 00");
        QTest::newRow("before 1970") << QVector<qint64>{-1} << QVector<double>{0} << QByteArray("00 01 01 00 00 00 00 00 00 00 00 00");
        // Then the delta as varint, and one 0 bit for the same value.
        QTest::newRow("the same value") << QVector<qint64>{1, 2} << QVector<double>{1, 1}
                                        << QByteArray("00 02 02 3f f0 00 00 00 00 00 00 01 00");
        // 1.0 → 2.0: the XOR is 7ff0…: 11, one leading zero in 5 bits, 11 significant bits in 6, and those.
        QTest::newRow("a new window") << QVector<qint64>{1, 2} << QVector<double>{1, 2}
                                      << QByteArray("00 02 02 3f f0 00 00 00 00 00 00 01 c2 5f ff");
        // From the third on the delta of deltas: 0 is one bit; here both that and the same value.
        QTest::newRow("regular") << QVector<qint64>{0, 15000, 30000} << QVector<double>{0, 0, 0}
                                 << QByteArray("00 03 00 00 00 00 00 00 00 00 00 98 75 00");
        // 10 and 14 bits of −1 (all ones).
        QTest::newRow("14 bits") << QVector<qint64>{0, 2, 3} << QVector<double>{0, 0, 0}
                                 << QByteArray("00 03 00 00 00 00 00 00 00 00 00 02 5f ff 80");
    }
    void knownBytes()
    {
        QFETCH(QVector<qint64>, times);
        QFETCH(QVector<double>, values);
        Samples samples;
        for (int i = 0; i < times.size(); ++i)
            samples.push_back({times[i], values[i]});
        QTEST(hex(encode(samples)->bytes()), "bytes");
        check(samples);
    }

    void keepsEveryBit_data()
    {
        QTest::addColumn<QVector<qint64>>("times");
        QTest::addColumn<QVector<double>>("values");
        constexpr auto first = std::numeric_limits<qint64>::min();
        constexpr auto last = std::numeric_limits<qint64>::max();
        QTest::newRow("jitter") << QVector<qint64>{0, 15001, 29999, 45000} << QVector<double>{0.1, 0.2, 0.3, -0.3};
        QTest::newRow("before 1970") << QVector<qint64>{-5000, -1, 0, 7} << QVector<double>{1e300, -1e-300, 0, -0.0};
        QTest::newRow("every size of delta") << QVector<qint64>{0, 1, 2, 8194, 8195, 70000, 600000, 600001, 9000000000000}
                                             << QVector<double>{1, 2, 3, 4, 5, 6, 7, 8, 9};
        QTest::newRow("the whole of time") << QVector<qint64>{first, -1, 0, last} << QVector<double>{1, 2, 3, 4};
        QTest::newRow("not numbers") << QVector<qint64>{1, 2, 3, 4, 5}
                                     << QVector<double>{model::normalNaN(), model::staleNaN(), INFINITY, -INFINITY, 0};
        // The range of a bucket is not symmetric: 14 bits hold −8191 … 8192.
        for (const qint64 edge : {8191, 8192, 8193, 65535, 65536, 65537, 524287, 524288, 524289}) {
            QTest::addRow("delta grows by %lld", edge) << QVector<qint64>{0, 1000, 2000 + edge, 3001 + edge} << QVector<double>{1, 1, 1, 1};
            QTest::addRow("delta shrinks by %lld", edge) << QVector<qint64>{0, 1000000, 2000000 - edge} << QVector<double>{1, 1, 1};
        }
    }
    void keepsEveryBit()
    {
        QFETCH(QVector<qint64>, times);
        QFETCH(QVector<double>, values);
        Samples samples;
        for (int i = 0; i < times.size(); ++i)
            samples.push_back({times[i], values[i]});
        check(samples);
    }

    void randomSamples()
    {
        const auto seed = QRandomGenerator::global()->generate();
        std::mt19937_64 random(seed);
        const auto upTo = [&random](std::uint64_t n) { return random() % n; };
        for (int round = 0; round < 300; ++round) {
            Samples samples;
            auto t = static_cast<std::int64_t>(upTo(2'000'000'000'000)) - 100'000'000;
            std::uint64_t value = random();
            const auto count = 1 + upTo(250);
            for (std::size_t i = 0; i < count; ++i) {
                samples.push_back({t, std::bit_cast<double>(value)});
                t += static_cast<std::int64_t>(upTo(3) ? 15'000 : 1 + upTo(std::uint64_t{1} << upTo(40)));
                switch (upTo(4)) {
                case 0: value = random(); break;
                case 1: value = std::bit_cast<std::uint64_t>(static_cast<double>(upTo(1000))); break;
                case 2: value ^= std::uint64_t{1} << upTo(64); break;
                default: break;
                }
            }
            check(samples);
            if (QTest::currentTestFailed())
                QFAIL(qPrintable(QString("seed %1, round %2").arg(seed).arg(round)));
        }
    }

    void regularSamplesAreSmall()
    {
        // A counter scraped every 15 seconds on the dot that does not move: 2 bits a sample.
        Samples samples;
        for (int i = 0; i < 120; ++i)
            samples.push_back({1'600'000'000'000 + i * 15'000, 42});
        const auto chunk = encode(samples);
        QVERIFY2(chunk->bytes().size() < 60, qPrintable(QString::number(chunk->bytes().size())));
    }

    void aSharedChunkStaysAsItIs()
    {
        tsdb::XorWriter writer;
        writer.start();
        writer.append(1, 1);
        const auto alone = writer.chunk().get();
        writer.append(2, 2);
        QCOMPARE(writer.chunk().get(), alone); // nobody else has it: written on in place
        const tsdb::ChunkPtr reader = writer.chunk();
        const std::string before(reader->bytes());
        writer.append(3, 3);
        QVERIFY(writer.chunk().get() != reader.get());
        QCOMPARE(hex(reader->bytes()), hex(before));
        QCOMPARE(reader->count(), std::size_t{2});
        QCOMPARE(writer.chunk()->count(), std::size_t{3});
        compare(decode(tsdb::XorIterator(*writer.chunk())), {{1, 1}, {2, 2}, {3, 3}});
    }

    void aFinishedChunkHasNoReserve()
    {
        tsdb::XorWriter writer;
        writer.start();
        for (int i = 0; i < 120; ++i)
            writer.append(i * 15'000, i * 1.1);
        const auto reserved = writer.chunk()->memory();
        const auto finished = writer.take();
        QVERIFY(finished->memory() < reserved);
        QCOMPARE(finished->memory(), sizeof(tsdb::Chunk) + finished->bytes().size() + tsdb::Chunk::padding);
        QCOMPARE(decode(tsdb::XorIterator(*finished)).size(), std::size_t{120});
        QVERIFY(!writer.chunk());
    }

    void damagedBytesEndTheWalk()
    {
        Samples samples;
        for (int i = 0; i < 20; ++i)
            samples.push_back({i * 1000, i * 1.1});
        const auto chunk = encode(samples);
        const std::string whole(chunk->bytes());
        for (std::size_t cut = 0; cut < whole.size(); ++cut) {
            const std::string part = whole.substr(0, cut);
            QVERIFY(decode(tsdb::XorIterator(part)).size() < 20);
        }
        // A window of 31 leading zeros and 63 significant bits is wider than a value.
        const std::string wide("\x00\x02\x02\x3f\xf0\x00\x00\x00\x00\x00\x00\x01\xff\xff\xff\xff\xff\xff\xff\xff\xff\xff", 22);
        QCOMPARE(decode(tsdb::XorIterator(wide)).size(), std::size_t{1});
        std::mt19937 random(7);
        for (int i = 0; i < 20'000; ++i) {
            std::string damaged = whole;
            damaged[random() % damaged.size()] = static_cast<char>(random());
            QVERIFY(decode(tsdb::XorIterator(damaged)).size() <= 65'535);
        }
    }
};

HALAB_TEST(XorChunkTest, "xor_chunk")
#include "xor_chunk_test.moc"
