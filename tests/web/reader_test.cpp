// Tests the web app as a screen reader uses it. Controls are found in Chromium's accessibility tree and operated by
// their default action or by keyboard, without screen coordinates.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <memory>

using namespace halab::test;

class WebScreenReaderTest : public QObject {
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

    void completesFirstExercise()
    {
        openApp("");
        QVERIFY(waitForNode("heading", "Foundations"));
        QVERIFY(waitForNode("button", "Start", "focused"));
        verifyControlsHaveNames();
        activate("button", "1, One silence for all Alertmanagers");
        QVERIFY(waitForAnnouncement("Step 1 of 4: Create a silence on alertmanager-2"));
        QVERIFY(waitForNode("heading", "Create a silence on alertmanager-2"));
        QVERIFY(find("radio", "").isEmpty()); // the choices of step 2 are not exposed yet
        QVERIFY(waitForNode("button", "New silence…, alertmanager-2"));
        activate("button", "Show everything");
        QVERIFY(waitForNode("button", "webhook"));
        activate("button", "alertmanager-2");
        activate("tab", "Silences");
        activate("button", "New silence");

        QVERIFY(waitForNode("dialog", "New silence on alertmanager-2"));
        QVERIFY(find("region", "Guide").isEmpty());
        QVERIFY(waitForNode("textbox", "Matchers", "focused"));
        for (int i = 0; i < 3; ++i)
            m_page->press("Tab", 9);
        QVERIFY(waitForNode("textbox", "Comment", "focused"));
        m_page->type("by earX");
        m_page->press("Backspace", 8);
        m_page->type(" <i>alone</i>");
        activate("button", "Create");
        QVERIFY(waitForAnnouncement("alertmanager-2 gets a new silence"));
        QVERIFY(waitForAnnouncement("The exercise pauses here"));
        activate("button", "Continue");
        activate("button", "Next step");

        activate("button", "alertmanager-1");
        activate("tab", "Silences");
        QVERIFY(waitForNode("StaticText", "by ear <i>alone</i>"));
        QVERIFY(waitForNode("radiogroup", "How did alertmanager-1 get the silence?"));
        verifyControlsHaveNames();
        activate("button", "Send a test alert");
        activate("radio", "alertmanager-2 sent it");
        for (const char* name : {"Next step", "Expire silence", "Next step", "Send a test alert", "Show the result"})
            activate("button", name);
        QVERIFY(waitForNode("StaticText", "Passed: 100 of 100 points"));
        QVERIFY(waitForAnnouncement("Finished: 100 of 100 points"));
    }

    void doesNotInterpretMarkupInNames()
    {
        const QString name = "<img src=x onerror=alert(1)>";
        const QTemporaryDir folder;
        writeFile(folder.filePath("alertmanager.yml"),
            "route: {receiver: '" + name.toUtf8() + "'}\nreceivers: [{name: '" + name.toUtf8() + "'}]\n");
        openApp("?language=de");
        QVERIFY(waitForNode("button", "Starten"));
        QCOMPARE(m_page->evaluate("document.documentElement.lang").toString(), "de");
        // Qt's own accessibility bridge would insert names as markup. Its enable button is unreachable, and must do
        // nothing if clicked anyway.
        m_page->evaluate("window.qt = document.getElementById('qt-shadow-container').shadowRoot;"
                         "qt.querySelector('.qt-window-a11y-container button').click()");
        m_page->drop({folder.filePath("alertmanager.yml")}, 600, 400);
        QVERIFY(eventually([&] { return QJsonDocument(fetchAccessibilityTree()).toJson().contains(name.toUtf8()); },
            WebAppTab::timeoutMs));
        QCOMPARE(m_page
                     ->evaluate("document.querySelectorAll('#reader img').length +"
                                "qt.querySelectorAll('.qt-window-a11y-container *').length")
                     .toInt(-1),
            0);
    }

private:
    void openApp(const QString& query)
    {
        m_page = std::make_unique<WebAppTab>(m_server->address() + query);
        QVERIFY2(m_page->waitForStart(), m_page->log().constData());
        m_page->call("Accessibility.enable", {});
        m_announcements.clear();
    }

    static bool hasState(const QJsonValue& node, const QString& state)
    {
        const auto states = node["properties"].toArray();
        return std::ranges::any_of(states, [&](const QJsonValue& property) {
            return property["name"] == state && property["value"]["value"].toVariant().toBool();
        });
    }
    static QString nameOf(const QJsonValue& node) { return node["name"]["value"].toString(); }

    /// Returns all nodes of the accessibility tree, and adds the text of live regions to m_announcements.
    QJsonArray fetchAccessibilityTree()
    {
        auto tree = m_page->call("Accessibility.getFullAXTree", {})["nodes"].toArray();
        QSet<QString> live; // a parent comes before its children
        for (const QJsonValue node : tree) {
            if (hasState(node, "live") || live.contains(node["parentId"].toString())) {
                live << node["nodeId"].toString();
                m_announcements << nameOf(node);
            }
        }
        return tree;
    }

    /// Returns the first enabled accessibility node that has `role` and a name starting with `name`. If `state` is
    /// given, such as "focused", the node must also have that state. Returns an empty object if no node matches.
    QJsonObject find(const QString& role, const QString& name, const QString& state = {})
    {
        for (const QJsonValue node : fetchAccessibilityTree())
            if (!node["ignored"].toBool() && node["role"]["value"] == role && nameOf(node).startsWith(name) &&
                !hasState(node, "disabled") && (state.isEmpty() || hasState(node, state)))
                return node.toObject();
        return {};
    }
    bool waitForNode(const QString& role, const QString& name, const QString& state = {})
    {
        return eventually([&] { return !find(role, name, state).isEmpty(); }, WebAppTab::timeoutMs);
    }
    bool waitForAnnouncement(const QString& text)
    {
        const auto containsText = [&](const QString& sentence) { return sentence.contains(text); };
        return eventually(
            [&] { return !fetchAccessibilityTree().isEmpty() && std::ranges::any_of(m_announcements, containsText); },
            WebAppTab::timeoutMs);
    }

    /// Waits for the node and triggers its default action, as a screen reader would. The DevTools protocol has no
    /// command for that, so this function calls click() on the element, as Chromium does.
    void activate(const QString& role, const QString& name)
    {
        QJsonObject node;
        QVERIFY2(eventually([&] { return !(node = find(role, name)).isEmpty(); }, WebAppTab::timeoutMs),
            qPrintable("there is no " + name));
        const auto element = m_page->call("DOM.resolveNode", {{"backendNodeId", node["backendDOMNodeId"]}});
        m_page->call("Runtime.callFunctionOn",
            {{"objectId", element["object"]["objectId"]}, {"functionDeclaration", "function () { this.click(); }"}});
    }

    void verifyControlsHaveNames()
    {
        const QStringList controls{"button", "textbox", "radio", "checkbox", "tab", "combobox", "menuitem", "Canvas"};
        for (const QJsonValue node : fetchAccessibilityTree())
            if (!node["ignored"].toBool() && controls.contains(node["role"]["value"].toString()))
                QVERIFY2(!nameOf(node).isEmpty() && nameOf(node) != "Enable Screen Reader",
                    QJsonDocument(node.toObject()).toJson().constData());
    }

    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<WebAppTab> m_page;
    QSet<QString> m_announcements;
};

HALAB_REAL_TIME_TEST(WebScreenReaderTest, "reader")

#include "reader_test.moc"
