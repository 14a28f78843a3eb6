// Tests that the web app designs a cluster from an empty canvas, with the forms beside the picture, and that its start
// page also leads to exporting, presenting and making a pair.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <QProcess>
#include <QTemporaryDir>

using namespace halab::test;

class WebDesignTest : public QObject {
    Q_OBJECT

    /// Types into the focused field, and presses Enter.
    static void enterText(WebAppTab& page, const QString& text)
    {
        page.type(text);
        page.press("Enter", '\r');
    }

    static void clickMenuItem(WebAppTab& page, const QString& name)
    {
        QVERIFY2(page.waitForWidget(name), qPrintable(name));
        const auto item = page.find(name);
        page.clickAt(item["x"].toDouble(), item["y"].toDouble());
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    void startPageOffersFourUses()
    {
        const PageServer server(webBuildPath("page"));
        WebAppTab page(server.address());
        QVERIFY2(page.waitForStart(), page.log().constData());
        page.clickInOrder({"Start"});
        QVERIFY(page.waitForWidget("STEP 1"));
        page.clickInOrder({"All exercises", "Build cluster"});
        QVERIFY(page.waitForWidget("Start empty"));

        page.clickInOrder({"All exercises", "Present…"});
        clickMenuItem(page, "Talk: One hour");
        QVERIFY(page.waitForWidget("HA Lab: projector"));
        page.press(" ", ' ');
        page.press(" ", ' ');
        page.saveScreenshot("web_talk");
        page.press("n", 'N');
        QVERIFY(page.waitForWidget("Why two of each?"));
        page.clickInOrder({"Back to the projector"});
        QVERIFY(eventually([&] { return page.find("Back to the projector").isEmpty(); }));
        page.press("Escape", 27);
        QVERIFY(eventually([&] { return page.find("HA Lab: projector").isEmpty(); }));

        page.clickInOrder({"All exercises", "Export…"});
        clickMenuItem(page, "A ready-made pair");
        QVERIFY(page.waitForWidget("Overview of the export"));
        QVERIFY(page.waitForWidget("Enter its address")); // The export has run, without a thread of its own.
    }

    void formsAddMachineAndReceiver()
    {
        const PageServer server(webBuildPath("page"));
        WebAppTab page(server.address() + "?page=clusters");
        QVERIFY2(page.waitForStart(1366, 768), page.log().constData());
        page.clickInOrder({"Start empty", "Add a machine"});
        QVERIFY(page.waitForWidget("Cancel"));
        enterText(page, "mon1.example.org");
        QVERIFY(page.waitForWidget("Remove"));
        page.clickInOrder({"Add a node: Alertmanager", "Add Slack"});
        QVERIFY(page.waitForWidget("Cancel"));
        enterText(page, "chat");
        page.clickInOrder({"Send a test alert"});
        QVERIFY(page.waitForWidget("Message of the test alert") && page.waitForWidget("chat"));
        QVERIFY(page.evaluate("halab.places()").toString().contains("mon1.example.org"));
        page.saveScreenshot("web_design");
    }

    void pairPatchIsDownloaded()
    {
        const QTemporaryDir downloads;
        const PageServer server(webBuildPath("page"));
        WebAppTab page(server.address());
        page.call("Browser.setDownloadBehavior", {{"behavior", "allow"}, {"downloadPath", downloads.path()}});
        QVERIFY2(page.waitForStart(), page.log().constData());
        QVERIFY(page.waitForWidget("The course"));
        const QString input = qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/deployments/pairing/inputs/compose";
        page.drop({input}, 600, 400);
        page.clickInOrder({"Make it a pair"});
        const bool hasPatch = page.waitForWidget("Save the patch");
        page.saveScreenshot("web_pair");
        QVERIFY2(hasPatch, page.log().constData());
        QVERIFY(page.find("Change my files").isEmpty());
        page.clickInOrder({"Save the patch"});
        QFile patch(downloads.filePath("halab.patch"));
        QVERIFY(eventually([&] { return patch.size() > 0; }) && patch.open(QIODevice::ReadOnly));

        QProcess command;
        command.start(qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", {"pair", input});
        QVERIFY(command.waitForFinished(-1));
        const QByteArray saved = patch.readAll();
        QCOMPARE(saved.left(saved.lastIndexOf("# HA Lab checksum")),
            "# Written by HA Lab, for git apply.\n" + command.readAllStandardOutput());
    }
};

HALAB_REAL_TIME_TEST(WebDesignTest, "design")

#include "design_test.moc"
