// Tests which raw responses the HTTP client accepts, and the error messages with which it rejects the others.

#include "host/http/client.h"
#include "host/worlds.h"
#include "support/raw_response_cases.h"
#include "support/registry.h"

#include <QObject>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class HttpAnswersTest : public QObject {
    Q_OBJECT

    /// Returns the error that a scrape would report, with common prefixes shortened, or an empty string on success.
    static std::string scrapeErrorOf(const Result<http::Response>& response)
    {
        static const std::string urlPrefix = "Get \"http://server:9090/\": ",
                                 brokenPrefix = "net/http: HTTP/1.x transport connection broken: ";
        if (response && response->status != 200)
            return "server returned HTTP status " + response->statusLine;
        if (response)
            return response->bodyError ? response->bodyError->message : "";
        auto text = response.error().message;
        if (text.starts_with(urlPrefix))
            text.erase(0, urlPrefix.size());
        return text.starts_with(brokenPrefix) ? text.replace(0, brokenPrefix.size(), "broken: ") : text;
    }

    /// Sends a GET to a server that writes `bytes` in chunks of `chunkSize` and then closes the connection. Returns the
    /// error as formatted by scrapeErrorOf(), or an empty string on success.
    static std::string scrapeRawResponse(const std::string& bytes, std::size_t chunkSize)
    {
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        auto& client = world->addHost({.name = "client"});
        std::unique_ptr<Stream> peer;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            peer = std::move(stream);
            peer->listen({.data =
                              [&](auto) {
                                  for (std::size_t at = 0; at < bytes.size(); at += chunkSize)
                                      peer->write(bytes.substr(at, chunkSize));
                                  peer->close();
                              },
                .closed = {}});
        });
        http::Client http(client);
        http::ClientRequest request;
        request.url = *parseUrl("http://server:9090/");
        request.acceptGzip = true;
        std::optional<Result<http::Response>> result;
        const auto call = http.send(std::move(request), [&](auto response) { result = std::move(response); });
        return world->runUntil([&] { return result.has_value(); }, patience) ? scrapeErrorOf(*result) : "no answer";
    }

private Q_SLOTS:
    void acceptsOrRejectsRawResponse_data()
    {
        QTest::addColumn<int>("row");
        for (int row = 0; const auto& response : rawResponseCases())
            QTest::newRow(response.name) << row++;
    }
    void acceptsOrRejectsRawResponse()
    {
        QFETCH(int, row);
        const auto& response = rawResponseCases()[static_cast<std::size_t>(row)];
        QCOMPARE(QString::fromStdString(scrapeRawResponse(response.bytes, response.bytes.size() + 1)),
            QString::fromStdString(response.expectedError));
        if (response.bytes.size() < 1000) // chunk boundaries must not matter
            QCOMPARE(QString::fromStdString(scrapeRawResponse(response.bytes, 1)),
                QString::fromStdString(response.expectedError));
    }

    /// The client must follow a redirect whose body never ends. The test's redirect has no Content-Length, and the
    /// server leaves the connection open.
    void followsRedirectWithoutWaitingForBody()
    {
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        std::vector<std::unique_ptr<Stream>> peers;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            const bool isFirst = peers.empty();
            stream->listen({.data =
                                [&, isFirst](auto) {
                                    peers[isFirst ? 0 : 1]->write(isFirst
                                            ? "HTTP/1.1 302 Found\r\nLocation: /there\r\n\r\n"
                                            : "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
                                },
                .closed = {}});
            peers.push_back(std::move(stream));
        });
        http::Client http(world->addHost({.name = "client"}));
        http::ClientRequest request;
        request.url = *parseUrl("http://server:9090/");
        std::string body;
        const auto call = http.send(
            std::move(request), [&](auto response) { body = response ? response->body : response.error().message; });
        world->runUntil([&] { return !body.empty(); }, patience);
        QCOMPARE(body, std::string("hi"));
    }

    /// A keep-alive connection may close just as it is reused. A GET is then retried, but a POST is not, because the
    /// server may have processed it.
    void retriesOnlyIdempotentRequestOnClosedConnection_data()
    {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QString>("outcome");
        QTest::newRow("GET") << "GET"
                             << "hi, GET GET GET";
        QTest::newRow("POST") << "POST"
                              << "Post \"http://server:9090/\": EOF, GET POST";
    }
    void retriesOnlyIdempotentRequestOnClosedConnection()
    {
        QFETCH(QString, method);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        std::vector<std::unique_ptr<Stream>> peers;
        std::string receivedMethods;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            stream->listen({.data =
                                [&, at = peers.size(), isAnswered = false](std::string_view bytes) mutable {
                                    receivedMethods += " " + std::string(bytes.substr(0, bytes.find(' ')));
                                    if (std::exchange(isAnswered, true))
                                        return peers[at]->close();
                                    peers[at]->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
                                },
                .closed = {}});
            peers.push_back(std::move(stream));
        });
        http::Client http(world->addHost({.name = "client"}));
        std::string bodyOrError;
        for (const auto& requestMethod : {std::string("GET"), method.toStdString()}) {
            http::ClientRequest request;
            request.method = requestMethod;
            request.url = *parseUrl("http://server:9090/");
            bodyOrError.clear();
            const auto call = http.send(std::move(request),
                [&](auto response) { bodyOrError = response ? response->body : response.error().message; });
            QVERIFY(world->runUntil([&] { return !bodyOrError.empty(); }, patience));
        }
        QCOMPARE(QString::fromStdString(bodyOrError + "," + receivedMethods), outcome);
    }

    void returnsStatusWhenBodyTimesOut()
    {
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        std::unique_ptr<Stream> peer;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            peer = std::move(stream);
            peer->listen(
                {.data = [&](auto) { peer->write("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"); }, .closed = {}});
        });
        http::Client http(world->addHost({.name = "client"}));
        http::ClientRequest request;
        request.url = *parseUrl("http://server:9090/");
        request.timeout = 3s;
        std::optional<Result<http::Response>> result;
        const auto call = http.send(std::move(request), [&](auto response) { result = std::move(response); });
        QVERIFY(world->runUntil([&] { return result.has_value(); }, patience));
        QVERIFY2(*result, *result ? "" : result->error().message.c_str());
        QCOMPARE((*result)->status, 200);
        QCOMPARE((*result)->body, std::string("half"));
        QCOMPARE((*result)->bodyError->message, std::string("context deadline exceeded"));
    }
};

HALAB_TEST(HttpAnswersTest, "http_answers")
#include "http_answers_test.moc"
