// Tests persistence in a real browser: with two tabs, with storage blocked, across an update, and offline.

#include "base/zip.h"
#include "support/real_time.h"
#include "web/built_page.h"
#include "web/page_server.h"
#include "web/web_app_tab.h"

#include <memory>

using namespace halab::test;

class WebStorageTest : public QObject {
    Q_OBJECT

    static QByteArray contentOf(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Opens `url` with `script` injected before the page's own scripts. Returns true once the app has started.
    static bool startWithInjectedScript(WebAppTab& tab, const QString& script, const QString& url)
    {
        tab.call("Page.addScriptToEvaluateOnNewDocument", {{"source", script}});
        tab.call("Page.navigate", {{"url", url}});
        return tab.waitForStart();
    }

    void enableDownloads(WebAppTab& tab) const
    {
        tab.call("Browser.setDownloadBehavior", {{"behavior", "allow"}, {"downloadPath", m_downloads.path()}});
    }
    bool waitForDownload(const QString& name) const
    {
        return eventually([&] { return !contentOf(m_downloads.filePath(name)).isEmpty(); });
    }

    /// Starting on the clusters page, builds and saves a cluster, and then navigates back.
    static void saveCluster(WebAppTab& tab)
    {
        tab.clickInOrder({"Start cluster"});
        QVERIFY(tab.waitForWidget("Add a node"));
        for (const char* type : {"rawKeyDown", "keyUp"})
            tab.call("Input.dispatchKeyEvent",
                {{"type", type}, {"key", "s"}, {"code", "KeyS"}, {"windowsVirtualKeyCode", 83}, {"modifiers", 2}});
        tab.clickInOrder({"OK"});
        tab.evaluate("history.back()");
        QVERIFY(tab.waitForWidget("Recent clusters"));
    }

    /// Flushes the tab's pending writes and returns the names of the clusters in IndexedDB, sorted and separated by
    /// spaces.
    static QString storedClusters(WebAppTab& tab)
    {
        return tab
            .evaluate("halab.storage.sync().then(() => new Promise((done) => {"
                      " indexedDB.open('/home/web_user').onsuccess = ({target}) => {"
                      "  target.result.transaction('FILE_DATA').objectStore('FILE_DATA').getAllKeys().onsuccess ="
                      "   ({target}) => done(target.result.flatMap((path) =>"
                      "    /saved.([^/]*).lab.yaml$/.exec(path)?.[1] ?? []).sort().join(' ')); }; }))")
            .toString();
    }

    QTemporaryDir m_downloads;

private Q_SLOTS:
    void initTestCase()
    {
        if (installedBrowser().isEmpty())
            QSKIP("chromium is not installed");
        if (const auto* skipReason = webBuildSkipReason())
            QSKIP(skipReason);
    }

    void twoTabsPreserveEachOthersClusters()
    {
        const PageServer server(webBuildPath("page"));
        const auto url = server.address() + "?page=clusters";
        WebAppTab first("about:blank");
        enableDownloads(first);
        QVERIFY(startWithInjectedScript(first, // seeds a file in the first release's storage format
            "navigator.storage.persist = async () => window.hasAsked = true;"
            "indexedDB.open('/home/web_user', 21).onupgradeneeded = ({target}) => {"
            " const files = target.result.createObjectStore('FILE_DATA'); files.createIndex('timestamp', 'timestamp');"
            " files.put({timestamp: new Date(1e12), mode: 33188, contents: Uint8Array.of(111, 107)},"
            "  '/home/web_user/.local/share/halab/saved/old/lab.yaml'); };",
            url));
        const QString legacyPath = "'/home/web_user/.local/share/halab/saved/old/lab.yaml'";
        QCOMPARE(first.evaluate("halab.FS.readFile(" + legacyPath + ", {encoding: 'utf8'})").toString(), "ok");
        QVERIFY(!first.evaluate("!!window.hasAsked").toBool());
        WebAppTab second(first, url);
        QVERIFY(second.waitForStart());

        saveCluster(first);
        QVERIFY(first.becomes("window.hasAsked"));
        QCOMPARE(storedClusters(first), "cluster old");
        second.evaluate("Object.defineProperty(navigator, 'vendor', {value: ''});" // as in Firefox, which would prompt
                        "navigator.storage.persist = async () => window.hasAsked = true; 0");
        saveCluster(second);
        QCOMPARE(storedClusters(second), "cluster cluster-2 old");
        QVERIFY(!second.evaluate("!!window.hasAsked").toBool());
        second.evaluate("halab.FS.unlink(" + legacyPath + ")");
        QCOMPARE(storedClusters(second), "cluster cluster-2");
        QCOMPARE(storedClusters(first), "cluster cluster-2");

        QVERIFY(waitForDownload("cluster-2.zip")); // the app must be able to reopen the downloaded archive
        first.drop({m_downloads.filePath("cluster-2.zip")}, 600, 400);
        QVERIFY(first.waitForWidget("Add a node"));
        first.evaluate("history.back()");
        QVERIFY(first.waitForWidget("cluster-2, a saved cluster"));

        second.evaluate("IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); };"
                        "halab.FS.writeFile('/home/web_user/large', 'x'); halab.storage.sync()");
        QVERIFY(second.waitForWidget("This browser could not store your last change"));
        second.saveScreenshot("web_storage_full");
    }

    void importsAndExportsProgressWhenStorageIsBlocked()
    {
        const PageServer server(webBuildPath("page"));
        WebAppTab tab("about:blank");
        enableDownloads(tab);
        QVERIFY(startWithInjectedScript(tab,
            "const deny = {get() { throw new DOMException('denied', 'SecurityError'); }, configurable: true};"
            "for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'BroadcastChannel'])"
            " Object.defineProperty(window, name, deny);"
            "Object.defineProperties(navigator, {serviceWorker: deny, cookieEnabled: {value: false, configurable: "
            "true}});",
            server.address()));
        QVERIFY(tab.waitForWidget("This browser blocks HA Lab's storage"));
        tab.saveScreenshot("web_storage_denied");

        const QByteArray progress = "{\"halab_progress\":1,\"labs\":{\"silence-sync\":{\"score\":85,\"finished\":true,"
                                    "\"finished_at\":\"2026-01-02T03:04:05Z\"}}}\n";
        writeFile(m_downloads.filePath("brought.json"), progress);
        tab.drop({m_downloads.filePath("brought.json")}, 600, 400);
        QVERIFY(tab.waitForWidget("The file has brought your progress in 1 exercise"));
        tab.clickInOrder({"OK", "Save progress", "OK", "Dismiss"});
        QVERIFY(waitForDownload("halab-progress.json"));
        QCOMPARE(contentOf(m_downloads.filePath("halab-progress.json")), progress);

        const auto zip = halab::makeZipArchive(
            {{.name = "mine/compose.yaml", .bytes = "services: {from-the-zip: {image: 'prom/prometheus:v2.42.0'}}\n"}});
        writeFile(m_downloads.filePath("mine.zip"), QByteArray::fromStdString(zip));
        tab.drop({m_downloads.filePath("mine.zip")}, 600, 400);
        QVERIFY(tab.waitForWidget("from-the-zip"));
        QVERIFY(tab.find("This browser").isEmpty()); // the warning is shown only once
    }

    void updateReplacesCacheAndWorksOffline()
    {
        const QTemporaryDir folder;
        for (const auto& file : QDir(webBuildPath("page")).entryInfoList(QDir::Files))
            QVERIFY(QFile::copy(file.filePath(), folder.filePath(file.fileName())));
        const auto oldData = QDir(folder.path()).entryList({"halab.*.data.gz"}).value(0);
        const auto programBytes = QDir(folder.path()).entryInfoList({"halab.*.wasm.gz"}).value(0).size();
        const auto isCachedScript = [](const QString& name) {
            return "caches.match('" + name + "', {cacheName: 'halab /course/'}).then((copy) => !!copy)";
        };
        auto server = std::make_unique<PageServer>(folder.path());
        WebAppTab tab(server->address() + "course/?language=en");
        QVERIFY(tab.waitForStart());
        QVERIFY(tab.evaluate("navigator.serviceWorker.ready.then(() => " + isCachedScript(oldData) + ")").toBool());
        tab.evaluate("caches.open('halab /other/').then((cache) => cache.put('/other/a', new Response('')))");

        QVERIFY(QFile::rename(folder.filePath(oldData), folder.filePath("halab.new.data.gz")));
        const auto index = folder.filePath("index.html");
        writeFile(index, contentOf(index).replace(oldData.toUtf8(), "halab.new.data.gz"));
        QVERIFY(tab.reload());
        QVERIFY(eventually([&] { return !tab.evaluate(isCachedScript(oldData)).toBool(true); }));
        QVERIFY2(server->bytesSent() < 2 * programBytes, "the program has come only once");
        QVERIFY(tab.evaluate("caches.match('/other/a').then((copy) => !!copy)").toBool());
        QVERIFY(!tab.evaluate(isCachedScript("class/1")).toBool(true));

        server.reset();
        QVERIFY(tab.reload());
        QVERIFY(tab.waitForWidget("The course"));
        QVERIFY(tab.evaluate("document.body.innerHTML.includes('halab.new.data.gz')").toBool());
    }
};

HALAB_REAL_TIME_TEST(WebStorageTest, "storage")

#include "storage_test.moc"
