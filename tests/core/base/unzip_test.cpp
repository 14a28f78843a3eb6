// Tests extracting untrusted zip archives and rejecting invalid ones.

#include "base/unzip.h"
#include "base/zip.h"
#include "support/registry.h"

#include <QRandomGenerator>

using namespace halab;

class UnzipTest : public QObject {
    Q_OBJECT

    /// Returns a zip in which each file contains its own name, repeated often enough to be compressed.
    static QByteArray zipWith(const QStringList& names)
    {
        std::vector<ZipEntry> entries;
        for (const auto& name : names)
            entries.push_back({.name = name.toStdString(), .bytes = name.repeated(20).toStdString()});
        return QByteArray::fromStdString(makeZipArchive(entries));
    }

    static QStringList numberedNames(const QString& pattern, int count)
    {
        QStringList names;
        for (int i = 0; i < count; ++i)
            names << pattern.arg(i);
        return names;
    }

    /// Returns a copy of `zip` with one field overwritten by `bytes`. `offset` counts from the first record that starts
    /// with `signature`. The default signature is that of a central directory entry.
    static QByteArray patchRecord(
        QByteArray zip, qsizetype offset, const QByteArray& bytes, const char* signature = "PK\1\2")
    {
        return zip.replace(zip.indexOf(signature) + offset, bytes.size(), bytes);
    }

private Q_SLOTS:
    void extractsFilesAndStripsTopFolder_data()
    {
        QTest::addColumn<QByteArray>("zip");
        QTest::addColumn<QString>("expectedFiles");
        QTest::newRow("empty") << QByteArray("PK\5\6") + QByteArray(18, 0) << ":";
        QTest::newRow("one file") << zipWith({"a.yml"}) << ": a.yml";
        QTest::newRow("one top folder") << zipWith({"top/", "top/a", "top/ä/b"}) << "top: a ä/b";
        QTest::newRow("two folders") << zipWith({"top/a", "top2/b"}) << ": top/a top2/b";
        QTest::newRow("of macOS") << zipWith({"top/a", "__MACOSX/top/._a", ".DS_Store"}) << "top: a";
        QTest::newRow("of Windows") << zipWith({"top\\", "top\\conf\\a"}) << "top: conf/a";
        auto withoutUtf8Flag = patchRecord(zipWith({"cafQ"}), 9, QByteArray(1, 0));
        QTest::newRow("code page 437") << withoutUtf8Flag.replace("cafQ", "caf\x82") << ": café";
        QTest::newRow("decomposed") << zipWith({"cafe\u0301"}) << ": café";
        QTest::newRow("folder icon") << zipWith({"top/a", "top/Icon\r", "__MACOSX/top/._Icon\r", "._top"}) << "top: a";
        QTest::newRow("many folders") << zipWith(numberedNames("top/%1/", 10'001) << "top/a") << "top: a";
        // Written by Python's zipfile with ZIP64_LIMIT = 1.
        QTest::newRow("zip64 and Unicode path field")
            << QByteArray::fromBase64(
                   "UEsDBC0AAAAIAAAAIQDwcRrE//////////8BAB8AX3VwBwAB6KPWKdC2AQAQACgAAAAAAAAABgAAAAAAAACrqCAOAABQ"
                   "SwECLQMtAAAACAAAACEA8HEaxP//////////AQAfAAAAAAAAAAAAgAEAAAAAXwEAEAAoAAAAAAAAAAYAAAAAAAAAdXAH"
                   "AAHoo9Yp0LZQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAATgAAAAAAAABEAAAAAAAAAFBLBgcA"
                   "AAAAkgAAAAAAAAABAAAAUEsFBgAAAAABAAEATgAAAEQAAAAAAA==")
            << ": ж";
        const auto linkTo = [](const char* target) {
            const auto zip = makeZipArchive({{.name = "a/link", .bytes = target}, {.name = "b/c", .bytes = "x"}});
            return patchRecord(QByteArray::fromStdString(zip), 40, "\xff\xa1");
        };
        QTest::newRow("link to a file") << linkTo("../b/c") << ": a/link b/c";
        QTest::newRow("link to a folder") << linkTo("../b") << ": a/link/c b/c";
        for (const char* target : {".", "..", "link", "/b/c", "../../b/c"})
            QTest::addRow("link to %s", target) << linkTo(target) << ": b/c @a/link";
        QTest::newRow("with dots") << zipWith({"./", "./a", "./b//c"}) << ": a b/c";
        QTest::newRow("with a comment") << patchRecord(zipWith({"a"}), 20, "\3", "PK\5\6") + "abc"
                                        << ": a";
        QTest::newRow("with a link") << patchRecord(zipWith({"a", "b"}), 40, "\xff\xa1") << ": b @a";
    }
    void extractsFilesAndStripsTopFolder()
    {
        QFETCH(const QByteArray, zip);
        const auto extracted = unzip(zip.toStdString());
        QVERIFY2(extracted, extracted ? "" : extracted.error().message.c_str());
        auto text = extracted->rootFolder + ":";
        for (const auto& [path, bytes] : extracted->files)
            text += " " + path;
        for (const auto& path : extracted->symlinks)
            text += " @" + path;
        QTEST(QString::fromStdString(text), "expectedFiles");
    }

    void rejectsInvalidArchive_data()
    {
        QTest::addColumn<QByteArray>("zip");
        QTest::addColumn<QString>("expectedError");
        const auto good = zipWith({"compose.yaml"});
        QTest::newRow("nothing") << QByteArray() << "no zip";
        QTest::newRow("cut") << good.chopped(5) << "incomplete";
        QTest::newRow("wrong checksum") << patchRecord(good, 16, "x") << "damaged";
        QTest::newRow("larger than it says") << patchRecord(good, 24, "\1") << "damaged";
        QTest::newRow("encrypted") << patchRecord(good, 8, "\1") << "encrypted";
        QTest::newRow("bzip2") << patchRecord(good, 10, "\x0c") << "deflate";
        QTest::newRow("zip64 without its field") << patchRecord(good, 24, "\xff\xff\xff\xff") << "damaged";
        QTest::newRow("a later part") << patchRecord(good, 4, QByteArray::fromHex("01000100"), "PK\5\6")
                                      << "several parts";
        QTest::newRow("too many") << zipWith(numberedNames("a%1", 10'001)) << "more than 10000 files";
        QTest::newRow("huge directory") << QByteArray("PK\1\2").repeated(50'001) << "more than 10000 files";
        QTest::newRow("wrong count") << patchRecord(good, 8, "\1\x7f\1\x7f", "PK\5\6") << "damaged";
        QTest::newRow("twice") << zipWith({"a", "./a"}) << "has a twice";
        QTest::newRow("deep") << zipWith({QString("a/").repeated(33) + "b"}) << "1024 bytes and 32 levels";
        for (const char* name : {"../a", "a/../../b", "/a", "..\\a", "C:/a", "a\nb"})
            QTest::newRow(QByteArray(name).toPercentEncoding().constData()) << zipWith({name}) << "leads out";
        const auto zeros =
            makeZipArchive({{.name = "a", .bytes = std::string(ZipContents::ratioExemptBytes + 1, '\0')}});
        QTest::newRow("packed too well") << QByteArray::fromStdString(zeros) << "larger than 4 MiB";
    }
    void rejectsInvalidArchive()
    {
        QFETCH(const QByteArray, zip);
        QFETCH(const QString, expectedError);
        const auto extracted = unzip(zip.toStdString());
        QVERIFY(!extracted);
        QVERIFY2(QString::fromStdString(extracted.error().message).contains(expectedError),
            extracted.error().message.c_str());
    }

    void corruptionNeverYieldsWrongContent()
    {
        const std::string plain = "x", packed(300, 'y');
        const auto zip = makeZipArchive({{.name = "a", .bytes = plain}, {.name = "b", .bytes = packed}});
        QVERIFY(unzip(zip)->files == (std::map<std::string, std::string>{{"a", plain}, {"b", packed}}));
        QRandomGenerator generator(1);
        for (int round = 0; round < 5000; ++round) {
            auto damaged = zip;
            damaged[generator.bounded(quint32(zip.size()))] = char(generator.bounded(256));
            const auto extracted = unzip(damaged).value_or(ZipContents());
            for (const auto& [path, bytes] : extracted.files)
                QVERIFY2(bytes == plain || bytes == packed, qPrintable(QString::number(round)));
        }
    }
};

HALAB_TEST(UnzipTest, "unzip")
#include "unzip_test.moc"
