// Tests the output of `halab pack` in Chromium. The scorm-again library simulates the learning management system.

#include "support/real_time.h"
#include "support/small_lab.h"
#include "web/built_page.h"
#include "web/framed_page.h"
#include "web/page_server.h"

using namespace halab::test;

class WebScormTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (!QFile::exists(scormLibraryPath()))
            QSKIP("scorm-again was not fetched");
        QVERIFY(writeSmallLab(m_folder.filePath("own-one")));
    }

    /// Runs scorm_visits.js in Node.js, so it needs no web build. The script tests lesson modes and rejected SCORM
    /// calls, and checks that a stored result is never lowered.
    void sessionsFollowScormRules()
    {
        if (findInstalledProgram("node").isEmpty())
            QSKIP("node.js is not installed");
        const auto sources = qEnvironmentVariable("HALAB_SOURCE_DIR");
        const auto result =
            run("node", {sources + "/tests/web/scorm_visits.js", sources + "/web/page/scorm.js", scormLibraryPath()});
        QVERIFY2(result.out == "done\n", (result.out + result.err).constData());
    }

    void packedFolderOpensCustomLabByName()
    {
        if (const auto* reason = browserSkipReason())
            QSKIP(reason);
        QVERIFY(pack({"--output=" + m_folder.filePath("course"), "--title=On call", "ghost"}));
        const PageServer server(m_folder.filePath("course"));
        WebAppTab page(server.address() + "?lab=own-one");
        QVERIFY(page.waitForStart());
        QVERIFY(page.waitForWidget("Stop the webhook"));
        page.clickInOrder({"All exercises"});
        QVERIFY(page.waitForWidget("On call"));
        page.saveScreenshot("web_packed");
    }

    void storesProgressPerLearnerInLms()
    {
        if (const auto* reason = browserSkipReason())
            QSKIP(reason);
        const auto zip = m_folder.filePath("course.zip"), site = m_folder.filePath("site");
        QVERIFY(pack({"--scorm", "--output=" + zip}));
        QCOMPARE(run("unzip", {zip, "-d", site}).code, 0);
        QVERIFY(QFile::link(scormLibraryPath(), site + "/scorm12.js"));
        // A session ends when the frame navigates away. The next one starts from the committed data.
        writeFile(site + "/platform.html",
            FramedPage::hostPageHtml("<script src=scorm12.js></script>",
                "<script>const kept = {}, finished = []; function admit(learner) {"
                "  const api = window.API = new Scorm12API({logLevel: 5}), earlier = kept[learner];"
                "  const {lesson_status, lesson_location, score} = earlier?.core ?? {};"
                "  if (earlier) api.loadFromJSON({cmi: {suspend_data: earlier.suspend_data,"
                "    core: {lesson_status, lesson_location, score}}});"
                "  api.on('LMSCommit', () => kept[learner] = api.renderCMIToJSONObject().cmi);"
                "  api.on('LMSFinish', () => finished.push(learner));"
                "}</script>"));
        const PageServer server(site);
        FramedPage page(server.address() + "platform.html");
        const auto startSession = [&](const QString& learner) {
            return page.becomes("window.admit && !admit('" + learner + "')") && page.loadFrame("index.html");
        };
        const auto waitForResult = [&](const QString& learner, const QString& expected) {
            return page.becomes("kept." + learner + "?.core.lesson_status + ' ' + kept." + learner +
                "?.core.score.raw === '" + expected + "'");
        };

        QVERIFY(startSession("ada"));
        page.clickInOrder({"Start", "webhook", "Stop webhook"});
        QVERIFY(waitForResult("ada", "incomplete 40"));
        QVERIFY(page.waitForWidget("Next step"));
        QVERIFY(page.becomes("kept.ada.core.exit === 'suspend' && kept.ada.core.lesson_location === 'packed.own-one'"));

        QVERIFY(startSession("bob")); // in the same tab
        page.clickInOrder({"Start"});
        QVERIFY(page.waitForWidget("STEP 1"));
        QVERIFY(waitForResult("bob", "incomplete 0"));

        QVERIFY(startSession("ada"));
        page.clickInOrder({"Continue"});
        QVERIFY(page.waitForWidget("STEP 2"));
        page.clickInOrder({"webhook", "Start webhook"});
        QVERIFY(waitForResult("ada", "passed 100"));
        QCOMPARE(page.evaluate("finished.join()").toString(), "ada,bob");
        QCOMPARE(page.evaluate("frames[0].platform.textContent").toString("none"), "");
        QCOMPARE(page.evaluate("localStorage.length + sessionStorage.length").toInt(-1), 0);

        page.evaluate("API.LMSCommit = () => 'false'");
        page.evaluate("frames[0].packing.report('passed', 100, '', '')");
        QVERIFY(page.becomes("frames[0].platform.textContent.includes('has not saved your progress')"));
        const int bannerTop = page.evaluate("frames[0].platform.offsetTop").toInt();
        QVERIFY(eventually([&] { return page.find("Show the result")["y"].toInt(bannerTop) < bannerTop - 15; }));
        page.saveScreenshot("web_scorm_refused");
    }

private:
    static QString scormLibraryPath() { return upstreamReleasesDir() + "/scorm-again-3.4.3/scorm12.js"; }
    static const char* browserSkipReason()
    {
        return installedBrowser().isEmpty() ? "chromium is not installed" : webBuildSkipReason();
    }

    /// Runs `halab pack` on the test's lab with `arguments`. Returns true on success.
    bool pack(const QStringList& arguments) const
    {
        const auto result = run(qEnvironmentVariable("HALAB_BIN_DIR") + "/halab",
            QStringList{"pack", "--folder=" + webBuildPath("page")} + arguments +
                QStringList{m_folder.filePath("own-one")});
        if (result.code != 0)
            qWarning("%s%s", result.out.constData(), result.err.constData());
        return result.code == 0;
    }

    QTemporaryDir m_folder;
};

HALAB_REAL_TIME_TEST(WebScormTest, "scorm")

#include "scorm_test.moc"
