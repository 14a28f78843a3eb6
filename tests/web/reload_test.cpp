// Reloads the pages of the web app in Chromium. tests/app/interface/reload_test.cpp has the cases that take many
// clicks.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

using namespace halab::test;

class WebReloadTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    /// Each page is reached with a click on the page before, after that one was reloaded.
    static void eachPageReturnsWithWorkingControls_data()
    {
        QTest::addColumn<QString>("address");
        QTest::addColumn<QStringList>("buttonsAndTexts");
        QTest::newRow("incident") << ""
                                  << QStringList{
                                         "Take an incident", "By its number", "Next incident", "Another incident"};
        QTest::newRow("cluster") << "?page=clusters"
                                 << QStringList{"Start cluster", "Add a node", "Export", "Overview of the export"};
    }
    static void eachPageReturnsWithWorkingControls()
    {
        QFETCH(const QString, address);
        QFETCH(const QStringList, buttonsAndTexts);
        const PageServer server(webBuildPath("page"));
        WebAppTab tab(server.address() + address);
        QVERIFY2(tab.waitForStart(1366, 768), tab.log().constData());
        QVERIFY(tab.reload());
        for (qsizetype i = 0; i < buttonsAndTexts.size(); i += 2) {
            const auto& text = buttonsAndTexts[i + 1];
            tab.clickInOrder({buttonsAndTexts[i]});
            QVERIFY2(tab.waitForWidget(text), qPrintable(text));
            const auto before = tab.evaluate("location.href + document.title");
            QVERIFY2(tab.reload() && tab.waitForWidget(text), qPrintable(text));
            QCOMPARE(tab.evaluate("location.href + document.title"), before);
        }
    }

    static void droppedFilesOpenAgain()
    {
        const PageServer server(webBuildPath("page"));
        WebAppTab tab(server.address());
        QVERIFY2(tab.waitForStart(1366, 768), tab.log().constData());
        for (const auto& [path, text] : {std::pair("labs/lab/recordings/version-1.halab", "Compare"),
                 std::pair("compare/logs/not-connected/alertmanager-1.log", "Add a file")}) {
            tab.drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/" + path}, 600, 400);
            QVERIFY2(tab.waitForWidget(text) && tab.reload() && tab.waitForWidget(text), text);
        }
    }
};

HALAB_REAL_TIME_TEST(WebReloadTest, "reload")
#include "reload_test.moc"
