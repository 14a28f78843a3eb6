// Tests the URL, Back, Forward and reload in a real browser. tests/app/interface/navigation_test.cpp has the cases that
// need no browser.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <memory>

using namespace halab::test;

class WebAddressTest : public QObject {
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

    void navigationPreservesStepAndEdits()
    {
        WebAppTab page(m_server->address() + "below/a/path/?speed=5&lab=lose-one-prometheus&utm_source=mail");
        QVERIFY2(page.waitForStart(), page.log().constData());
        const QString labUrl = "/below/a/path/?lab=lose-one-prometheus&speed=5";
        QVERIFY(waitForUrl(page, labUrl));
        const auto title = page.evaluate("document.title").toString();
        QVERIFY2(title.endsWith(" — HA Lab"), qPrintable(title));
        const int entries = page.evaluate("history.length").toInt();
        page.clickInOrder({"One more", "Answer", "Next step", "alertmanager-1", "Configuration"});
        // one entry for the start page, and none for steps
        QCOMPARE(page.evaluate("history.length").toInt(), entries + 1);
        QVERIFY(page.waitForWidget("config.yml of alertmanager-1"));
        const auto editor = page.find("config.yml of alertmanager-1");
        page.clickAt(editor["x"].toDouble(), editor["y"].toDouble());
        page.press("#", 51);
        QVERIFY(page.waitForWidget("config.yml, changed"));

        page.evaluate("history.back()");
        QVERIFY(page.waitForWidget("The course") && waitForUrl(page, "/below/a/path/?speed=5"));
        QCOMPARE(page.evaluate("document.title").toString(), "HA Lab");
        page.evaluate("history.forward()");
        QVERIFY(page.waitForWidget("You are back at step 2") && waitForUrl(page, labUrl));
        QCOMPARE(page.evaluate("document.title").toString(), title);

        QVERIFY(page.reload());
        QVERIFY(page.waitForWidget("You are back at step 2"));
        QVERIFY(page.find("You are back")["name"].toString().contains("Your changes to alertmanager-1 are back"));
        page.saveScreenshot("web_address_reloaded");
        page.clickInOrder({"All exercises"});
        QVERIFY(waitForUrl(page, "/below/a/path/?speed=5"));
        QCOMPARE(page.evaluate("history.length").toInt(), entries + 1);

        QFile link(qEnvironmentVariable("HALAB_SOURCE_DIR") + "/tests/files/links/cluster-1.halablink");
        QVERIFY(link.open(QIODevice::ReadOnly));
        const auto fragment = QString::fromUtf8(link.readAll()).trimmed();
        page.evaluate("location.hash = " + Browser::quoted(fragment));
        QVERIFY(page.becomes("document.title !== 'HA Lab'") && waitForUrl(page, "/below/a/path/?speed=5#" + fragment));
        page.evaluate("history.back()");
        QVERIFY(waitForUrl(page, "/below/a/path/?page=clusters&speed=5") && page.waitForWidget("Build a cluster"));
    }

    /// Checks that invalid URL parameters are reported while valid ones take effect. Also checks that navigation works
    /// if the browser rejects history.pushState().
    void reportsInvalidParametersAndAppliesValidOnes()
    {
        WebAppTab page(m_server->address() + "?language=de-DE&theme=Dark&speed=100&lab=nope&class=junk&fbclid=1");
        QVERIFY2(page.waitForStart(), page.log().constData());
        QVERIFY(waitForUrl(page, "/?language=de&theme=dark"));
        QCOMPARE(page.evaluate("document.documentElement.lang").toString(), "de");
        QVERIFY(page.becomes("/lab=nope.*speed=100.*class=junk/.test(halab.places())"));
        page.saveScreenshot("web_address_mistakes");
        page.evaluate("history.pushState = () => { throw new DOMException('refused', 'SecurityError'); }");
        const int entries = page.evaluate("history.length").toInt();
        page.clickInOrder({"Cluster bauen"});
        QVERIFY(waitForUrl(page, "/?page=clusters&language=de&theme=dark"));
        QCOMPARE(page.evaluate("document.title").toString(), "Dein eigener Cluster — HA Lab");
        page.clickInOrder({"Alle Übungen"});
        QVERIFY(waitForUrl(page, "/?language=de&theme=dark"));
        QCOMPARE(page.evaluate("history.length").toInt(), entries);
    }

private:
    static bool waitForUrl(WebAppTab& page, const QString& address)
    {
        return page.becomes("location.pathname + location.search + location.hash === " + Browser::quoted(address));
    }

    std::unique_ptr<PageServer> m_server;
};

HALAB_REAL_TIME_TEST(WebAddressTest, "address")

#include "address_test.moc"
