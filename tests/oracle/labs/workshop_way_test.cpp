// Does the workshop's two exercises as its chapter words them: in the nodes' pages with Chromium, and with amtool. HA
// Lab itself only stops and starts the server, and takes the answers. The lab's clock starts ten minutes behind the
// machine's. In the browser, the lab also pauses for ten minutes between the actions. amtool reads the real clock,
// which a test cannot advance.

#include "exercise/snapshot.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "oracle/browser.h"
#include "support/real_time.h"

using namespace std::chrono_literals;
using halab::test::Browser;
using halab::test::eventually;

class WorkshopWayTest : public QObject {
    Q_OBJECT

    std::unique_ptr<halab::lab::Session> m_session;
    halab::Duration m_skippedTime{}; ///< How far the machine's date has been advanced for the lab.

    bool open(const std::string& name)
    {
        m_skippedTime = -10min;
        const auto wall = [this] { return halab::machineDate() + m_skippedTime; };
        auto session = halab::lab::Session::open(
            {.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/" + name,
                .timing = "classroom",
                .labPauses = true,
                .clocks = {.wall = wall}});
        m_skippedTime = {};
        m_session = session ? std::move(*session) : nullptr;
        if (m_session)
            m_session->setWaitsForReader(true);
        return m_session && eventually([&] { return m_session->runner().isReady(); }) &&
            m_session->world().pace().behind > 9min;
    }
    /// Lets ten minutes pass on the machine while the lab is paused. A pause that the lab has chosen goes on.
    void pauseForTenMinutes()
    {
        const bool wasRunning = m_session->snapshot().speed > 0;
        const auto behind = m_session->world().pace().behind;
        if (wasRunning)
            m_session->run(0, halab::lab::RunUntil::Nothing);
        m_skippedTime += 10min;
        if (wasRunning)
            m_session->run(1, halab::lab::RunUntil::Nothing);
        QVERIFY(m_session->world().pace().behind > behind + 9min);
    }
    /// Waits until the step `id` is the current one. An empty `id` waits for the result.
    bool reaches(const std::string& id)
    {
        return eventually([&] {
            const auto* step = m_session->runner().step();
            return id.empty() ? m_session->snapshot().guide.finished : step != nullptr && step->id == id;
        });
    }
    /// Like reaches(), for a student who has come back to the guide, which then lets a paused lab go on.
    bool readsOnTo(const std::string& id)
    {
        const bool isThere = eventually([&] {
            const auto snapshot = m_session->snapshot();
            if (snapshot.speed == 0)
                m_session->run(1, halab::lab::RunUntil::Nothing);
            const auto* step = m_session->runner().step();
            return id.empty() ? snapshot.guide.finished : step != nullptr && step->id == id;
        });
        m_session->run(1, halab::lab::RunUntil::Nothing);
        return isThere;
    }
    QString urlOf(const std::string& node) { return QString::fromStdString(m_session->snapshot().node(node)->webUrl); }
    QString linkOfCurrentStep()
    {
        const auto guide = m_session->snapshot().guide;
        return QString::fromStdString(guide.steps.at(std::size_t(guide.currentStep)).browser.url);
    }
    void verifyFullPoints()
    {
        const auto guide = m_session->snapshot().guide;
        QVERIFY(guide.finished && guide.scoreMax > 0);
        QCOMPARE(guide.score, guide.scoreMax);
    }
    void predictAndStop()
    {
        m_session->answer("notifications", "1");
        m_session->answer("seconds", "8");
        QVERIFY(readsOnTo("stop") &&
            m_session->perform({.fault = "stop", .node = "prometheus-2", .otherNode = {}}, halab::lab::Actor::Student));
    }
    void answerAndStartAgain()
    {
        QVERIFY(readsOnTo("one"));
        m_session->answer("why", "log");
        QVERIFY(readsOnTo("back") &&
            m_session->perform(
                {.fault = "start", .node = "prometheus-2", .otherNode = {}}, halab::lab::Actor::Student));
    }

    /// Runs the real amtool while the lab keeps running, and returns its output.
    QString amtool(const std::string& node, const QStringList& arguments)
    {
        QProcess process;
        process.start("amtool", QStringList{"--no-version-check", "--alertmanager.url=" + urlOf(node)} + arguments);
        eventually([&] { return process.state() == QProcess::NotRunning; });
        return QString::fromUtf8(process.readAllStandardOutput() + process.readAllStandardError()).trimmed();
    }

    static bool shows(Browser& page, const QString& selector, const QString& text)
    {
        return page.becomes("document.querySelector(" + Browser::quoted(selector) + ")?.innerText.includes(" +
            Browser::quoted(text) + ")");
    }
    /// Returns true once the texts of the elements `selector` are `expected`, and the JavaScript function `extract`
    /// finds the same in the response of the API.
    static bool agrees(
        Browser& page, const QString& selector, const QString& api, const QString& extract, const QString& expected)
    {
        const auto shown =
            "[...document.querySelectorAll(" + Browser::quoted(selector) + ")].map((e) => e.textContent).join()";
        return page.becomes(shown + " === " + Browser::quoted(expected)) &&
            page.evaluate("fetch(" + Browser::quoted(api) + ").then((r) => r.json()).then(" + extract +
                ").then(String)") == expected;
    }
    static bool hasSilence(Browser& page, const QString& state)
    {
        return agrees(page, ".silence .state", "api/v2/silences", "(all) => all.map((one) => one.status.state)", state);
    }
    static bool hasNotifications(Browser& page, const QString& newestFirst)
    {
        return agrees(page, ".notification .state", "api/notifications",
            "(all) => all.map((one) => one.status).reverse()", newestFirst);
    }
    /// Follows the link to `node` in the page's header, and then that to the view `view`.
    static bool visit(Browser& page, const QString& node, const QString& view = {})
    {
        const auto link =
            "[...document.querySelectorAll('#nodes a')].find((a) => a.text === " + Browser::quoted(node) + ")";
        if (!page.becomes(link))
            return false;
        page.evaluate(link + ".click()");
        return shows(page, "#nodes [aria-current]", node) &&
            (view.isEmpty() || page.click(".views [href$=" + view + "]"));
    }
    /// Checks the page at the size of a phone and of a laptop, light and dark, and saves pictures if they are wanted.
    static void verifyLooks(Browser& page, const QString& name)
    {
        const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS");
        for (const bool isDark : {true, false}) {
            for (const auto& [width, height] : {std::pair(390, 844), std::pair(1366, 768)}) {
                page.setWindow(width, height, isDark);
                if (!folder.isEmpty())
                    halab::test::writeFile(
                        QString("%1/node-%2-%3%4.png").arg(folder, name).arg(width).arg(isDark ? "-dark" : ""),
                        page.screenshot());
                QVERIFY2(page.becomes("document.documentElement.scrollWidth <= innerWidth && "
                                      "document.querySelector('header').offsetHeight < 200"),
                    qPrintable(name));
            }
        }
        const QString deadLinks = "Promise.all([...document.links].map(({href}) => fetch(href).then(({ok}) => ok, () =>"
                                  " new URL(href).hostname.startsWith('127.')).then((ok) => ok ? [] : "
                                  "[href]))).then((all) => all.flat().join())";
        QCOMPARE(page.evaluate(deadLinks).toString(), QString());
    }

private Q_SLOTS:
    static void initTestCase()
    {
        if (halab::test::installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (halab::test::findInstalledProgram("amtool").isEmpty())
            QSKIP("amtool is not installed");
    }
    void cleanup() { m_session.reset(); }

    void silencesInTheBrowser()
    {
        QVERIFY(open("silence-sync"));
        Browser second(linkOfCurrentStep());
        QVERIFY(second.isReady() && second.becomes("document.activeElement.id === 'silence-author'"));
        Browser first(second, urlOf("alertmanager-1") + "#/silences");
        QVERIFY(shows(first, "#silence-list", "No silences") && second.click("#create-silence"));
        verifyLooks(second, "form");
        for (const char* field : {"#silence-author", "#silence-comment"}) {
            QVERIFY(second.click(field));
            second.type("workshop");
        }
        pauseForTenMinutes();
        QVERIFY(second.click("#create-silence"));
        QVERIFY(hasSilence(second, "active") && hasSilence(first, "active") && reaches("look"));
        pauseForTenMinutes();
        QVERIFY(first.becomes("/(2h|1h 5[5-9]m) left/.test(document.querySelector('.silence').innerText)"));

        m_session->run(0, halab::lab::RunUntil::Nothing);
        QVERIFY(
            shows(first, "#pause", "You have paused the lab.") && shows(second, "#pause", "You have paused the lab."));
        verifyLooks(first, "silences");
        m_session->run(1, halab::lab::RunUntil::Nothing);
        QVERIFY(first.becomes("document.querySelector('#pause').hidden"));

        QVERIFY(first.click("[data-expire]") && first.click("[data-expire]"));
        QVERIFY(hasSilence(first, "expired") && hasSilence(second, "expired"));
        pauseForTenMinutes();
        m_session->answer("how", "gossip");
        QVERIFY(reaches(""));
        verifyFullPoints();
        QVERIFY(visit(first, "webhook") && shows(first, "#notifications", "alertmanager-2"));
    }

    void silencesWithAmtool()
    {
        QVERIFY(open("silence-sync"));
        const auto id = amtool("alertmanager-2", {"silence", "add", "alertname=InstanceDown", "--comment=workshop"});
        QVERIFY2(reaches("look"), qPrintable(id));
        QCOMPARE(amtool("alertmanager-1", {"silence", "query", "-q"}), id);
        QVERIFY(eventually(
            [&] { return m_session->runner().judge("c3")->verdict() == halab::lab::ExerciseVerdict::Pass; }));
        QCOMPARE(amtool("alertmanager-1", {"silence", "expire", id}), QString());
        QVERIFY(eventually([&] { return amtool("alertmanager-2", {"silence", "query", "-q", "--expired"}) == id; }));
        m_session->answer("how", "gossip");
        QVERIFY(reaches(""));
        verifyFullPoints();
    }

    void losesOnePrometheusInTheBrowser()
    {
        QVERIFY(open("lose-one-prometheus"));
        Browser prometheus(urlOf("prometheus-1") + "graph?g0.expr=sum(up)&g0.tab=1");
        QVERIFY(prometheus.isReady() && shows(prometheus, ".answer td:last-child", "4"));
        Browser webhook(prometheus, urlOf("webhook"));
        pauseForTenMinutes();
        predictAndStop();
        QVERIFY(shows(prometheus, ".answer td:last-child", "3"));
        QCOMPARE(linkOfCurrentStep(), urlOf("prometheus-1") + "alerts");
        QVERIFY(shows(webhook, "#pause", "The exercise has paused the lab") && hasNotifications(webhook, "firing"));
        pauseForTenMinutes();
        verifyLooks(webhook, "receiver");
        verifyLooks(prometheus, "query");
        QVERIFY(prometheus.click(".views [href=alerts]"));
        QVERIFY(agrees(
            prometheus, ".item .state", "api/v1/alerts", "({data}) => data.alerts.map(({state}) => state)", "firing"));
        verifyLooks(prometheus, "alerts");
        QVERIFY(prometheus.click(".views [href=targets]") && shows(prometheus, "#main", "prometheus-2:9090"));
        verifyLooks(prometheus, "targets");
        for (const char* node : {"alertmanager-1", "alertmanager-2"}) {
            QVERIFY(visit(prometheus, node) && shows(prometheus, "#nodes", "prometheus-2 (not running)"));
            QVERIFY(agrees(prometheus, "#groups .state", "api/v2/alerts", "(all) => all.map((one) => one.status.state)",
                "active"));
        }
        verifyLooks(prometheus, "groups");
        QVERIFY(prometheus.click("#groups a") && shows(prometheus, ".answer", "prometheus-2:9090")); // the source
        QVERIFY(webhook.click("#continue") && reaches("one"));
        pauseForTenMinutes();
        answerAndStartAgain();
        QVERIFY(hasNotifications(webhook, "resolved,firing") && reaches(""));
        verifyFullPoints();
    }

    void losesOnePrometheusWithAmtool()
    {
        QVERIFY(open("lose-one-prometheus"));
        predictAndStop();
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            QVERIFY(eventually([&] { return amtool(node, {"alert", "query"}).contains("InstanceDown"); }));
        answerAndStartAgain();
        QVERIFY(readsOnTo(""));
        verifyFullPoints();
    }

    void otherViewsFitEachScreen()
    {
        QVERIFY(open("lose-one-prometheus"));
        Browser page(urlOf("prometheus-1") + "graph?g0.expr=scrape_duration_seconds&g0.tab=0");
        QVERIFY(page.isReady() && page.becomes("document.querySelector('.chart')"));
        verifyLooks(page, "chart");
        for (const QString view :
            {"rules", "status", "tsdb-status", "service-discovery", "alertmanager-discovery", "flags", "config"}) {
            QVERIFY(page.click(".views [href=" + view + "]"));
            QVERIFY2(page.becomes("location.pathname === " + Browser::quoted('/' + view) +
                         " && document.querySelector('#main > div')?.innerText"),
                qPrintable(view));
            verifyLooks(page, view);
        }
        QVERIFY(visit(page, "alertmanager-1", "status") && shows(page, "#main", "resolve_timeout"));
        verifyLooks(page, "cluster");
    }

    void receiverTellsAReminderFromADuplicate()
    {
        QVERIFY(open("silence-sync"));
        Browser webhook(urlOf("webhook"));
        QVERIFY(webhook.isReady());
        QVERIFY(m_session->perform({.fault = "partition", .node = "alertmanager-1", .otherNode = "alertmanager-2"},
            halab::lab::Actor::Student));
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            amtool(node, {"alert", "add", "alertname=Twice", "--end=2099-01-01T00:00:00Z"});
        QVERIFY(shows(webhook, "#notifications", "duplicate") &&
            !webhook.evaluate("document.body.innerText.includes('reminder')").toBool());
        m_session->run(halab::lab::speedMax, halab::lab::RunUntil::Nothing);
        QVERIFY(shows(webhook, "#notifications", "reminder"));
        m_session->run(0, halab::lab::RunUntil::Nothing);
        verifyLooks(webhook, "repeats");
    }
};

HALAB_REAL_TIME_TEST(WorkshopWayTest, "workshop_way")
#include "workshop_way_test.moc"
