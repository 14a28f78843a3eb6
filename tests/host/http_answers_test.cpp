// Tests which raw responses the HTTP client accepts, and the error messages with which it rejects the others.

#include "host/http/client.h"
#include "host/worlds.h"
#include "support/raw_answers.h"
#include "support/registry.h"

#include <QObject>

using namespace halab;
using namespace halab::test;
using namespace std::chrono_literals;

class HttpAnswersTest : public QObject {
    Q_OBJECT

    /// Returns the error that a scrape would report, with common prefixes shortened, or an empty string on success.
    static std::string outcomeOf(const Result<http::Response>& answer)
    {
        static const std::string url = "Get \"http://server:9090/\": ",
                                 broken = "net/http: HTTP/1.x transport connection broken: ";
        if (answer && answer->status != 200)
            return "server returned HTTP status " + answer->statusLine;
        if (answer)
            return answer->bodyError ? answer->bodyError->message : "";
        auto text = answer.error().message;
        if (text.starts_with(url))
            text.erase(0, url.size());
        return text.starts_with(broken) ? text.replace(0, broken.size(), "broken: ") : text;
    }

    /// Sends a GET to a server that writes `bytes` in chunks of `chunkSize` and then closes the connection. Returns the
    /// scrapeErrorOf() the response.
    static std::string ask(const std::string& bytes, std::size_t piece)
    {
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        auto& client = world->addHost({.name = "client"});
        std::unique_ptr<Stream> peer;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            peer = std::move(stream);
            peer->listen({.data =
                              [&](auto) {
                                  for (std::size_t at = 0; at < bytes.size(); at += piece)
                                      peer->write(bytes.substr(at, piece));
                                  peer->close();
                              },
                .closed = {}});
        });
        http::Client http(client);
        http::ClientRequest request;
        request.url = *parseUrl("http://server:9090/");
        request.acceptGzip = true;
        std::optional<Result<http::Response>> got;
        const auto call = http.send(std::move(request), [&](auto answer) { got = std::move(answer); });
        return world->runUntil([&] { return got.has_value(); }, patience) ? outcomeOf(*got) : "no answer";
    }

private Q_SLOTS:
    void outcomes_data()
    {
        QTest::addColumn<int>("row");
        for (int row = 0; const auto& answer : rawAnswers())
            QTest::newRow(answer.name) << row++;
    }
    void outcomes()
    {
        QFETCH(int, row);
        const auto& answer = rawAnswers()[static_cast<std::size_t>(row)];
        QCOMPARE(
            QString::fromStdString(ask(answer.bytes, answer.bytes.size() + 1)), QString::fromStdString(answer.outcome));
        if (answer.bytes.size() < 1000) // chunk boundaries must not matter
            QCOMPARE(QString::fromStdString(ask(answer.bytes, 1)), QString::fromStdString(answer.outcome));
    }

    /// The redirect has no Content-Length, and the server leaves the connection open.
    void aRedirectNeedsNoEnd()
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
        const auto call =
            http.send(std::move(request), [&](auto answer) { body = answer ? answer->body : answer.error().message; });
        world->runUntil([&] { return !body.empty(); }, patience);
        QCOMPARE(body, std::string("hi"));
    }

    /// A keep-alive connection may close just as it is reused. A GET is then retried, but a POST is not, because the
    /// server may have processed it.
    void aKeptConnectionThatEnds_data()
    {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QString>("outcome");
        QTest::newRow("GET") << "GET"
                             << "hi, GET GET GET";
        QTest::newRow("POST") << "POST"
                              << "Post \"http://server:9090/\": EOF, GET POST";
    }
    void aKeptConnectionThatEnds()
    {
        QFETCH(QString, method);
        QFETCH(QString, outcome);
        const auto world = makeSimulatedWorld();
        auto& server = world->addHost({.name = "server"});
        std::vector<std::unique_ptr<Stream>> peers;
        std::string seen;
        const auto listener = *server.network().listen(port(9090), [&](auto stream) {
            stream->listen({.data =
                                [&, at = peers.size(), isAnswered = false](std::string_view bytes) mutable {
                                    seen += " " + std::string(bytes.substr(0, bytes.find(' ')));
                                    if (std::exchange(isAnswered, true))
                                        return peers[at]->close();
                                    peers[at]->write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi");
                                },
                .closed = {}});
            peers.push_back(std::move(stream));
        });
        http::Client http(world->addHost({.name = "client"}));
        std::string said;
        for (const auto& one : {std::string("GET"), method.toStdString()}) {
            http::ClientRequest request;
            request.method = one;
            request.url = *parseUrl("http://server:9090/");
            said.clear();
            const auto call = http.send(
                std::move(request), [&](auto answer) { said = answer ? answer->body : answer.error().message; });
            QVERIFY(world->runUntil([&] { return !said.empty(); }, patience));
        }
        QCOMPARE(QString::fromStdString(said + "," + seen), outcome);
    }

    void aBodyThatNeverEnds()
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
        std::optional<Result<http::Response>> got;
        const auto call = http.send(std::move(request), [&](auto answer) { got = std::move(answer); });
        QVERIFY(world->runUntil([&] { return got.has_value(); }, patience));
        QVERIFY2(*got, *got ? "" : got->error().message.c_str());
        QCOMPARE((*got)->status, 200);
        QCOMPARE((*got)->body, std::string("half"));
        QCOMPARE((*got)->bodyError->message, std::string("context deadline exceeded"));
    }
};

HALAB_TEST(HttpAnswersTest, "http_answers")
#include "http_answers_test.moc"
