#include "base/zip.h"
#include "support/registry.h"
#include "support/zip_parts.h"

#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace halab;

class ZipTest : public QObject {
    Q_OBJECT

    static std::vector<ZipEntry> sampleEntries()
    {
        std::string allBytes;
        for (int c = 0; c < 256; ++c)
            allBytes += static_cast<char>(c);
        return {{.name = "empty", .bytes = ""}, {.name = "Ordner/ä.txt", .bytes = std::string(100'000, 'x')},
            {.name = "bytes", .bytes = allBytes},
            {.name = "run.sh", .bytes = "#!/bin/sh\necho yes\n", .isExecutable = true}};
    }

private Q_SLOTS:
    void roundTripsAllEntries()
    {
        const auto zip = makeZipArchive(sampleEntries());
        const auto parts = test::unzipEntries(zip);
        QCOMPARE(parts.size(), std::size_t{4});
        for (const auto& entry : sampleEntries())
            QVERIFY2(parts.at(entry.name) == entry.bytes, entry.name.c_str());
        QVERIFY2(zip.size() < 2000, "what repeats is compressed");
        QVERIFY(makeZipArchive(sampleEntries()) == zip);
        const auto replaced = makeZipArchive({{.name = "a", .bytes = "old"}, {.name = "a", .bytes = "new"}});
        QVERIFY(test::unzipEntries(replaced) == (std::map<std::string, std::string>{{"a", "new"}}));
    }

    void systemUnzipExtractsArchive()
    {
        const auto unzip = QStandardPaths::findExecutable(QStringLiteral("unzip"));
        if (unzip.isEmpty())
            QSKIP("unzip is not installed");
        const QTemporaryDir folder;
        const auto path = folder.filePath(QStringLiteral("all.zip"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        const auto zip = makeZipArchive(sampleEntries());
        file.write(zip.data(), qint64(zip.size()));
        file.close();
        QProcess program;
        program.setWorkingDirectory(folder.path());
        program.start(unzip, {QStringLiteral("-q"), path});
        QVERIFY(program.waitForFinished());
        QVERIFY2(program.exitCode() == 0, program.readAllStandardOutput().constData());
        const QFileInfo script(folder.filePath(QStringLiteral("run.sh")));
        QVERIFY(script.isExecutable());
        QCOMPARE(
            script.lastModified().toString(QStringLiteral("yyyy-MM-dd hh:mm")), QStringLiteral("1980-01-01 00:00"));
        QVERIFY(!QFileInfo(folder.filePath(QStringLiteral("bytes"))).isExecutable());
        QCOMPARE(QFileInfo(folder.filePath(QStringLiteral("Ordner/ä.txt"))).size(), 100'000);
    }
};

HALAB_TEST(ZipTest, "zip")
#include "zip_test.moc"
