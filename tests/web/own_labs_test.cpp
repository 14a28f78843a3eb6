// Tests that a lab dropped on the page is added to the user's own labs, and persists with its score after a reload.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/open_page.h"
#include "web/page_server.h"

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
        if (const auto* lack = whatThePageLacks())
            QSKIP(lack);
    }

    void aDroppedLabIsKeptWithItsPoints()
    {
        const QTemporaryDir folder;
        const auto lab = folder.filePath("first-steps");
        QCOMPARE(QProcess::execute(qEnvironmentVariable("HALAB_BIN_DIR") + "/halab", {"new", lab}), 0);
        const PageServer server(builtForBrowsers("page"));
        OpenPage page(server.address() + "?speed=5");
        QVERIFY2(page.hasStarted(), page.log().constData());
        QVERIFY(page.sees("The course"));
        page.drop({lab}, 600, 400);
        QVERIFY(page.sees("Add a copy to my own labs"));
        const auto box = page.find("Add a copy to my own labs");
        page.clickAt(box["x"].toDouble(), box["y"].toDouble());
        QVERIFY(eventually([&] { return page.find("Add a copy to my own labs")["checked"].toBool(); }));
        page.play({"Open the lab"});
        QVERIFY(page.sees("STEP 1"));
        page.play({"app", "Stop app", "Next step", "Why does the other Alertmanager not send a notification? Its",
            "Show the result"});
        QVERIFY(page.sees("Passed: 100 of 100 points"));
        page.play({"All exercises"});
        QVERIFY(page.sees("1, First steps, done, 100 of 100 points"));

        QVERIFY(page.reload());
        QVERIFY(page.sees("1, First steps, done, 100 of 100 points"));
        page.keepPicture("web_own_labs");
        page.play({"1, First steps"});
        QVERIFY(page.sees("STEP 1"));
    }
};

HALAB_REAL_TIME_TEST(WebOwnLabsTest, "own_labs")

#include "own_labs_test.moc"
