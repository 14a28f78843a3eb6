// Tests the XML parts of a generated .xlsx workbook, and that LibreOffice can read it if installed.

#include "base/workbook.h"
#include "support/registry.h"
#include "support/zip_parts.h"

#include <QFile>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QXmlStreamReader>

using namespace halab;
using namespace std::chrono_literals;

class WorkbookTest : public QObject {
    Q_OBJECT

    static constexpr std::chrono::sys_days sampleDay = std::chrono::year{2026} / 12 / 21;

    static std::vector<Worksheet> sampleSheets()
    {
        return {{.name = "Results: [1/2]",
                    .columnTitles = {"Name", "Day", "Points"},
                    .rows = {{std::string("=1+1"), sampleDay, 95.0}, {std::string("Zoë <b> & _x0041_"), {}, 2.5}}},
            {.name = "Results: [1/2]", .columnTitles = {"Name"}, .rows = {}}};
    }

private Q_SLOTS:
    void everyPartIsXml()
    {
        const auto parts = test::unzipEntries(makeXlsxWorkbook(sampleSheets()));
        QCOMPARE(parts.size(), std::size_t{8});
        for (const auto& [name, text] : parts) {
            QXmlStreamReader reader(QByteArray::fromStdString(text));
            while (!reader.atEnd())
                reader.readNext();
            QVERIFY2(!reader.hasError(), (name + ": " + reader.errorString().toStdString()).c_str());
        }
    }

    void encodesCells_data()
    {
        QTest::addColumn<QString>("cell");
        const auto text = [](const char* reference, const char* style, const char* content) {
            return QStringLiteral("<c r='%1' s='%2' t='inlineStr'><is><t xml:space='preserve'>%3</t></is></c>")
                .arg(QString::fromLatin1(reference), QString::fromLatin1(style), QString::fromUtf8(content));
        };
        QTest::newRow("a title") << text("A1", "1", "Name");
        QTest::newRow("no formula") << text("A2", "3", "=1+1");
        QTest::newRow("no markup, and no code of Excel's") << text("A3", "3", "Zoë &lt;b&gt; &amp; _x005F_x0041_");
        QTest::newRow("a day") << QStringLiteral("<c r='B2' s='2'><v>46377</v></c>");
        QTest::newRow("a number") << QStringLiteral("<c r='C2' s='0'><v>95</v></c>");
        QTest::newRow("a broken number") << QStringLiteral("<c r='C3' s='0'><v>2.5</v></c>");
    }

    void encodesCells()
    {
        QFETCH(QString, cell);
        const auto sheet =
            QString::fromStdString(test::unzipEntries(makeXlsxWorkbook(sampleSheets())).at("xl/worksheets/sheet1.xml"));
        QVERIFY2(sheet.contains(cell), qPrintable(sheet));
    }

    void sheetNamesAreValidAndUnique()
    {
        const auto book =
            QString::fromStdString(test::unzipEntries(makeXlsxWorkbook(sampleSheets())).at("xl/workbook.xml"));
        QVERIFY2(book.contains(u"name='Results   1 2 '") && book.contains(u"name='Results   1 2 2'"), qPrintable(book));
    }

    void libreOfficeReadsWorkbook()
    {
        const auto office = QStandardPaths::findExecutable(QStringLiteral("soffice"));
        if (office.isEmpty())
            QSKIP("LibreOffice is not installed");
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("class.xlsx")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        const auto book = makeXlsxWorkbook(sampleSheets());
        file.write(book.data(), qint64(book.size()));
        file.close();
        QProcess program;
        program.setWorkingDirectory(folder.path());
        program.start(office,
            {QStringLiteral("-env:UserInstallation=file://%1/home").arg(folder.path()), QStringLiteral("--headless"),
                QStringLiteral("--convert-to"), QStringLiteral("csv:Text - txt - csv (StarCalc):59,34,76,1"),
                QStringLiteral("class.xlsx")});
        QVERIFY(program.waitForFinished(120'000));
        QFile table(folder.filePath(QStringLiteral("class.csv")));
        QVERIFY2(table.open(QIODevice::ReadOnly), program.readAllStandardError().constData());
        const auto text = QString::fromUtf8(table.readAll());
        QVERIFY2(text.contains(u"\"=1+1\";") && text.contains(u"2026") && text.contains(u";95"), qPrintable(text));
        QVERIFY2(text.contains(u"Zoë <b> & _x0041_"), qPrintable(text));
    }
};

HALAB_TEST(WorkbookTest, "workbook")
#include "workbook_test.moc"
