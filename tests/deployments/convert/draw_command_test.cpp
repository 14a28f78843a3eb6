// Tests the `halab draw` command end to end.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/registry.h"

using namespace halab::test;

class DrawCommandTest : public QObject {
    Q_OBJECT

    /// Runs `halab draw`. An "@" in `arguments` stands for the temporary folder.
    Ran runDraw(QString arguments) const
    {
        return run(ourProgram(),
            QStringList{"draw"} + arguments.replace('@', m_folder.path() + '/').split(' ', Qt::SkipEmptyParts));
    }

    QByteArray readOutputFile(const QString& name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("XDG_DATA_HOME", m_folder.filePath("data").toUtf8());
        writeTexts(
            {{"broken/prometheus.yml", "scrape_configs: [\n"}, {"large/prometheus.yml", "rule_files: [rules.yml]\n"},
                {"large/rules.yml", "groups: []\n#" + std::string(4U << 20U, ' ')},
                {"own/prometheus.yml",
                    "scrape_configs:\n"
                    "- job_name: '<web>'\n"
                    "  static_configs: [{targets: ['a.example:80', 'b.example:80']}]\n"
                    "  file_sd_configs: [{files: ['more/*.yml']}]\n"},
                {"own/more/web.yml", "- targets: ['c.example:80']\n"}},
            m_folder.path());
    }

    void rejectsInvalidUsage_data()
    {
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("--to=@x.svg") << "name a PATH";
        QTest::newRow("ghost") << "--output must name a file";
        QTest::newRow("ghost --to=@x.gif") << "ends with .svg or .png";
        QTest::newRow("ghost --to=@no/x.svg") << "no/x.svg";
        QTest::newRow("no-such-lab --to=@x.svg") << "there is no lab 'no-such-lab'";
        QTest::newRow("no-such-lab --to=@x.png") << "there is no lab 'no-such-lab'";
        QTest::newRow("@broken --to=@x.svg") << "prometheus.yml";
        QTest::newRow("@large --to=@x.svg") << ": rules.yml is larger than 4 MiB";
    }
    void rejectsInvalidUsage()
    {
        QFETCH(QString, expectedText);
        const auto result = runDraw(QTest::currentDataTag());
        QVERIFY2(result.code == 2 && result.err.contains(expectedText.toUtf8()), result.err.constData());
        QVERIFY(readOutputFile("x.svg").isEmpty() && readOutputFile("x.png").isEmpty());
    }

    void drawsLabAsSvgAndPng()
    {
        for (const char* name : {"a.svg", "b.svg", "a.png"})
            QCOMPARE(runDraw(QStringLiteral("build-a-pair --title=<Pair> --to=@") + name).code, 0);
        QVERIFY(readOutputFile("a.png").startsWith("\x89PNG"));
        QCOMPARE(readOutputFile("a.svg"), readOutputFile("b.svg"));
        for (const char* text : {">machine a</text>", ">alertmanager-2</text>", ">&lt;Pair&gt;</text>"})
            QVERIFY2(readOutputFile("a.svg").contains(text), text);
    }

    void drawsGossipLinksOnlyBetweenPeers()
    {
        QCOMPARE(runDraw("split-brain --to=@peers.svg").code, 0);
        QCOMPARE(runDraw("build-a-pair --to=@alone.svg").code, 0); // its Alertmanagers are not configured as peers yet
        QVERIFY(readOutputFile("peers.svg").count("stroke-dasharray") > 1); // one belongs to the legend
        QCOMPARE(readOutputFile("alone.svg").count("stroke-dasharray"), 0);
    }

    void namesReceiversAsTheFileDoes()
    {
        writeTexts({{"named/alertmanager.yml",
                       "route: {receiver: on-call}\n"
                       "receivers: [{name: on-call, webhook_configs: [{url: 'http://192.0.2.1/'}]},\n"
                       "  {name: desk, email_configs: [{to: a@b.c, from: a@b.c, smarthost: 'b.c:25'}]}]\n"}},
            m_folder.path());
        QCOMPARE(runDraw("@named --to=@named.svg").code, 0);
        QVERIFY(readOutputFile("named.svg").contains(">on-call<"));
        QVERIFY(readOutputFile("named.svg").contains(">desk<"));
        // The Prometheus, its target, and the second Alertmanager.
        QCOMPARE(readOutputFile("named.svg").count(">not in your files<"), 3);
    }

    void countsStaticAndFileTargetsOfJob()
    {
        const auto result = runDraw("@own --to=@own.svg");
        QVERIFY2(result.code == 0, result.err.constData());
        QVERIFY2(readOutputFile("own.svg").contains(">job &lt;web&gt;<") &&
                readOutputFile("own.svg").contains(">3 targets<"),
            readOutputFile("own.svg").constData());
    }
};

HALAB_TEST(DrawCommandTest, "draw_command")
#include "draw_command_test.moc"
