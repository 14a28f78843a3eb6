// Tests `halab pack`, and how the window displays a course pack. Uses a fake web page; tests/web covers the real one.

#include "app/lab_window.h"
#include "common/labs/course_pack.h"
#include "common/progress/saved_runs.h"
#include "gui/learn/course/lab_list.h"
#include "gui/learn/course/learning_record.h"
#include "gui/shell/opening/packed_course.h"
#include "oracle/processes.h"
#include "support/registry.h"
#include "support/small_lab.h"
#include "support/zip_parts.h"

#include <QRandomGenerator>
#include <QXmlStreamReader>

using namespace halab;
using namespace halab::app;

class PackTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;

    QString path(const QString& name) const { return m_folder->filePath(name); }
    QByteArray readBytes(const QString& name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    QStringList fileNamesIn(const QString& folder) const { return QDir(path(folder)).entryList(QDir::Files); }

    void writeFakeWebPage(const QByteArray& hash) const
    {
        QDir().mkpath(path("page"));
        test::writeFile(path("page/index.html"),
            "<head></head><script>fetchPacked('halab." + hash + ".wasm.gz'); var packing = 1;</script>");
        for (const auto& name : QByteArrayList{"halab." + hash + ".wasm.gz", "icon.png", "service-worker.js", "stray"})
            test::writeFile(path("page/" + name), name);
    }
    test::Ran runPack(const QStringList& arguments, const QString& page = "page") const
    {
        return test::run("env",
            QStringList{
                "-C", m_folder->path(), qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", "pack", "--folder=" + page} +
                arguments);
    }
    std::string embeddedPackJson(const QString& folder) const
    {
        return QString(readBytes(folder + "/index.html"))
            .section("const pack = ", 1)
            .section(";</script>", 0, 0)
            .toStdString();
    }

    static QList<LabInfo> makeLabsWithLongIds(int count)
    {
        QList<LabInfo> labs(count);
        for (int i = 0; i < count; ++i)
            labs[i].id = QStringLiteral("packed.%1-%2").arg(QString(60, u'x')).arg(i);
        return labs;
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }
    void init()
    {
        QSettings().clear();
        m_folder = std::make_unique<QTemporaryDir>();
        writeFakeWebPage("0a1b");
        QVERIFY(test::writeSmallLab(path("Own One")));
    }

    void windowShowsOnlyPackedLabs()
    {
        test::writeFile(path("Own One/notes.md"), "# For the teacher\n");
        test::writeFile(path("Own One/grades.csv"), "Ada,100\n");
        const QString title = "</script><b>Q&A</b>";
        const auto result = runPack({"--output=out", "--title=" + title, "ghost", "./Own One/", "page-twice"});
        QVERIFY2(result.code == 0, (result.out + result.err).constData());
        QCOMPARE(fileNamesIn("out"),
            (QStringList{"halab-pack.txt", "halab.0a1b.wasm.gz", "icon.png", "index.html", "service-worker.js"}));
        QCOMPARE(readBytes("out/index.html").count("</script>"), 2);
        const auto packed = parseCoursePack(embeddedPackJson("out"));
        QVERIFY(packed && packed->labs[1].bundle);
        QCOMPARE(packed->labs[1].bundle->files().size(), std::size_t{1});

        test::LabWindow lab;
        showPackedCourse(lab.window(), embeddedPackJson("out"));
        const auto& chapters = lab.window().labOpener().list().course().chapters;
        QCOMPARE(chapters.size(), 1);
        QCOMPARE(chapters.first().title, title);
        const auto& labs = chapters.first().labs;
        QCOMPARE(labs.size(), 3);
        QCOMPARE(labs[0].id + " " + labs[2].id, "ghost page-twice");
        QCOMPARE(labs[2].numberLabel(), "3"); // a challenge is numbered like the other labs
        lab.picture("pack-start");
        lab.open(QFileInfo(labs[1].folder).fileName()); // opens without a consent dialog
        QCOMPARE(test::Student(lab.window()).step(), "stop");
    }

    void scormManifestListsEveryFile()
    {
        const QString title = "<Q> & \"A\" 王";
        QCOMPARE(runPack({"--scorm", "--output=new/out.zip", "--title=" + title, "ghost"}).code, 0);
        auto parts = test::unzipEntries(readBytes("new/out.zip").toStdString());
        QXmlStreamReader xml(QByteArray::fromStdString(parts["imsmanifest.xml"]));
        parts.erase("imsmanifest.xml");
        QCOMPARE(parts.size(), std::size_t{5});
        QStringList texts;
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement)
                continue;
            if (xml.name() == u"file")
                QCOMPARE(parts.erase(xml.attributes().value("href").toString().toStdString()), std::size_t{1});
            else if (xml.name() == u"resource")
                texts << xml.attributes().value("http://www.adlnet.org/xsd/adlcp_rootv1p2", "scormtype").toString();
            else if (xml.name() == u"title" || xml.name() == u"schemaversion")
                texts << xml.readElementText();
        }
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QVERIFY(parts.empty());
        QCOMPARE(texts, (QStringList{"1.2", title, title, "sco"}));
    }

    void replacesOnlyFilesOfEarlierPack()
    {
        for (const auto& output : {QStringList{"--output=out"}, QStringList{"--scorm", "--output=out.zip"}}) {
            QCOMPARE(runPack(output + QStringList{"ghost"}).code, 0);
            const auto again = runPack(output + QStringList{"ghost"});
            QVERIFY2(again.code == 1 && again.err.contains("add --replace"), again.err.constData());
            QCOMPARE(runPack(output + QStringList{"--replace", "watchdog"}).code, 0);
        }
        test::writeFile(path("out/logo.png"), "mine");
        test::writeFile(path("out/index.html"), "mine");
        writeFakeWebPage("ffff");
        QCOMPARE(runPack({"--output=out", "--replace", "ghost"}).code, 0);
        QCOMPARE(fileNamesIn("out/.halab-backup/1"), QStringList{"index.html"});
        QCOMPARE(
            fileNamesIn("out").filter(QRegularExpression("gz|logo")), (QStringList{"halab.ffff.wasm.gz", "logo.png"}));
        QVERIFY(runPack({"--output=twice", "ghost"}, "out").err.contains("is packed already"));
    }

    void reportsInvalidArguments_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("page");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const QString& arguments, int code, const char* message, const char* page = "page") {
            QTest::newRow(message) << arguments << page << code << message;
        };
        addRow("--output=out", 2, "name the labs");
        addRow("ghost", 2, "--output=FOLDER is needed");
        addRow("--output=out.zip ghost", 2, "add --scorm");
        addRow("--scorm --output=out ghost", 2, "must end with .zip");
        addRow("--output=out --title=a\nb ghost", 2, "one line");
        addRow("--output=out ghost --title=" + QString(201, u'a'), 2, "at most 200 letters");
        addRow("--output=out" + QString(" ghost").repeated(101), 2, "at most 100 labs");
        addRow("--output=out gost", 1, "there is no lab 'gost'");
        addRow("--output=out ghost ghost", 1, "two labs are called ghost");
        addRow("--output=out ghost ./broken", 1, "broken/lab.yaml:");
        addRow("--output=page --replace ghost", 1, "a new or empty folder");
        addRow("--scorm --output=mine.zip --replace ghost", 1, "another name");
        addRow("--output=mine.zip/out ghost", 1, "not a directory");
        addRow("--output=out ghost", 1, "has no index.html", "broken");
        addRow("--output=out ghost", 1, "the web app of this release", "other");
    }
    void reportsInvalidArguments()
    {
        QFETCH(const QString, arguments);
        QFETCH(const QString, page);
        QFETCH(const int, code);
        QFETCH(const QString, expectedText);
        QVERIFY(test::writeSmallLab(path("broken"), "colour: red\n") && QDir().mkpath(path("other")));
        test::writeFile(path("other/index.html"), "<head></head>");
        test::writeFile(path("mine.zip"), "mine");
        const auto result = runPack(arguments.split(u' '), page);
        QVERIFY2(QString(result.out + result.err).contains(expectedText), (result.out + result.err).constData());
        QCOMPARE(result.code, code);
        QVERIFY(QDir(m_folder->path()).entryList({"out*"}).isEmpty());
        QCOMPARE(readBytes("mine.zip"), "mine");
    }

    void leavesOutSecretsUnlessTheyAreMadeUp()
    {
        for (const bool isMadeUp : {false, true}) {
            const QByteArray comment = isMadeUp ? "# halab: allow secret\n" : "";
            QVERIFY(
                test::writeSmallLab(path("leaky"), comment + "objectives: ['Open https://me:hunter22@a.example/']\n"));
            const auto result = runPack({"--output=out", "--replace", "leaky"});
            QCOMPARE(result.code, 0);
            QCOMPARE(result.out.contains("Left out a secret of leaky: lab.yaml, line "), !isMadeUp);
            QVERIFY(!(result.out + result.err).contains("hunter22"));
            const auto pack = parseCoursePack(embeddedPackJson("out"));
            QVERIFY(pack);
            QCOMPARE(pack->labs.front().bundle->files().at("lab.yaml").contains("hunter22"), isMadeUp);
        }
    }

    void rejectsCorruptPack()
    {
        for (const char* json : {"{", "{}", R"({"labs":[{}]})", R"({"labs":[{"name":"../x"}]})",
                 R"({"labs":[{"name":"x","files":"AAAA"}]})"})
            QVERIFY2(!parseCoursePack(json), json);
    }

    void computesScormStatusAndScore_data()
    {
        QTest::addColumn<QList<int>>("points"); // negative: not finished
        QTest::addColumn<QString>("expected");
        QTest::newRow("nothing") << QList<int>() << "incomplete 0";
        QTest::newRow("begun") << QList{-45} << "incomplete 22";
        QTest::newRow("one of two") << QList{100} << "incomplete 50";
        QTest::newRow("points, and not at the end") << QList{100, -90} << "incomplete 95";
        QTest::newRow("one has too few") << QList{100, 69} << "incomplete 84";
        QTest::newRow("just enough") << QList{70, 70} << "passed 70";
    }
    void computesScormStatusAndScore()
    {
        QFETCH(const QList<int>, points);
        const auto labs = makeLabsWithLongIds(2);
        for (int i = 0; i < points.size(); ++i)
            LabProgress{.score = qAbs(points[i]), .finished = points[i] >= 0, .step = {}}.save(labs[i].id);
        const auto record = makeLearningRecord(labs, {});
        QTEST(record.status + " " + QString::number(record.score), "expected");
    }

    /// Saved scores must fit SCORM's size limit and load back unchanged. Tests the worst case: the maximum number of
    /// labs, all unfinished, with incompressible answers.
    void scoresRoundTripWithinScormSizeLimit()
    {
        QRandomGenerator random(1);
        const auto labs = makeLabsWithLongIds(int(CoursePack::labsMax));
        QList<int> points;
        for (const auto& lab : labs) {
            lab::SavedRun run{.timing = "workshop", .steps = {{.id = "first", .points = {}, .answers = {}}}};
            for (int i = 0; i < 20; ++i)
                run.steps[0].answers[std::to_string(i)] = std::to_string(random.generate64());
            SavedRuns::overwrite(lab.id, run);
            points << random.bounded(101);
            LabProgress{.score = points.last(), .finished = false, .step = "Second"}.save(lab.id);
        }
        const auto last = labs[77].id;
        const auto run = toJson(*SavedRuns::load(last));
        const auto record = makeLearningRecord(labs, last);
        QVERIFY(QRegularExpression("^[\\w.-]{1,4096}$").match(record.data).hasMatch());
        QSettings().clear();
        QVERIFY(importLearningRecord(record, labs));
        for (int i = 0; i < labs.size(); ++i)
            QCOMPARE(LabProgress::load(labs[i].id).score, points[i]);
        QCOMPARE(LabProgress::recentUnfinishedLabId(), last);
        QCOMPARE(toJson(SavedRuns::load(last).value_or(lab::SavedRun())), run);
        QVERIFY(!SavedRuns::load(labs.last().id));
        for (const auto& damaged : QStringList{record.data.chopped(9), "2." + record.data.mid(2), "page=3"})
            QVERIFY(!importLearningRecord({.status = {}, .location = {}, .data = damaged}, labs));
    }
};

HALAB_TEST(PackTest, "pack")

#include "pack_test.moc"
