// Tests that a lab dropped on the page is added to the user's own labs, and persists with its score after a reload.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <QProcess>
#include <QTemporaryDir>

using namespace halab::test;

class WebOwnLabsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    void droppedLabPersistsWithScore()
    {
        const QTemporaryDir folder;
        const auto lab = folder.filePath("first-steps");
        QCOMPARE(QProcess::execute(qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", {"new", lab}), 0);
        const PageServer server(webBuildPath("page"));
        WebAppTab page(server.address() + "?speed=5");
        QVERIFY2(page.waitForStart(), page.log().constData());
        QVERIFY(page.waitForWidget("The course"));
        page.drop({lab}, 600, 400);
        QVERIFY(page.waitForWidget("Add a copy to my own labs"));
        const auto checkBox = page.find("Add a copy to my own labs");
        page.clickAt(checkBox["x"].toDouble(), checkBox["y"].toDouble());
        QVERIFY(eventually([&] { return page.find("Add a copy to my own labs")["checked"].toBool(); }));
        page.clickInOrder({"Open the lab"});
        QVERIFY(page.waitForWidget("STEP 1"));
        page.clickInOrder({"app", "Stop app", "Next step",
            "Why does the other Alertmanager not send a notification? Its", "Show the result"});
        QVERIFY(page.waitForWidget("Passed: 100 of 100 points"));
        page.clickInOrder({"All exercises"});
        QVERIFY(page.waitForWidget("1, First steps, done, 100 of 100 points"));

        QVERIFY(page.reload());
        QVERIFY(page.waitForWidget("1, First steps, done, 100 of 100 points"));
        page.saveScreenshot("web_own_labs");
        page.clickInOrder({"1, First steps"});
        QVERIFY(page.waitForWidget("STEP 1"));
    }
};

HALAB_REAL_TIME_TEST(WebOwnLabsTest, "own_labs")

#include "own_labs_test.moc"
