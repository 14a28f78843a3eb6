// Tests the web app on an emulated phone with touch input: the first pause of exercise 1, a dialog in portrait and
// landscape, and browser zoom.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <memory>

using namespace halab::test;

class WebPhoneTest : public QObject {
    Q_OBJECT

    static constexpr int portraitWidth = 390, portraitHeight = 844;

    static QList<int> tappableRoles()
    {
        return {QAccessible::Button, QAccessible::CheckBox, QAccessible::RadioButton, QAccessible::PageTab,
            QAccessible::ListItem};
    }

    void tapAt(const QJsonObject& widget)
    {
        const QJsonArray finger{QJsonObject{{"x", widget["x"]}, {"y", widget["y"]}}};
        m_page->call("Input.dispatchTouchEvent", {{"type", "touchStart"}, {"touchPoints", finger}});
        m_page->call("Input.dispatchTouchEvent", {{"type", "touchEnd"}, {"touchPoints", QJsonArray()}});
    }

    /// Taps the named widgets in order, each as soon as it is visible and has stopped moving.
    void tap(const QStringList& names)
    {
        for (const auto& name : names) {
            QJsonObject widget;
            const auto isStationary = [&] {
                const auto before = std::exchange(widget, m_page->find(name, tappableRoles()));
                return !widget.isEmpty() && widget["x"] == before["x"] && widget["y"] == before["y"];
            };
            QVERIFY2(eventually(isStationary, WebAppTab::timeoutMs), qPrintable("there is no " + name));
            QVERIFY2(widget["x"].toInt() < portraitWidth && widget["y"].toInt() < portraitHeight,
                qPrintable(name + " is out of reach"));
            tapAt(widget);
        }
    }

    /// Waits until the JavaScript `condition` holds. It can use `frame` for the dialog's window element.
    bool waitForDialog(const QString& condition)
    {
        return m_page->becomes("((frame) => Boolean(frame && (" + condition +
            ")))(document.getElementById('qt-shadow-container').shadowRoot.querySelector('.qt-window.has-border'))");
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
        m_server = std::make_unique<PageServer>(webBuildPath("page"));
        m_page = std::make_unique<WebAppTab>(m_server->address() + "?lab=silence-sync");
        QVERIFY2(m_page->waitForStart(portraitWidth, portraitHeight), m_page->log().constData());
        m_page->call("Emulation.setTouchEmulationEnabled", {{"enabled", true}});
        // Defer pointerdown until the finger is lifted. Otherwise a tap on a busy machine could last long enough to
        // open a context menu.
        m_page->evaluate("let down; addEventListener('pointerdown', (event) => { if (!event.isTrusted) return;"
                         "  down = [event.composedPath()[0], new PointerEvent('pointerdown', event)]; "
                         "event.stopImmediatePropagation();"
                         "  event.preventDefault(); }, true);"
                         "addEventListener('pointerup', () => down[0].dispatchEvent(down[1]), true)");
        QVERIFY(m_page->waitForWidget("STEP 1"));
    }
    void cleanupTestCase() { m_page.reset(); }

    void distantTapsAreNotDoubleClick()
    {
        const auto guideTab = m_page->find("Guide", tappableRoles()), topologyTab = m_page->find("Topology");
        tapAt(guideTab);
        tapAt(topologyTab);
        QVERIFY(m_page->waitForWidget("Topology of the cluster"));
    }

    /// The app must not call preventDefault() on the zoom shortcuts, or the browser would not zoom. Ctrl+1 is the
    /// control case: the app handles it and does call preventDefault().
    void leavesZoomKeysToBrowser()
    {
        tap({"Topology"});
        m_page->evaluate("window.keys = []; window.prevented = Event.prototype.preventDefault;"
                         "Event.prototype.preventDefault = function () { keys.push(this.key); prevented.call(this); }");
        for (const char* key : {"-", "0", "+", "=", "1"})
            for (const char* type : {"rawKeyDown", "keyUp"})
                m_page->call("Input.dispatchKeyEvent", {{"type", type}, {"key", key}, {"modifiers", 2}});
        QVERIFY(m_page->becomes("keys.includes('1')"));
        QCOMPARE(m_page->evaluate("Event.prototype.preventDefault = prevented; [...new Set(keys)].join('')").toString(),
            "1");
    }

    void dialogFitsInBothOrientations()
    {
        tap({"alertmanager-2", "Silences", "New silence"});
        const QString fits = "((box) => box.left >= 0 && box.top >= 0 && box.right <= innerWidth && box.bottom <= "
                             "innerHeight)(frame.getBoundingClientRect())";
        QVERIFY(waitForDialog(fits));
        QVERIFY(waitForDialog("frame.querySelector('.title-bar').firstChild.offsetWidth === 0"));
        QVERIFY(m_page->find("New silence on", {QAccessible::StaticText}).isEmpty());
        m_page->saveScreenshot("web_phone_dialog");
        m_page->setWindow(portraitHeight, portraitWidth, false);
        QVERIFY(waitForDialog("innerHeight < innerWidth && " + fits));
        m_page->setWindow(portraitWidth, portraitHeight, false);
        QVERIFY(waitForDialog("frame.offsetHeight > 400 && " + fits));
    }

    void showsPauseOnEveryTab()
    {
        tap({"Create"});
        QVERIFY(m_page->waitForWidget("Topology of the cluster")); // it has the packet
        for (const char* tab : {"alertmanager-2", "Topology", "Guide"}) {
            tap({tab});
            QVERIFY2(
                m_page->waitForWidget("alertmanager-2 has sent a gossip packet") && m_page->waitForWidget("Continue"),
                tab);
        }
        m_page->saveScreenshot("web_phone_paused");
        tap({"Continue", "Next step"});
        QVERIFY(m_page->waitForWidget("STEP 2"));
    }

private:
    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<WebAppTab> m_page;
};

HALAB_REAL_TIME_TEST(WebPhoneTest, "phone")

#include "phone_test.moc"
