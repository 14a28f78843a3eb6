// Tests that share links created on the desktop reproduce the same trace in Chromium and Firefox. The page shows the
// digest of its own run, which must equal the desktop's.

#include "analysis/cluster/cluster.h"
#include "share/link_text.h"
#include "support/real_time.h"
#include "support/sample_links.h"
#include "web/built_page.h"
#include "web/open_page.h"
#include "web/page_server.h"

#include <QTemporaryDir>

namespace halab::test {

class WebLinksTest : public QObject {
    Q_OBJECT

    /// Returns a JavaScript function that opens each link through the URL fragment and collects the digest texts that
    /// the page shows. It can run in the page or in its parent frame.
    static QString visit()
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
    QString fragments() const
    {
        QJsonArray all;
        for (const auto& one : m_links)
            all << QString::fromStdString(one.fragment);
        return QString::fromUtf8(QJsonDocument(all).toJson(QJsonDocument::Compact));
    }
    QString first() const { return u'#' + QString::fromStdString(m_links.front().fragment); }
    void compare(const QJsonArray& said) const
    {
        QCOMPARE(std::size_t(said.size()), m_links.size());
        for (std::size_t i = 0; i < m_links.size(); ++i) {
            const auto text = said[qsizetype(i)].toString();
            QVERIFY2(text.contains(QString::fromStdString(links::digestText(m_links[i].link.digest))),
                qPrintable(QString::fromStdString(m_links[i].title) + ": " + text));
        }
    }

    std::vector<links::MadeLink> m_links;

private Q_SLOTS:
    void initTestCase()
    {
        if (const auto* lack = whatThePageLacks())
            QSKIP(lack);
        using lab::journal::Perform, lab::journal::Place;
        using namespace std::chrono_literals;
        auto cluster = links::clusterDraft("cluster", deploy::buildCluster({}).files, 5);
        m_links = {madeLink(links::stepDraft(courseLab("silence-sync"), 42, "expire")), madeLink(cluster),
            madeLink(solvedDraft("one-label-too-many"))};
        cluster.kind = links::Kind::Moment; // exercises random jitter, loss and duplication
        cluster.until = Place::endOf(90s);
        cluster.journal.entries = {{Place::endOf(5s),
                                       Perform{{.fault = "link",
                                           .node = "alertmanager-1",
                                           .other = "alertmanager-2",
                                           .link = {.delay = 20ms, .jitter = 15ms, .loss = 0.3, .duplication = 0.1}}}},
            {Place::endOf(20s),
                lab::journal::Fire{{.nodes = {"alertmanager-1", "alertmanager-2"}, .labels = {{"alertname", "A"}}}}},
            {Place::endOf(40s), Perform{{.fault = "kill", .node = "prometheus-1", .other = {}}}}};
        m_links.push_back(madeLink(cluster));
        m_links.push_back(madeLink(pairFindingDraft()));
    }

    void chromiumHasTheSameTraces()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        const PageServer server(builtForBrowsers("page"));
        OpenPage page(server.address() + first());
        QVERIFY(page.hasStarted());
        page.evaluate("void (" + visit() + ")(window, " + fragments() + ").then((all) => { window.said = all; })");
        QVERIFY(page.becomes("window.said", OpenPage::patience));
        compare(page.evaluate("window.said").toArray());
        QVERIFY(page.sees("What the link says"));
        QCOMPARE(page.evaluate("location.hash.slice(1)").toString().toStdString(), m_links.back().fragment);
        page.keepPicture("web_link");
        page.evaluate("location.hash = location.hash.slice(0, 300)");
        QVERIFY(page.sees("The link is incomplete"));
    }

    /// A wrapper page collects the digests and posts them to the test. HA Lab runs in German here.
    void firefoxHasTheSameTraces()
    {
        const auto firefox = installed("firefox-esr").isEmpty() ? installed("firefox") : installed("firefox-esr");
        if (firefox.isEmpty())
            QSKIP("firefox is not installed");
        QTcpServer listener;
        QVERIFY(listener.listen(QHostAddress::LocalHost));
        const QTemporaryDir folder, profile;
        for (const auto& file : QDir(builtForBrowsers("page")).entryInfoList(QDir::Files))
            QVERIFY(QFile::link(file.absoluteFilePath(), folder.filePath(file.fileName())));
        writeFile(folder.filePath("around.html"),
            QString("<!doctype html><iframe width=1200 height=700 src='index.html?language=de" + first() +
                "'></iframe><script>" + "onload = () => (" + visit() + ")(frames[0], " + fragments() +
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
            2 * OpenPage::patience));
        compare(QJsonDocument::fromJson(request.mid(request.indexOf("\r\n\r\n"))).array());
    }
};

HALAB_REAL_TIME_TEST(WebLinksTest, "links")

} // namespace halab::test

#include "links_test.moc"
