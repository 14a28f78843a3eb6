// Tests the web app in a real browser, served as static files. This includes completing exercises 1 and 2 by mouse with
// 100 points each.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <memory>

using namespace halab::test;

class WebPageFilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
        m_server = std::make_unique<PageServer>(webBuildPath("page"));
    }
    void cleanup() { m_page.reset(); }

    /// The total download must stay below 15 MB, to keep the students' wait short. The unoptimised page of
    /// `web/build.sh --quick` is never deployed, and may be three times as large.
    void loadsWithinDownloadBudget()
    {
        // Start on a blank page and navigate afterwards. Attaching to the browser tab blocks our server for 2 s, which
        // must not count as load time.
        m_page = std::make_unique<WebAppTab>("about:blank");
        QVERIFY2(m_page->isReady(), m_page->log().constData());
        m_page->call("Page.navigate", {{"url", m_server->address()}});
        QVERIFY2(m_page->waitForStart(), m_page->log().constData());
        const qint64 sentMax = webBuildPath("bin/is-quick").isEmpty() ? 15'000'000 : 45'000'000;
        QVERIFY2(m_server->bytesSent() < sentMax, qPrintable(QString::number(m_server->bytesSent())));
        qInfo("%lld bytes; the first picture after %.0f ms", m_server->bytesSent(),
            m_page->evaluate("performance.getEntriesByName('first picture')[0].startTime").toDouble());
        QVERIFY(m_page->waitForWidget("The course"));
        m_page->saveScreenshot("web_home");
    }

    /// The Enter key must work even when no element has the focus, as after closing a menu.
    void enterStartsTheFirstExercise()
    {
        openApp("");
        QVERIFY(m_page->waitForWidget("The course"));
        m_page->evaluate("document.activeElement.blur(); document.body.focus()");
        m_page->press("Enter", 13);
        QVERIFY(m_page->waitForWidget("STEP 1"));
    }

    void opensDroppedFolder()
    {
        openApp("");
        QVERIFY(m_page->waitForWidget("The course"));
        m_page->drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/conf/high_availability"}, 600, 400);
        QVERIFY(m_page->waitForWidget("prometheus"));
    }

    void readOnlyFileIgnoresTyping()
    {
        openApp("");
        QVERIFY(m_page->waitForWidget("The course"));
        m_page->drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/conf/high_availability"}, 600, 400);
        m_page->clickInOrder({"warning, ", "Show the file"}); // There is no heartbeat.
        const QString file = "document.querySelector('textarea[readonly]')";
        QVERIFY(m_page->becomes(file + "?.selectionStart > 0"));
        const auto text = m_page->evaluate(file + ".value").toString();
        const int cursor = m_page->evaluate(file + ".selectionStart").toInt();
        m_page->evaluate("document.activeElement.blur()"); // like a click outside the dialog
        m_page->press("q", 'Q');
        m_page->press("End", 35);
        QVERIFY(m_page->becomes(file + ".selectionStart > " + QString::number(cursor)));
        QCOMPARE(m_page->evaluate(file + ".value").toString(), text);
    }

    void mnemonicSelectsItemInOpenMenu()
    {
        openApp("");
        QVERIFY(m_page->waitForWidget("The course"));
        const auto search = m_page->find("Search the exercises");
        m_page->clickAt(search["x"].toDouble(), search["y"].toDouble());
        m_page->press("z", 'Z');
        QVERIFY(m_page->becomes("[...document.querySelectorAll('input')].some((one) => one.value === 'z')"));
        const auto menu = m_page->find("File", {QAccessible::MenuItem});
        m_page->clickAt(menu["x"].toDouble(), menu["y"].toDouble());
        m_page->press("n", 'N'); // New cluster
        QVERIFY(m_page->waitForWidget("Start cluster"));
    }

    /// Clicking Cancel must stop a running drill, although the drill runs on the web page's only thread.
    void runningDrillCanBeCancelled()
    {
        openApp("");
        QVERIFY(m_page->waitForWidget("The course"));
        m_page->drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/conf/high_availability"}, 600, 400);
        m_page->clickInOrder({"Try more"});
        QVERIFY(m_page->waitForWidget("Assumed:"));
        m_page->clickInOrder({"Cancel"});
        QVERIFY(m_page->waitForWidget("Stopped after"));
        m_page->saveScreenshot("web_drill");
    }

    /// This test and the next one use the calm view, and the buttons on its cards.
    void completesFirstExercise()
    {
        openApp("?lab=silence-sync");
        QVERIFY(m_page->waitForWidget("STEP 1"));
        m_page->clickInOrder({"New silence", "Create"});
        QVERIFY(m_page->waitForWidget("alertmanager-2 has sent a gossip packet"));
        m_page->saveScreenshot("web_silence_on_its_way");
        m_page->clickInOrder({"Continue", "Next step"});
        m_page->clickInOrder({"Show silences", "Send a test alert",
            "How did alertmanager-1 get the silence? alertmanager-2 sent it", "Next step"});
        m_page->clickInOrder({"Expire the silence", "Next step", "Send a test alert", "Show the result"});
        QVERIFY(m_page->waitForWidget("Passed: 100 of 100 points"));
        m_page->saveScreenshot("web_silence_sync");
    }

    void completesSecondExercise()
    {
        openApp("?lab=lose-one-prometheus");
        QVERIFY(m_page->waitForWidget("STEP 1"));
        m_page->clickInOrder({"One more", "Answer", "Next step"}); // predicts one notification; its time is a guess
        m_page->clickInOrder({"Stop, prometheus-2", "Continue", "Next step"});
        m_page->clickInOrder(
            {"Show decisions", "How did the entry get into its notification log? The sender", "Next step"});
        m_page->clickInOrder({"Start, prometheus-2", "Show the result"});
        QVERIFY(m_page->waitForWidget("Passed: 100 of 100 points"));
        m_page->saveScreenshot("web_lose_one_prometheus");
    }

    void showsLoadErrorInSelectedLanguage()
    {
        QTemporaryDir empty;
        for (const char* name : {"index.html", "start.js"})
            QVERIFY(QFile::copy(webBuildPath("page/") + "/" + name, empty.filePath(name)));
        const PageServer server(empty.path());
        m_page = std::make_unique<WebAppTab>(server.address() + "?language=de");
        QVERIFY(
            m_page->becomes("document.getElementById('says')?.textContent.includes('konnte nicht geladen werden')"));
    }

private:
    void openApp(const QString& query)
    {
        m_page = std::make_unique<WebAppTab>(m_server->address() + query);
        QVERIFY2(m_page->waitForStart(), m_page->log().constData());
    }

    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<WebAppTab> m_page;
};

HALAB_REAL_TIME_TEST(WebPageFilesTest, "page")

#include "page_test.moc"
