// Tests the web app as a screen reader uses it. Controls are found in Chromium's accessibility tree and operated by
// their default action or by keyboard, without screen coordinates.

#include "support/real_time.h"
#include "web/built_page.h"
#include "web/open_page.h"
#include "web/page_server.h"

#include <memory>

using namespace halab::test;

class WebReaderTest : public QObject {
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

    void theFirstExercise()
    {
        open("");
        QVERIFY(finds("heading", "Foundations"));
        QVERIFY(finds("button", "Start", "focused"));
        verifyNames();
        press("button", "1, One silence for all Alertmanagers");
        QVERIFY(hears("Step 1 of 4: Create a silence on alertmanager-2"));
        QVERIFY(finds("heading", "Create a silence on alertmanager-2"));
        QVERIFY(find("radio", "").isEmpty()); // the choices of step 2 are not exposed yet
        press("button", "alertmanager-2");
        press("tab", "Silences");
        press("button", "New silence");

        QVERIFY(finds("dialog", "New silence on alertmanager-2"));
        QVERIFY(find("region", "Guide").isEmpty());
        QVERIFY(finds("textbox", "Matchers", "focused"));
        for (int i = 0; i < 3; ++i)
            m_page->press("Tab", 9);
        QVERIFY(finds("textbox", "Comment", "focused"));
        m_page->type("by earX");
        m_page->press("Backspace", 8);
        m_page->type(" <i>alone</i>");
        press("button", "Create");
        QVERIFY(hears("alertmanager-2 gets a new silence"));
        QVERIFY(hears("The exercise pauses here"));
        press("button", "Continue");
        press("button", "Next step");

        press("button", "alertmanager-1");
        press("tab", "Silences");
        QVERIFY(finds("StaticText", "by ear <i>alone</i>"));
        QVERIFY(finds("radiogroup", "How did alertmanager-1 get the silence?"));
        verifyNames();
        press("radio", "alertmanager-2 sent it");
        for (const char* name : {"Next step", "Expire silence", "Next step", "Send a test alert", "Show the result"})
            press("button", name);
        QVERIFY(finds("StaticText", "Passed: 100 of 100 points"));
        QVERIFY(hears("Finished: 100 of 100 points"));
    }

    void namesFromAFileStayText()
    {
        const QString name = "<img src=x onerror=alert(1)>";
        const QTemporaryDir folder;
        writeFile(folder.filePath("alertmanager.yml"),
            "route: {receiver: '" + name.toUtf8() + "'}\nreceivers: [{name: '" + name.toUtf8() + "'}]\n");
        open("?language=de");
        QVERIFY(finds("button", "Starten"));
        QCOMPARE(m_page->evaluate("document.documentElement.lang").toString(), "de");
        // Qt's own accessibility bridge would insert names as markup. Its enable button is unreachable, and must do
        // nothing if clicked anyway.
        m_page->evaluate("window.qt = document.getElementById('qt-shadow-container').shadowRoot;"
                         "qt.querySelector('.qt-window-a11y-container button').click()");
        m_page->drop({folder.filePath("alertmanager.yml")}, 600, 400);
        QVERIFY(
            eventually([&] { return QJsonDocument(nodes()).toJson().contains(name.toUtf8()); }, OpenPage::patience));
        QCOMPARE(m_page
                     ->evaluate("document.querySelectorAll('#reader img').length +"
                                "qt.querySelectorAll('.qt-window-a11y-container *').length")
                     .toInt(-1),
            0);
    }

private:
    void open(const QString& query)
    {
        m_page = std::make_unique<OpenPage>(m_server->address() + query);
        QVERIFY2(m_page->hasStarted(), m_page->log().constData());
        m_page->call("Accessibility.enable", {});
        m_heard.clear();
    }

    static bool has(const QJsonValue& node, const QString& state)
    {
        const auto states = node["properties"].toArray();
        return std::any_of(states.begin(), states.end(),
            [&](const QJsonValue& one) { return one["name"] == state && one["value"]["value"].toVariant().toBool(); });
    }
    static QString nameOf(const QJsonValue& node) { return node["name"]["value"].toString(); }

    /// Returns all nodes of the accessibility tree, and adds the text of live regions to m_announcements.
    QJsonArray nodes()
    {
        auto all = m_page->call("Accessibility.getFullAXTree", {})["nodes"].toArray();
        QSet<QString> live; // a parent comes before its children
        for (const QJsonValue node : all) {
            if (has(node, "live") || live.contains(node["parentId"].toString())) {
                live << node["nodeId"].toString();
                m_heard << nameOf(node);
            }
        }
        return all;
    }

    /// Returns the first enabled node with `role` and, if given, `state` whose name starts with `name`, or an empty
    /// object.
    QJsonObject find(const QString& role, const QString& name, const QString& state = {})
    {
        for (const QJsonValue node : nodes())
            if (!node["ignored"].toBool() && node["role"]["value"] == role && nameOf(node).startsWith(name) &&
                !has(node, "disabled") && (state.isEmpty() || has(node, state)))
                return node.toObject();
        return {};
    }
    bool finds(const QString& role, const QString& name, const QString& state = {})
    {
        return eventually([&] { return !find(role, name, state).isEmpty(); }, OpenPage::patience);
    }
    bool hears(const QString& words)
    {
        const auto isSaid = [&](const QString& sentence) { return sentence.contains(words); };
        return eventually(
            [&] { return !nodes().isEmpty() && std::ranges::any_of(m_heard, isSaid); }, OpenPage::patience);
    }

    /// Triggers a node's default action. The DevTools protocol has no command for this, so it calls click() on the
    /// element, as Chromium does.
    void press(const QString& role, const QString& name)
    {
        QJsonObject node;
        QVERIFY2(eventually([&] { return !(node = find(role, name)).isEmpty(); }, OpenPage::patience),
            qPrintable("there is no " + name));
        const auto element = m_page->call("DOM.resolveNode", {{"backendNodeId", node["backendDOMNodeId"]}});
        m_page->call("Runtime.callFunctionOn",
            {{"objectId", element["object"]["objectId"]}, {"functionDeclaration", "function () { this.click(); }"}});
    }

    void verifyNames()
    {
        const QStringList controls{"button", "textbox", "radio", "checkbox", "tab", "combobox", "menuitem", "Canvas"};
        for (const QJsonValue node : nodes())
            if (!node["ignored"].toBool() && controls.contains(node["role"]["value"].toString()))
                QVERIFY2(!nameOf(node).isEmpty() && nameOf(node) != "Enable Screen Reader",
                    QJsonDocument(node.toObject()).toJson().constData());
    }

    std::unique_ptr<PageServer> m_server;
    std::unique_ptr<OpenPage> m_page;
    QSet<QString> m_heard;
};

HALAB_REAL_TIME_TEST(WebReaderTest, "reader")

#include "reader_test.moc"
