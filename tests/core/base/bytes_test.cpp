#include "base/compression.h"
#include "base/hash.h"
#include "base/identifiers.h"
#include "support/registry.h"

using namespace halab;

/// Hashes, identifiers and gzip, against known answers.
class BytesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hashes()
    {
        QCOMPARE(fnv1a(""), 0xcbf29ce484222325ULL);
        QCOMPARE(fnv1a("a"), 0xaf63dc4c8601ec8cULL);
        QCOMPARE(fnv1a("b", fnv1a("a")), fnv1a("ab"));
        QCOMPARE(xxh64(""), 0xef46db3751d8e999ULL);
        QCOMPARE(xxh64("abc"), 0x44bc2cf5ad770999ULL);
        QCOMPARE(crc32("123456789"), 0xcbf43926U);
        QCOMPARE(crc32c("123456789"), 0xe3069283U);
        QCOMPARE(crc32c("56789", crc32c("1234")), 0xe3069283U);
        std::string text;
        for (std::size_t length = 0; length < 100; ++length, text += static_cast<char>(length * 37))
            QCOMPARE(crc32cByTable(text), crc32c(text));
        QCOMPARE(toHex(md5("")), "d41d8cd98f00b204e9800998ecf8427e");
        QCOMPARE(sha256Hex("abc"), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }

    void hexadecimals()
    {
        QCOMPARE(toHex("\x01\xff"), "01ff");
        QCOMPARE(fromHex("01fF"), "\x01\xff");
        QCOMPARE(fromHex("0"), "");
        QCOMPARE(fromHex("0g"), "");
    }

    void identifiersComeFromTheGivenRandomness()
    {
        std::array<std::uint8_t, 16> random{};
        random.fill(0xff);
        QCOMPARE(makeUuid(random), "ffffffff-ffff-4fff-bfff-ffffffffffff");
        QCOMPARE(makeUuid({}), "00000000-0000-4000-8000-000000000000");
        // The time of the ULID specification's example, and the two ends of the random part.
        const auto time = fromUnixMilliseconds(1469918176385);
        QCOMPARE(makeUlid(time, {}), "01ARYZ6S410000000000000000");
        std::array<std::uint8_t, 10> most{};
        most.fill(0xff);
        QCOMPARE(makeUlid(time, most), "01ARYZ6S41ZZZZZZZZZZZZZZZZ");
    }

    void gzipIsUndone()
    {
        const std::string text(100'000, 'x');
        const auto packed = gzip(text);
        QVERIFY(packed.size() < 1000);
        QCOMPARE(*gunzip(packed, text.size()), text);
        QCOMPARE(*gunzip(gzip(""), 0), "");
        QCOMPARE(*gunzip(gzip("one, ") + gzip("two"), 8), "one, two");
    }

    /// The library unpacks what we pack. The bytes are part of each simulated run, so no machine may have others.
    void snappyPacksTheSameEverywhere()
    {
        std::uint64_t state = 1, all = fnv1aOffset;
        const auto below = [&](std::size_t end) { return static_cast<std::size_t>((state = fnv1a("next", state)) >> 33U) % end; };
        for (int round = 0; round < 200; ++round) {
            const auto length = below(round % 20 == 0 ? 200'000 : 3000), letters = 1 + below(255);
            std::string text = "a";
            while (text.size() < length) {
                for (auto left = below(round % 2 == 0 ? 5 : 400); left > 0; --left)
                    text += static_cast<char>(below(letters));
                const auto distance = 1 + below(text.size());
                for (auto left = below(150); left > 0; --left)
                    text += text[text.size() - distance];
            }
            const auto packed = snappy(text);
            QVERIFY2(unsnappy(packed, text.size()) == text, std::to_string(round).c_str());
            all = fnv1a(packed, all);
        }
        QCOMPARE(all, std::uint64_t{7392869867411307034U});
    }

    void snappyIsUndoneBoundedAndChecked()
    {
        const std::string text = "halab halab halab halab " + std::string(1000, 'x');
        const auto packed = snappy(text);
        QVERIFY(packed.size() < 100);
        QCOMPARE(*unsnappy(packed, text.size()), text);
        QCOMPARE(*unsnappy(snappy(""), 0), "");
        QVERIFY(unsnappy(packed, text.size() - 1).error().kind == ErrorKind::Limit);
        for (std::size_t i = 0; i < packed.size(); ++i)
            QVERIFY(!unsnappy(packed.substr(0, i), text.size()));
        // A block that claims four gigabytes takes no memory.
        QVERIFY(!unsnappy("\xff\xff\xff\xff\x0f", 1 << 20));
    }

    void zstdIsUndoneBoundedAndChecked()
    {
        const std::string text = "halab halab halab halab " + std::string(200'000, 'x');
        std::string packed;
        appendZstd(packed, text);
        QVERIFY(packed.size() < 100);
        QCOMPARE(*unzstd(packed, text.size()), text);
        QCOMPARE(*unzstd(packed + packed, 2 * text.size()), text + text);
        QVERIFY(unzstd(packed, text.size() - 1).error().kind == ErrorKind::Limit);
        for (std::size_t i = 0; i < packed.size(); ++i)
            QVERIFY(unzstd(packed.substr(0, i), text.size()).error().kind == ErrorKind::InvalidInput);
        QCOMPARE(unzstd("no zstd at all", 100).error().message, "zstd: Unknown frame descriptor");
        std::string nothing;
        appendZstd(nothing, "");
        QCOMPARE(*unzstd(nothing, 0), "");
    }

    void gzipIsBoundedAndChecked()
    {
        const auto packed = gzip(std::string(100'000, 'x'));
        QCOMPARE(gunzip(packed, 99'999).error().kind, ErrorKind::Limit);
        QCOMPARE(gunzip(packed.substr(0, packed.size() / 2), 1'000'000).error().message, "unexpected EOF");
        QCOMPARE(gunzip("no gzip at all", 100).error().message, "gzip: invalid header");
        auto damaged = packed;
        damaged[damaged.size() - 6] = static_cast<char>(damaged[damaged.size() - 6] ^ 1);
        QCOMPARE(gunzip(damaged, 1'000'000).error().message, "gzip: invalid checksum");
    }
};

HALAB_TEST(BytesTest, "bytes")
#include "bytes_test.moc"
