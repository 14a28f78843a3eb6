// Tests the static file server: content types, precompressed variants and caching. The server must refuse hidden files
// and files outside its folder.

#include "host/http/client.h"
#include "host/web/static_files.h"
#include "host/worlds.h"
#include "support/registry.h"

#include <QDir>
#include <QFile>
#include <QObject>
#include <QTemporaryDir>

#include <vector>

using namespace halab;
using namespace halab::test;

class StaticFilesTest : public QObject {
    Q_OBJECT

    static constexpr std::chrono::seconds idleTimeout{50};

    QTemporaryDir m_folder;
    /// An offset that is added to the machine's steady clock to simulate the passage of time.
    Duration m_clockOffset{};
    std::unique_ptr<MachineHost> m_machine;
    std::unique_ptr<web::StaticFiles> m_files;
    std::unique_ptr<http::Server> m_server;

    void writeTestFile(const QString& name, const QByteArray& bytes) const
    {
        QFile file(m_folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(bytes), bytes.size());
    }

    http::ClientRequest requestFor(const QString& path, http::Headers headers = {}) const
    {
        http::ClientRequest request;
        request.url = {.scheme = "http",
            .userInfo = {},
            .host = "127.0.0.1",
            .port = m_server->address().port,
            .path = path.toStdString(),
            .query = {},
            .fragment = {}};
        request.headers = std::move(headers);
        return request;
    }

    /// Sends `request` and waits for the response. Returns a response with status 0 if the request fails or takes more
    /// than 20 s.
    http::Response fetch(http::ClientRequest request) const
    {
        http::Client client(m_machine->host());
        std::optional<Result<http::Response>> result;
        const auto call =
            client.send(std::move(request), [&](const Result<http::Response>& response) { result = response; });
        const bool hasArrived = QTest::qWaitFor([&] { return result.has_value(); }, 20'000);
        return hasArrived && *result ? **result : http::Response{.status = 0, .headers = {}, .body = {}};
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_machine = makeMachineHost({.steady = [this] { return steadyTime() + m_clockOffset; }});
        QVERIFY(QDir(m_folder.path()).mkpath("page/.git"));
        QVERIFY(QDir(m_folder.path()).mkpath("page/fonts"));
        QVERIFY(QDir(m_folder.path()).mkpath("page-of-somebody"));
        writeTestFile("secret.txt", "secret");
        writeTestFile("page-of-somebody/secret.txt", "secret");
        writeTestFile("page/index.html", "<title>page</title>");
        writeTestFile("page/halab.js", "plain");
        writeTestFile("page/halab.js.gz", "gzip");
        writeTestFile("page/halab.js.br", "brotli");
        writeTestFile("page/halab.wasm", "wasm");
        writeTestFile("page/only.json.gz", "packed");
        writeTestFile("page/.env", "secret");
        writeTestFile("page/.git/config", "secret");
        writeTestFile("page/fonts/a b.ttf", "font");
        writeTestFile("page/odd", "odd");
        QVERIFY(QFile::link(m_folder.filePath("secret.txt"), m_folder.filePath("page/out.txt")));
        QVERIFY(QFile::link(m_folder.filePath("page/odd"), m_folder.filePath("page/in.txt")));
        m_files = std::make_unique<web::StaticFiles>(m_machine->host().disk(), m_folder.filePath("page").toStdString());
        const http::Limits limits{.idleTimeout = idleTimeout};
        auto server = http::Server::listen(
            m_machine->host(), {IpAddress::v4(127, 0, 0, 1), 0},
            [this](
                const http::Request& request, const http::Responder& responder) { m_files->serve(request, responder); },
            limits);
        QVERIFY(server);
        m_server = std::move(*server);
    }

    void cleanupTestCase()
    {
        m_server.reset();
        m_files.reset();
        m_machine.reset();
    }

    void servesFileWithTypeAndEncoding_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("accepted");
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("coding");
        QTest::addColumn<QString>("body");
        const auto addRow = [](const char* path, const char* accepted, const char* type, const char* coding,
                                const char* body) {
            QTest::addRow("%s %s", path, accepted) << path << accepted << type << coding << body;
        };
        const char* script = "text/javascript; charset=utf-8";
        addRow("/", "gzip", "text/html; charset=utf-8", "", "<title>page</title>");
        addRow("/index.html?lab=silence-sync", "", "text/html; charset=utf-8", "", "<title>page</title>");
        addRow("/halab.js", "", script, "", "plain");
        addRow("/halab.js", "deflate, gzip", script, "gzip", "gzip");
        addRow("/halab.js", "gzip, deflate, br", script, "br", "brotli");
        addRow("/halab.js", "br;q=0, gzip;q=0.5", script, "gzip", "gzip");
        addRow("/halab.js", "br;q=0.0, identity", script, "", "plain");
        addRow("/halab.wasm", "gzip, br", "application/wasm", "", "wasm");
        addRow("/only.json", "gzip", "application/json", "gzip", "packed");
        addRow("/fonts/a%20b.ttf", "", "font/ttf", "", "font");
        addRow("/odd", "", "application/octet-stream", "", "odd");
        addRow("/in.txt", "", "text/plain; charset=utf-8", "", "odd");
    }
    void servesFileWithTypeAndEncoding()
    {
        QFETCH(QString, path);
        QFETCH(QString, accepted);
        auto request = requestFor(path.section('?', 0, 0), {{"Accept-Encoding", accepted.toStdString()}});
        request.url.query = path.section('?', 1).toStdString();
        const auto response = fetch(request);
        QCOMPARE(response.status, 200);
        QTEST(QString::fromStdString(response.headers.value("Content-Type")), "type");
        QTEST(QString::fromStdString(response.headers.value("Content-Encoding")), "coding");
        QTEST(QString::fromStdString(response.body), "body");
        QCOMPARE(response.headers.value("X-Content-Type-Options"), std::string("nosniff"));
        request.method = "HEAD";
        const auto head = fetch(request);
        QCOMPARE(head.status, 200);
        QCOMPARE(head.headers.value("Content-Length"), std::to_string(response.body.size()));
    }

    void rejectsMissingHiddenAndOutsidePaths_data()
    {
        QTest::addColumn<QString>("path");
        for (const char* path :
            {"/missing", "/../secret.txt", "/%2e%2e/secret.txt", "/..%2fsecret.txt", "/fonts/../../secret.txt",
                "/fonts/../halab.js", "/%2e%2e%5csecret.txt", "/..\\secret.txt", "/../page-of-somebody/secret.txt",
                "/out.txt", "/.env", "/.git/config", "/fonts", "/fonts/", "//halab.js", "/halab.js/",
                "/halab.js%00.png", "/halab.js%0a", "/%zz", "/%", "/only.json", "/./halab.js"})
            QTest::newRow(path) << path;
    }
    void rejectsMissingHiddenAndOutsidePaths()
    {
        QFETCH(QString, path);
        const auto response = fetch(requestFor(path));
        QVERIFY2(response.status == 404 || response.status == 400, qPrintable(QString::number(response.status)));
        QVERIFY(!QString::fromStdString(response.body).contains("secret"));
    }

    void allowsOnlyGetAndHead_data()
    {
        QTest::addColumn<QString>("method");
        for (const char* method : {"POST", "PUT", "DELETE", "OPTIONS", "PROPFIND"})
            QTest::newRow(method) << method;
    }
    void allowsOnlyGetAndHead()
    {
        QFETCH(QString, method);
        auto request = requestFor("/halab.js");
        request.method = method.toStdString();
        const auto response = fetch(request);
        QCOMPARE(response.status, 405);
        QCOMPARE(response.headers.value("Allow"), std::string("GET, HEAD"));
    }

    void returnsNotModifiedForMatchingEtag()
    {
        writeTestFile("page/news.txt", "old");
        const auto first = fetch(requestFor("/news.txt"));
        const auto tag = first.headers.value("ETag");
        QVERIFY(!tag.empty());
        const http::Headers conditionalHeaders{{"If-None-Match", "\"x\", W/" + tag}};
        const auto second = fetch(requestFor("/news.txt", conditionalHeaders));
        QCOMPARE(second.status, 304);
        QVERIFY(second.body.empty());
        writeTestFile("page/news.txt", "newer");
        const auto third = fetch(requestFor("/news.txt", conditionalHeaders));
        QCOMPARE(third.status, 200);
        QCOMPARE(third.body, std::string("newer"));
    }

    /// A whole class opens the page at once. Responses beyond the in-flight byte limit must wait, and then complete.
    void completesDownloadsBeyondInFlightLimit()
    {
        constexpr int bytes = 8 * 1024 * 1024, count = 20;
        static_assert(std::size_t{bytes} * count > 2 * web::StaticFiles::inFlightBytesMax);
        const QByteArray large(bytes, 'x');
        writeTestFile("page/large.data", large);
        http::Client client(m_machine->host());
        std::vector<Call> calls;
        int complete = 0, ended = 0;
        for (int i = 0; i < count; ++i)
            calls.push_back(client.send(requestFor("/large.data"), [&](const Result<http::Response>& response) {
                ++ended;
                complete += response && response->status == 200 && response->body.size() == std::size_t{bytes};
            }));
        calls[3].reset(); // a closed tab must not block the other clients
        calls[7].reset();
        QVERIFY(QTest::qWaitFor([&] { return ended == count - 2; }, 60'000));
        QCOMPARE(complete, count - 2);
    }

    /// A large response over a slow link outlasts the idle timeout. The connection must still serve the next request.
    void slowReaderDoesNotHitIdleTimeout()
    {
        constexpr std::size_t bytes = 40 * 1024 * 1024;
        writeTestFile("page/larger.data", QByteArray(qsizetype(bytes), 'x'));
        std::size_t bytesRead = 0;
        std::string lastChunk;
        std::unique_ptr<Stream> stream;
        const auto onData = [&](std::string_view chunk) {
            bytesRead += chunk.size();
            lastChunk = chunk;
            m_clockOffset += std::chrono::milliseconds{200}; // a chunk has at most 64 kB
        };
        const auto call = m_machine->host().network().dial(
            m_server->address(), patience, [&](Result<std::unique_ptr<Stream>> connection) {
                QVERIFY(connection);
                stream = std::move(*connection);
                stream->write("GET /larger.data HTTP/1.1\r\nHost: x\r\n\r\n");
                stream->listen({.data = onData, .closed = {}});
            });
        QVERIFY(QTest::qWaitFor([&] { return bytesRead > bytes; }, 60'000));
        QVERIFY2(m_clockOffset > 2 * idleTimeout, "this was no slow reader");
        stream->write("GET /halab.js HTTP/1.1\r\nHost: x\r\n\r\n");
        QVERIFY(QTest::qWaitFor([&] { return lastChunk.ends_with("plain"); }, 20'000));
    }
};

HALAB_TEST(StaticFilesTest, "static_files")
#include "static_files_test.moc"
