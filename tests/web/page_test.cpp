// Tests the web app in a real browser, served as static files. This includes completing exercises 1 and 2 by mouse with
// 100 points each.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/open_page.h"
#include "web/page_server.h"

#include <memory>

using namespace halab::test;

class WebPageFilesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* lack = whatThePageLacks())
            QSKIP(lack);
        m_server = std::make_unique<PageServer>(builtForBrowsers("page"));
    }
    void cleanup() { m_page.reset(); }

    /// The total download must stay below 15 MB, to keep the students' wait short.
    void theProgramComesAndShowsItself()
    {
        // Our server cannot respond while the test attaches to the browser tab. Navigate afterwards, so that those 2 s
        // are not measured.
        m_page = std::make_unique<OpenPage>("about:blank");
        QVERIFY2(m_page->isReady(), m_page->log().constData());
        m_page->call("Page.navigate", {{"url", m_server->address()}});
        QVERIFY2(m_page->hasStarted(), m_page->log().constData());
        constexpr qint64 sentMax = 15'000'000;
        QVERIFY2(m_server->bytesSent() < sentMax, qPrintable(QString::number(m_server->bytesSent())));
        qInfo("%lld bytes; the first picture after %.0f ms", m_server->bytesSent(),
            m_page->evaluate("performance.getEntriesByName('first picture')[0].startTime").toDouble());
        QVERIFY(m_page->sees("The course"));
        m_page->keepPicture("web_home");
    }

    /// This must also work when no element has the focus, as after closing a menu.
    void enterStartsTheFirstExercise()
    {
        open("");
        QVERIFY(m_page->sees("The course"));
        m_page->evaluate("document.activeElement.blur(); document.body.focus()");
        m_page->press("Enter", 13);
        QVERIFY(m_page->sees("STEP 1"));
    }

    void aDroppedFolderIsOpened()
    {
        open("");
        QVERIFY(m_page->sees("The course"));
        m_page->drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/conf/high_availability"}, 600, 400);
        QVERIFY(m_page->sees("prometheus"));
    }

    void aFileThatIsOnlyShownTakesNoLetters()
    {
        open("?page=clusters");
        m_page->play({"Start cluster", "warning, conf/prometheus.yml", "Show the file"});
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

    void aLetterChoosesInAnOpenMenu()
    {
        open("");
        QVERIFY(m_page->sees("The course"));
        const auto search = m_page->find("Search the exercises");
        m_page->clickAt(search["x"].toDouble(), search["y"].toDouble());
        m_page->press("z", 'Z');
        QVERIFY(m_page->becomes("[...document.querySelectorAll('input')].some((one) => one.value === 'z')"));
        const auto menu = m_page->find("File", {QAccessible::MenuItem});
        m_page->clickAt(menu["x"].toDouble(), menu["y"].toDouble());
        m_page->press("k", 'K'); // Copy a link
        QVERIFY(m_page->sees("Open an exercise, a cluster or a recording first"));
    }

    /// The drill runs on the page's only thread, which must still handle clicks.
    void aDrillRunsUntilItIsCancelled()
    {
        open("");
        QVERIFY(m_page->sees("The course"));
        m_page->drop({qEnvironmentVariable("HALAB_SOURCE_DIR") + "/conf/high_availability"}, 600, 400);
        m_page->play({"Drill"});
        QVERIFY(m_page->sees("Assumed:"));
        m_page->play({"Cancel"});
        QVERIFY(m_page->sees("Stopped after"));
        m_page->keepPicture("web_drill");
    }

    void theFirstExercise()
    {
        open("?lab=silence-sync");
        QVERIFY(m_page->sees("STEP 1"));
        m_page->play({"alertmanager-2", "Silences", "New silence", "Create", "Continue", "Next step"});
        m_page->play({"alertmanager-1", "Silences", "How did alertmanager-1 get the silence? alertmanager-2 sent it",
            "Next step"});
        m_page->play({"Expire silence", "Next step", "Send a test alert", "Show the result"});
        QVERIFY(m_page->sees("Passed: 100 of 100 points"));
        m_page->keepPicture("web_silence_sync");
    }

    void theSecondExercise()
    {
        open("?lab=lose-one-prometheus");
        QVERIFY(m_page->sees("STEP 1"));
        m_page->play({"One more", "Answer", "Next step"}); // predicts one notification; its time is a guess
        m_page->play({"prometheus-2", "Stop prometheus-2", "Continue", "Next step"});
        m_page->play({"alertmanager-2", "Decisions", "How did the entry get into its notification log? The sender",
            "Next step"});
        m_page->play({"prometheus-2", "Start prometheus-2", "Show the result"});
        QVERIFY(m_page->sees("Passed: 100 of 100 points"));
        m_page->keepPicture("web_lose_one_prometheus");
    }

    void aBrokenFileIsSaidInTheReadersLanguage()
    {
        QTemporaryDir empty;
        for (const char* name : {"index.html", "start.js"})
            QVERIFY(QFile::copy(builtForBrowsers("page/") + "/" + name, empty.filePath(name)));
        const PageServer server(empty.path());
        m_page = std::make_unique<OpenPage>(server.address() + "?language=de");
        QVERIFY(
            m_page->becomes("document.getElementById('says')?.textContent.includes('konnte nicht geladen werden')"));
    }

private:
    void open(const QString& query)
    {
        m_page = std::make_unique<OpenPage>(m_server->address() + query);
        QVERIFY2(m_page->hasStarted(), m_page->log().constData());
    }

    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<OpenPage> m_page;
};

HALAB_REAL_TIME_TEST(WebPageFilesTest, "page")

#include "page_test.moc"
