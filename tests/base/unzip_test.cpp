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
        return QByteArray::fromStdString(zipOf(entries));
    }

    /// Returns `zip` with `bytes` written at `offset` in the first record with `signature`. The default is a central
    /// directory entry.
    static QByteArray changed(QByteArray zip, qsizetype at, const QByteArray& bytes, const char* record = "PK\1\2")
    {
        return zip.replace(zip.indexOf(record) + at, bytes.size(), bytes);
    }

private Q_SLOTS:
    void itGivesTheFolder_data()
    {
        QTest::addColumn<QByteArray>("zip");
        QTest::addColumn<QString>("found");
        QTest::newRow("empty") << zipWith({}) << ":";
        QTest::newRow("one file") << zipWith({"a.yml"}) << ": a.yml";
        QTest::newRow("one top folder") << zipWith({"top/", "top/a", "top/ä/b"}) << "top: a ä/b";
        QTest::newRow("two folders") << zipWith({"top/a", "top2/b"}) << ": top/a top2/b";
        QTest::newRow("of macOS") << zipWith({"top/a", "__MACOSX/top/._a", ".DS_Store"}) << "top: a";
        QTest::newRow("of Windows") << zipWith({"top\\", "top\\conf\\a"}) << "top: conf/a";
        QTest::newRow("with dots") << zipWith({"./", "./a", "./b//c"}) << ": a b/c";
        QTest::newRow("with a comment") << changed(zipWith({"a"}), 20, "\3", "PK\5\6") + "abc"
                                        << ": a";
        QTest::newRow("with a link") << changed(zipWith({"a", "b"}), 40, "\xff\xa1") << ": b @a";
    }
    void itGivesTheFolder()
    {
        QFETCH(const QByteArray, zip);
        const auto read = unzip(zip.toStdString());
        QVERIFY2(read, read ? "" : read.error().message.c_str());
        auto text = read->top + ":";
        for (const auto& [path, bytes] : read->files)
            text += " " + path;
        for (const auto& path : read->links)
            text += " @" + path;
        QTEST(QString::fromStdString(text), "found");
    }

    void itIsRefused_data()
    {
        QTest::addColumn<QByteArray>("zip");
        QTest::addColumn<QString>("why");
        const auto good = zipWith({"compose.yaml"});
        QTest::newRow("nothing") << QByteArray() << "no zip";
        QTest::newRow("cut") << good.chopped(5) << "incomplete";
        QTest::newRow("wrong checksum") << changed(good, 16, "x") << "damaged";
        QTest::newRow("larger than it says") << changed(good, 24, "\1") << "damaged";
        QTest::newRow("encrypted") << changed(good, 8, "\1") << "encrypted";
        QTest::newRow("bzip2") << changed(good, 10, "\x0c") << "deflate";
        QTest::newRow("zip64") << changed(good, 24, "\xff\xff\xff\xff") << "zip64";
        QTest::newRow("a later part") << changed(good, 4, "\1", "PK\5\6") << "several parts";
        QTest::newRow("too many") << changed(good, 11, "\x7f", "PK\5\6") << "more than 10000 files";
        QTest::newRow("twice") << zipWith({"a", "./a"}) << "has a twice";
        QTest::newRow("deep") << zipWith({QString("a/").repeated(33) + "b"}) << "too long";
        for (const char* name : {"../a", "a/../../b", "/a", "..\\a", "C:/a", "a\nb"})
            QTest::newRow(QByteArray(name).toPercentEncoding().constData()) << zipWith({name}) << "leads out";
        const auto zeros = zipOf({{.name = "a", .bytes = std::string(Unzipped::smallBytes + 1, '\0')}});
        QTest::newRow("packed too well") << QByteArray::fromStdString(zeros) << "larger than 4 MiB";
    }
    void itIsRefused()
    {
        QFETCH(const QByteArray, zip);
        QFETCH(const QString, why);
        const auto read = unzip(zip.toStdString());
        QVERIFY(!read);
        QVERIFY2(QString::fromStdString(read.error().message).contains(why), read.error().message.c_str());
    }

    void noDamageGivesOtherContent()
    {
        const std::string plain = "x", packed(300, 'y');
        const auto zip = zipOf({{.name = "a", .bytes = plain}, {.name = "b", .bytes = packed}});
        QVERIFY(unzip(zip)->files == (std::map<std::string, std::string>{{"a", plain}, {"b", packed}}));
        QRandomGenerator chance(1);
        for (int round = 0; round < 5000; ++round) {
            auto damaged = zip;
            damaged[chance.bounded(quint32(zip.size()))] = char(chance.bounded(256));
            const auto read = unzip(damaged).value_or(Unzipped());
            for (const auto& [path, bytes] : read.files)
                QVERIFY2(bytes == plain || bytes == packed, qPrintable(QString::number(round)));
        }
    }
};

HALAB_TEST(UnzipTest, "unzip")
#include "unzip_test.moc"
