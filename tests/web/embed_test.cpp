// Tests HA Lab in an iframe of a blog in Chromium: it must not take over the host page's keyboard, scroll wheel,
// history or storage.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/framed_page.h"
#include "web/page_server.h"

#include <memory>

using namespace halab::test;

class WebEmbedTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
        for (const auto& file : QDir(webBuildPath("page")).entryInfoList(QDir::Files))
            QVERIFY(QFile::link(file.filePath(), m_folder.filePath(file.fileName())));
        writeFile(m_folder.filePath("blog.html"),
            FramedPage::hostPageHtml(
                "<input id=before>", "<input id=after><script>before.focus({preventScroll: true})</script>"));
        m_server = std::make_unique<PageServer>(m_folder.path());
    }
    void init() { m_blog = std::make_unique<FramedPage>(m_server->address() + "blog.html"); }
    void cleanup() { m_blog.reset(); }

    void embeddedExerciseDoesNotDisturbHostPage()
    {
        QVERIFY(m_blog->loadFrame("./?embed&lab=silence-sync"));
        const auto entries = m_blog->evaluate("history.length");
        QVERIFY(m_blog->waitForWidget("STEP 1"));
        QVERIFY(m_blog->find("All exercises").isEmpty());
        m_blog->saveScreenshot("web_embed");
        QCOMPARE(focusedElementId(), "before");

        QCOMPARE(m_blog->evaluate("scrollY").toInt(-1), 0);
        scrollWheel();
        QVERIFY(m_blog->becomes("scrollY > 0"));
        m_blog->evaluate("scrollTo(0, 0)");
        m_blog->clickInOrder({"alertmanager-2", "Inspect", "Silences", "New silence", "Create"});
        QCOMPARE(focusedElementId(), "frame");
        m_blog->clickInOrder({"Topology", "Continue", "Next step"});
        QVERIFY(m_blog->waitForWidget("STEP 2"));
        QCOMPARE(m_blog->evaluate("localStorage.length + sessionStorage.length + scrollY").toInt(-1), 0);
        QCOMPARE(m_blog->evaluate("history.length"), entries);

        m_blog->evaluate("frames[0].open = (url, target) => window.opened = url.search + ' ' + target");
        m_blog->clickInOrder({"Open in HA Lab"});
        QVERIFY(m_blog->becomes("window.opened === '?lab=silence-sync _blank'"));
        verifyTabTraversesFrame();
        verifyTimersPauseOutOfView();
    }

    void fullAppInFrameDoesNotTrapFocus()
    {
        QVERIFY(m_blog->loadFrame("./"));
        QVERIFY(m_blog->waitForWidget("The course"));
        QCOMPARE(focusedElementId(), "before");
        verifyTabTraversesFrame();
    }

private:
    QString focusedElementId() { return m_blog->evaluate("document.activeElement.id").toString(); }

    void scrollWheel()
    {
        m_blog->call("Input.dispatchMouseEvent",
            {{"type", "mouseWheel"}, {"x", 100}, {"y", 200}, {"deltaX", 0}, {"deltaY", 120}});
    }

    /// Verifies that the frame does not trap the keyboard focus. Tab must lead from the input before the frame, through
    /// the app, to the input after the frame. Shift+Tab must lead back.
    void verifyTabTraversesFrame()
    {
        constexpr int stopsMax = 100, shift = 8;
        m_blog->evaluate("document.getElementById('before').focus()");
        for (const int modifiers : {0, shift}) {
            int presses = 0;
            do {
                for (const char* type : {"rawKeyDown", "keyUp"})
                    m_blog->call("Input.dispatchKeyEvent",
                        {{"type", type}, {"key", "Tab"}, {"code", "Tab"}, {"windowsVirtualKeyCode", 9},
                            {"modifiers", modifiers}});
            } while (++presses < stopsMax && focusedElementId() == u"frame");
            QCOMPARE(focusedElementId(), modifiers == shift ? "before" : "after");
            QVERIFY2(presses > 4, "it has passed over the program's stops");
        }
    }

    /// Verifies that a setTimeout() timer in the frame does not fire until the frame is scrolled back into view. The
    /// app sets its own timers in the same way.
    void verifyTimersPauseOutOfView()
    {
        m_blog->evaluate("new Promise(done => { scrollTo(0, 3000); new frames[0].IntersectionObserver((changes) => "
                         "changes.at(-1).isIntersecting || done()).observe(frames[0].document.body); })");
        const QString timers = "new Promise(done => { frames[0].setTimeout(() => window.hasRun = true); "
                               "setTimeout(() => requestAnimationFrame(() => done(window.hasRun === true))); })";
        QCOMPARE(m_blog->evaluate(timers), QJsonValue(false));
        m_blog->evaluate("scrollTo(0, 0)");
        QVERIFY(m_blog->becomes("window.hasRun"));
    }

    QTemporaryDir m_folder;
    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<FramedPage> m_blog;
};

HALAB_REAL_TIME_TEST(WebEmbedTest, "embed")

#include "embed_test.moc"
