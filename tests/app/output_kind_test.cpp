// Tests that each kind of file that only the window saves replaces an earlier one, and no file of another kind.

#include "base/workbook.h"
#include "base/zip.h"
#include "classroom/results.h"
#include "common/output/output_file.h"
#include "gui/learn/course/course_progress.h"
#include "host/disk.h"
#include "lab/silence_file.h"
#include "share/link_text.h"
#include "support/registry.h"

#include <QBuffer>
#include <QFileInfo>
#include <QImage>
#include <QTemporaryDir>
#include <QTest>

using namespace halab;
using namespace halab::app;

class OutputKindTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void replacesOnlyItsOwnKind()
    {
        const std::vector<std::pair<OutputKind, std::string>> samples{
            {OutputKind::Link, "https://example.org/#" + share::encodeLink({}) + '\n'},
            {OutputKind::Progress, toJson(CourseProgress())}, {OutputKind::Silences, lab::exportSilences("[]").value()},
            {OutputKind::Silences, lab::exportSilences(R"([{"id":"a","matchers":[]}])").value()},
            {OutputKind::Workbook, makeXlsxWorkbook({{"Seats", {"name"}, {}}})}};
        for (const auto& [oldKind, oldBytes] : samples)
            for (const auto& [newKind, newBytes] : samples) {
                const QTemporaryDir folder;
                const auto path = folder.filePath("file").toStdString();
                QVERIFY(writeOutputFile(path, oldKind, oldBytes));
                QCOMPARE(writeOutputFile(path, newKind, newBytes).has_value(), newKind == oldKind);
                const auto several = writeOutputFiles({{{path, {newBytes}}, {path + "2", {newBytes}}}}, newKind);
                QCOMPARE(several.has_value(), newKind == oldKind);
                QCOMPARE(QFileInfo::exists(folder.filePath("file2")), newKind == oldKind);
            }
    }

    static void replacesCsvOnlyIfItIsAsLastWritten()
    {
        const QTemporaryDir folder;
        const auto path = folder.filePath("results.csv").toStdString();
        const std::string table = classroom::formatResultsCsv(classroom::Roster({}, [] { return "ticket"; }));
        QVERIFY(writeOutputFile(path, OutputKind::ResultsCsv, table));
        QVERIFY(!writeOutputFile(path, OutputKind::ResultsCsv, table));
        QVERIFY(writeOutputFile(path, OutputKind::ResultsCsv, table + "1,Ann\r\n", table));
        QVERIFY(!writeOutputFile(path, OutputKind::ResultsCsv, table, table));
    }

    static void refusesTheSameFormatFromOtherPrograms()
    {
        QImage image(1, 1, QImage::Format_RGB32);
        image.fill(Qt::black);
        QBuffer png;
        QVERIFY(image.save(&png, "PNG"));
        const std::string editedProperties =
            "<dc:creator>HA Lab</dc:creator><cp:lastModifiedBy>Ann</cp:lastModifiedBy>";
        const std::vector<std::pair<OutputKind, std::string>> samples{{OutputKind::Png, png.data().toStdString()},
            {OutputKind::Workbook, makeZipArchive({{"xl/workbook.xml", "<workbook/>"}})},
            {OutputKind::Workbook, makeZipArchive({{"xl/workbook.xml", ""}, {"docProps/core.xml", editedProperties}})},
            {OutputKind::Patch, "--- a/x\n+++ b/x\n"}, {OutputKind::ResultsCsv, "seat,name,exercise,grade\n"},
            {OutputKind::Html, "<!DOCTYPE html>default-src 'none'; img-src data:; style-src 'unsafe-inline'"}};
        for (const auto& [kind, bytes] : samples)
            QVERIFY2(!isEarlierOutput(kind, bytes), bytes.c_str());
    }
};

HALAB_TEST(OutputKindTest, "output_kind")
#include "output_kind_test.moc"
