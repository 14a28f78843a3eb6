// Tests that share links created on the desktop reproduce the same trace in Chromium and Firefox. The page shows the
// digest of its own run, which must equal the desktop's.

#include "convert/cluster.h"
#include "share/link_text.h"
#include "support/real_time.h"
#include "support/sample_links.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <QTemporaryDir>

namespace halab::test {

class WebLinksTest : public QObject {
    Q_OBJECT

    /// Returns the source of a JavaScript function `async (page, fragments)`. The function visits each link fragment in
    /// the window `page`, and returns the digest text shown for each. The first link must already be open. `page` may
    /// be the caller's own window or a child frame.
    static QString visitLinksScript()
    {
        return QStringLiteral(
            "async (page, fragments) => {"
            "  const said = () => JSON.parse(page.halab?.places?.() ?? '[]').map((one) => one.name)"
            "    .find((name) => /\\b[0-9a-f]{16}\\b/.test(name)) ?? '';"
            "  const all = [];"
            "  for (const fragment of fragments) {"
            "    if (all.length > 0) page.location.hash = fragment;"
            "    while (said() === '' || said() === all.at(-1)) await new Promise((done) => setTimeout(done, 200));"
            "    all.push(said());"
            "  }"
            "  return all;"
            "}");
    }
    QString fragmentsJson() const
    {
        QJsonArray array;
        for (const auto& link : m_links)
            array << QString::fromStdString(link.fragment);
        return QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
    }
    QString firstFragment() const { return u'#' + QString::fromStdString(m_links.front().fragment); }
    void verifyDigests(const QJsonArray& displayedTexts) const
    {
        QCOMPARE(std::size_t(displayedTexts.size()), m_links.size());
        for (std::size_t i = 0; i < m_links.size(); ++i) {
            const auto text = displayedTexts[qsizetype(i)].toString();
            QVERIFY2(text.contains(QString::fromStdString(share::formatDigest(m_links[i].link.traceDigest))),
                qPrintable(QString::fromStdString(m_links[i].title) + ": " + text));
        }
    }

    std::vector<share::CreatedLink> m_links;

private Q_SLOTS:
    void initTestCase()
    {
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
        using lab::journal::CommandInput, lab::journal::JournalPosition;
        using namespace std::chrono_literals;
        auto cluster = share::makeClusterDraft("cluster", convert::buildCluster({}).files, 5);
        m_links = {makeLinkOrAbort(share::makeStepDraft(recordedCourseLab("silence-sync"), 42, "expire")),
            makeLinkOrAbort(cluster), makeLinkOrAbort(solvedExerciseLinkDraft("one-label-too-many"))};
        cluster.kind = share::ShareLinkKind::Moment; // exercises random jitter, loss and duplication
        cluster.until = JournalPosition::endOf(90s);
        cluster.journal.entries = {{JournalPosition::endOf(5s),
                                       CommandInput{{.fault = "link",
                                           .node = "alertmanager-1",
                                           .otherNode = "alertmanager-2",
                                           .link = {.delay = 20ms, .jitter = 15ms, .loss = 0.3, .duplication = 0.1}}}},
            {JournalPosition::endOf(20s),
                lab::journal::FireAlertInput{
                    {.nodes = {"alertmanager-1", "alertmanager-2"}, .labels = {{"alertname", "A"}}}}},
            {JournalPosition::endOf(40s), CommandInput{{.fault = "kill", .node = "prometheus-1", .otherNode = {}}}}};
        m_links.push_back(makeLinkOrAbort(cluster));
        m_links.push_back(makeLinkOrAbort(flawedPairFindingDraft()));
    }

    void chromiumHasTheSameTraces()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        const PageServer server(webBuildPath("page"));
        WebAppTab page(server.address() + firstFragment());
        QVERIFY(page.waitForStart());
        page.evaluate(
            "void (" + visitLinksScript() + ")(window, " + fragmentsJson() + ").then((all) => { window.said = all; })");
        QVERIFY(page.becomes("window.said", int(m_links.size()) * WebAppTab::timeoutMs));
        verifyDigests(page.evaluate("window.said").toArray());
        QVERIFY(page.waitForWidget("What the link says"));
        QCOMPARE(page.evaluate("location.hash.slice(1)").toString().toStdString(), m_links.back().fragment);
        page.saveScreenshot("web_link");
        page.evaluate("location.hash = location.hash.slice(0, 300)");
        QVERIFY(page.waitForWidget("The link is incomplete"));
    }

    /// Replaying share links in Firefox must give the expected event traces, which are compared by digest. A wrapper
    /// page collects the digests and posts them to the test. HA Lab runs in German in this test.
    void firefoxHasTheSameTraces()
    {
        const auto firefox = findInstalledProgram("firefox-esr").isEmpty() ? findInstalledProgram("firefox")
                                                                           : findInstalledProgram("firefox-esr");
        if (firefox.isEmpty())
            QSKIP("firefox is not installed");
        QTcpServer listener;
        QVERIFY(listener.listen(QHostAddress::LocalHost));
        const QTemporaryDir folder, profile;
        for (const auto& file : QDir(webBuildPath("page")).entryInfoList(QDir::Files))
            QVERIFY(QFile::link(file.absoluteFilePath(), folder.filePath(file.fileName())));
        writeFile(folder.filePath("around.html"),
            QString("<!doctype html><iframe width=1200 height=700 src='index.html?language=de" + firstFragment() +
                "'></iframe><script>" + "onload = () => (" + visitLinksScript() + ")(frames[0], " + fragmentsJson() +
                ").then((all) => fetch('http://" + local(listener.serverPort()) +
                "/', {method: 'POST', mode: 'no-cors', body: JSON.stringify(all) + '\\n'}));</script>")
                .toUtf8());
        // Send Firefox's background requests to a proxy that does not exist.
        writeFile(profile.filePath("user.js"),
            "user_pref('network.proxy.type', 1);\nuser_pref('network.proxy.socks', '127.0.0.1');\n"
            "user_pref('network.proxy.socks_remote_dns', true);\nuser_pref('network.proxy.failover_direct', false);\n"
            "user_pref('network.proxy.allow_bypass', false);\nuser_pref('network.proxy.socks_port', " +
                QByteArray::number(freePort()) + ");\n");
        const PageServer server(folder.path());
        const Program browser(
            firefox, {"--headless", "--no-remote", "--profile", profile.path(), server.address() + "around.html"});
        QByteArray request;
        QTcpSocket* socket = nullptr;
        QVERIFY(eventually(
            [&] {
                socket = socket ? socket : listener.nextPendingConnection();
                request += socket ? socket->readAll() : QByteArray();
                return request.endsWith("]\n");
            },
            2 * WebAppTab::timeoutMs));
        verifyDigests(QJsonDocument::fromJson(request.mid(request.indexOf("\r\n\r\n"))).array());
    }
};

HALAB_REAL_TIME_TEST(WebLinksTest, "links")

} // namespace halab::test

#include "links_test.moc"
