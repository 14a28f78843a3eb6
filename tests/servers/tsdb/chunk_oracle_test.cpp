#include "tsdb/chunk/xor_iterator.h"
#include "tsdb/chunk/xor_writer.h"

#include "base/hash.h"
#include "support/registry.h"
#include "tsdb/heads.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QRandomGenerator>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <bit>
#include <cmath>
#include <random>

using namespace halab;
using namespace halab::test;

/// Random samples go into blocks by the real promtool. Its chunks are read to the bit, and written the same, byte by byte.
class ChunkOracleTest : public QObject {
    Q_OBJECT

    using Samples = std::vector<model::Sample>;

    static QByteArray openMetrics(const Samples& samples)
    {
        QByteArray text = "# TYPE m gauge\n";
        for (const auto& [t, v] : samples) {
            const auto value = v == 0 && std::signbit(v) ? QByteArray("-0")
                : std::isnan(v)                  ? QByteArray("NaN")
                : std::isinf(v)                  ? QByteArray(v > 0 ? "+Inf" : "-Inf")
                                                 : QByteArray::number(v, 'g', 17);
            text += "m " + value + ' ' + QByteArray::number(t / 1000) + '.' + QByteArray::number(t % 1000).rightJustified(3, '0') + '\n';
        }
        return text + "# EOF\n";
    }

    /// The chunks of one file of a block: magic number, version, padding; then of each chunk its length, the kind of
    /// encoding, the data and a checksum over both.
    static void readChunks(const QByteArray& file, QList<QByteArray>& out)
    {
        QCOMPARE(file.left(5).toHex(), QByteArray("85bd40dd01"));
        for (qsizetype at = 8; at < file.size();) {
            qsizetype length = 0;
            for (int shift = 0;; shift += 7) {
                const auto byte = static_cast<unsigned char>(file[at++]);
                length |= static_cast<qsizetype>(byte & 0x7f) << shift;
                if (byte < 0x80)
                    break;
            }
            QCOMPARE(file[at], char{1}); // XOR
            const auto data = file.mid(at, length + 1);
            const auto checksum = QByteArray::fromHex(QByteArray::number(crc32c({data.data(), static_cast<std::size_t>(data.size())}), 16).rightJustified(8, '0'));
            QCOMPARE(file.mid(at + 1 + length, 4).toHex(), checksum.toHex());
            out << data.mid(1);
            at += length + 5;
        }
    }

    static void realChunks(const Samples& samples, QList<QByteArray>& out)
    {
        QTemporaryDir folder;
        QFile input(folder.filePath("input"));
        QVERIFY(input.open(QIODevice::WriteOnly));
        input.write(openMetrics(samples));
        input.close();
        QProcess promtool;
        promtool.start("promtool", {"tsdb", "create-blocks-from", "openmetrics", input.fileName(), folder.filePath("blocks")});
        QVERIFY(promtool.waitForFinished(60'000));
        QVERIFY2(promtool.exitCode() == 0, promtool.readAllStandardError().constData());
        // A block's name begins with the time when it was written.
        const QDir blocks(folder.filePath("blocks"));
        for (const auto& block : blocks.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
            QFile file(blocks.filePath(block + "/chunks/000001"));
            QVERIFY(file.open(QIODevice::ReadOnly));
            readChunks(file.readAll(), out);
        }
    }

    static void compare(const Samples& samples)
    {
        QList<QByteArray> real;
        realChunks(samples, real);
        // Its writer cuts chunks elsewhere than a server's head (it pretends a range twice as long): what is compared
        // is what each chunk says, and how.
        std::size_t at = 0;
        for (const auto& chunk : real) {
            tsdb::XorIterator walk(std::string_view(chunk.data(), static_cast<std::size_t>(chunk.size())));
            tsdb::XorWriter writer;
            writer.start();
            for (model::Sample sample; walk.next(sample); ++at) {
                QVERIFY(at < samples.size());
                QCOMPARE(sample.t, samples[at].t);
                QCOMPARE(std::bit_cast<std::uint64_t>(sample.v), std::bit_cast<std::uint64_t>(samples[at].v));
                writer.append(sample.t, sample.v);
            }
            const auto ours = writer.chunk()->bytes();
            QCOMPARE(QByteArray(ours.data(), static_cast<qsizetype>(ours.size())).toHex(), chunk.toHex());
        }
        QCOMPARE(at, samples.size());
    }

private Q_SLOTS:
    void sameBytes_data()
    {
        QTest::addColumn<qint64>("interval");
        QTest::addColumn<qint64>("jitter"); // up to so many eighths of a second later
        QTest::addColumn<int>("count");
        QTest::newRow("15 s") << qint64{15'000} << qint64{1} << 1000;
        QTest::newRow("15 s, jitter") << qint64{15'000} << qint64{40} << 1000;
        QTest::newRow("a minute, much jitter") << minute << qint64{400} << 500;
        QTest::newRow("often, then seldom") << qint64{1000} << qint64{20'000} << 400;
        QTest::newRow("a second") << qint64{1000} << qint64{1} << 3000;
        QTest::newRow("20 minutes") << 20 * minute << qint64{100} << 30;
    }
    void sameBytes()
    {
        if (QStandardPaths::findExecutable("promtool").isEmpty())
            QSKIP("promtool is not installed");
        QFETCH(qint64, interval);
        QFETCH(qint64, jitter);
        QFETCH(int, count);
        const auto seed = QRandomGenerator::global()->generate();
        std::mt19937_64 random(seed);
        Samples samples;
        std::int64_t t = 1'600'000'000'000;
        double counter = 0;
        for (int i = 0; i < count; ++i) {
            t += interval + static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(jitter)) * 125;
            double v = counter += static_cast<double>(random() % 100);
            switch (random() % 8) {
            case 0: v = samples.empty() ? 0 : samples.back().v; break;
            case 1: v = static_cast<double>(random() % 1000) / 7; break;
            case 2: v = model::normalNaN(); break;
            case 3: v = random() % 2 == 0 ? HUGE_VAL : -HUGE_VAL; break;
            case 4: v = -0.0; break;
            case 5: v = std::bit_cast<double>(random() & 0x7fefffffffffffffULL); break;
            default: break;
            }
            samples.push_back({t, v});
        }
        compare(samples);
        if (QTest::currentTestFailed())
            QFAIL(qPrintable(QString("seed %1").arg(seed)));
    }
};

HALAB_TEST(ChunkOracleTest, "chunk_oracle")
#include "chunk_oracle_test.moc"
