// Tests the two stores that keep the large files of a long run out of memory: the content of a simulated file, and the
// buffer of a recording. HALAB_SEED sets the seed.

#include "host/simulated/file_content.h"
#include "host/spill_buffer.h"
#include "support/heap_usage.h"
#include "support/registry.h"

#include <QRandomGenerator>
#include <QScopeGuard>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <string>
#include <sys/resource.h>

using halab::SpillBuffer;
using halab::simulated::FileContent;
using halab::test::allocatedBytes;

class VeryLargeFilesTest : public QObject {
    Q_OBJECT

    /// Returns about 2 kB that differ from the other records only in their beginning, like the samples of a scrape.
    static std::string makeRecord(int number) { return std::to_string(number) + std::string(2000, 'x'); }

private Q_SLOTS:
    static void simulatedFileBehavesLikeString()
    {
        const auto seed = std::max(1, qEnvironmentVariableIntValue("HALAB_SEED"));
        QRandomGenerator random(seed);
        // Half of the sizes are next to a block boundary.
        const auto randomSize = [&](int blocks) -> std::size_t {
            return random.bounded(2) == 0 ? random.bounded(blocks * int(FileContent::blockBytes))
                                          : FileContent::blockBytes * random.bounded(1, blocks) + random.bounded(3) - 1;
        };
        FileContent file;
        std::string expected;
        for (int step = 0; step < 200; ++step) {
            if (random.bounded(3) == 0) {
                expected.resize(randomSize(6));
                file.resize(expected.size());
            } else {
                const auto bytes = std::string(randomSize(3), char('a' + step % 26)) + std::to_string(step);
                expected += bytes;
                file.append(bytes);
            }
            const auto offset = randomSize(6), length = randomSize(4);
            QVERIFY2(file.size() == expected.size() && file.read(0, expected.size() + 1) == expected &&
                    file.read(offset, length) == expected.substr(std::min(offset, expected.size()), length),
                qPrintable(QStringLiteral("seed %1, step %2").arg(seed).arg(step)));
        }
    }

    static void simulatedLogTakesFractionOfItsSize()
    {
        const auto before = allocatedBytes();
        FileContent file;
        for (int number = 0; number < 10'000; ++number)
            file.append(makeRecord(number));
        QVERIFY(allocatedBytes() - before < std::int64_t(file.size() / 10));
    }

    static void spillBufferKeepsBytesWhileDiskIsFull()
    {
        rlimit original{};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &original), 0);
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);
        const auto restore = qScopeGuard([&] { (void)std::signal(SIGXFSZ, handler); });
        SpillBuffer buffer;
        std::string expected;
        for (const rlim_t bytesMax : {rlim_t{SpillBuffer::memoryBytes * 3 / 2}, original.rlim_cur}) {
            const rlimit limit{.rlim_cur = bytesMax, .rlim_max = original.rlim_max};
            QCOMPARE(::setrlimit(RLIMIT_FSIZE, &limit), 0);
            for (int number = 0; number < 2000; ++number) {
                buffer.append(makeRecord(number));
                expected += makeRecord(number);
            }
            QCOMPARE(::setrlimit(RLIMIT_FSIZE, &original), 0);
            QVERIFY(buffer.contents() == expected);
        }
    }
};

HALAB_TEST(VeryLargeFilesTest, "very_large_files")
#include "very_large_files_test.moc"
