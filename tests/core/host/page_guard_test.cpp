// Tests that a lab's servers reject cross-site and DNS-rebinding requests from web pages.

#include "host/http/server.h"
#include "host/worlds.h"
#include "support/real_time.h"

#include <QObject>

#include <unistd.h>

using namespace halab;
using namespace halab::test;

class PageGuardTest : public QObject {
    Q_OBJECT

    /// An HTTP server in a lab, with clients inside and outside the lab.
    struct ServerFixture {
        explicit ServerFixture(bool allowCrossSite)
            : world(makeLoopbackWorld({.openToPages = allowCrossSite}))
            , neighbour(world->addHost({.name = "a.site.example"}))
        {
            const auto handler = [this](const http::Request&, const http::Responder& responder) {
                ++handledCount;
                http::Response response;
                response.headers.set("Access-Control-Allow-Origin", "*");
                responder.send(response);
            };
            auto result = http::Server::listen(world->addHost({.name = "alertmanager-1"}), port(9093), handler);
            if (result)
                server = std::move(*result);
        }

        /// Sends a request from outside the lab and returns the raw response. `headers` has one header per line.
        QByteArray sendRequest(const QString& method, const QString& headers)
        {
            return sendRequest(machine->host(), method, headers);
        }

        QByteArray sendRequest(Host& client, const QString& method, const QString& headers)
        {
            QStringList lines{method + " /x HTTP/1.1", "Connection: close"};
            if (!headers.startsWith("Host: "))
                lines << "Host: alertmanager-1:9093";
            lines << headers.split('\n', Qt::SkipEmptyParts);
            const auto text = (lines.join("\r\n") + "\r\n\r\n").toStdString();
            QByteArray response;
            bool isFinished = false;
            std::unique_ptr<Stream> stream;
            const auto call =
                client.network().dial(server->address(), patience, [&](Result<std::unique_ptr<Stream>> result) {
                    isFinished = !result;
                    if (isFinished)
                        return;
                    stream = std::move(*result);
                    stream->listen(
                        {.data =
                                [&](std::string_view bytes) { response.append(bytes.data(), qsizetype(bytes.size())); },
                            .closed = [&](const std::optional<Error>&) { isFinished = true; }});
                    stream->write(text);
                });
            world->runUntil([&] { return isFinished; }, patience);
            return response;
        }

        std::unique_ptr<World> world;
        Host& neighbour; ///< another host in the server's lab
        std::unique_ptr<MachineHost> machine = makeMachineHost();
        std::unique_ptr<http::Server> server;
        int handledCount = 0;
    };

private Q_SLOTS:
    void rejectsOnlyCrossSiteRequests_data()
    {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QString>("fields");
        QTest::addColumn<bool>("isAccepted");
        const auto addRow = [](const char* name, const char* method, const QString& headers, bool answered) {
            QTest::newRow(name) << method << headers << answered;
        };
        char machine[256] = {};
        QCOMPARE(::gethostname(machine, sizeof machine - 1), 0);
        addRow("curl", "GET", "", true);
        addRow("curl by address", "POST", "Host: 127.0.0.1:9093", true);
        addRow("by an IPv6 address", "GET", "Host: [::1]:9093", true);
        addRow("a node in other letters", "GET", "Host: AlertManager-1:9093", true);
        addRow("localhost", "GET", "Host: LocalHost.:9093", true);
        addRow("below localhost", "GET", "Host: am.localhost:9093", true);
        addRow("the machine's name", "GET", QString("Host: ") + machine, true);
        addRow("a name that leads here", "GET", "Host: evil.example:9093", false);
        addRow("an address in a name", "GET", "Host: 127.0.0.1.evil.example", false);
        addRow("a site that a lab named a node after", "GET", "Host: a.site.example:9093", false);

        addRow("the lab's own page", "POST", "Host: 127.0.0.1:9093\nOrigin: http://127.0.0.1:9093", true);
        addRow("the own page by a node's name", "POST", "Origin: http://alertmanager-1:9093", true);
        addRow("the own page by another address", "POST", "Host: 10.0.0.7:9093\nOrigin: http://10.0.0.7:9093", true);
        addRow("Grafana's server", "POST",
            "Host: 127.0.0.1:9093\nOrigin: http://localhost:3000\nSec-Fetch-Site: same-origin", true);
        addRow("karma in the browser", "POST",
            "Host: 127.0.0.1:9093\nOrigin: http://localhost:8080\nSec-Fetch-Site: cross-site", true);
        addRow("a foreign page", "POST", "Host: 127.0.0.1:9093\nOrigin: https://evil.example", false);
        addRow("a foreign page reads", "GET", "Host: 127.0.0.1:9093\nOrigin: http://evil.example:9093", false);
        addRow("a foreign page by address", "POST", "Host: 127.0.0.1:9093\nOrigin: http://10.0.0.7", false);
        addRow("a page that hides", "POST", "Host: 127.0.0.1:9093\nOrigin: null", false);
        addRow("an extension", "POST", "Host: 127.0.0.1:9093\nOrigin: chrome-extension://localhost", false);
        addRow("a preflight", "OPTIONS",
            "Host: 127.0.0.1:9093\nOrigin: http://evil.example\nAccess-Control-Request-Method: POST", false);
        addRow("a websocket", "GET", "Host: 127.0.0.1:9093\nOrigin: http://evil.example\nUpgrade: websocket", false);

        const QString crossSiteHeaders = "Host: 127.0.0.1:9093\nSec-Fetch-Site: cross-site\n";
        addRow("a link", "GET", crossSiteHeaders + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: document", true);
        addRow("a picture", "GET", crossSiteHeaders + "Sec-Fetch-Mode: no-cors\nSec-Fetch-Dest: image", false);
        addRow("a frame", "GET",
            crossSiteHeaders + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: iframe\nReferer: http://evil.example/",
            false);
        addRow("a frame of Grafana", "GET",
            crossSiteHeaders + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: iframe\nReferer: http://localhost:3000/",
            true);
        addRow("a form", "POST", crossSiteHeaders + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: document", false);
    }
    void rejectsOnlyCrossSiteRequests()
    {
        QFETCH(QString, method);
        QFETCH(QString, fields);
        QFETCH(bool, isAccepted);
        ServerFixture lab(false);
        const auto response = lab.sendRequest(method, fields);
        QVERIFY2(response.startsWith(isAccepted ? "HTTP/1.1 200 " : "HTTP/1.1 403 "), response.constData());
        QCOMPARE(lab.handledCount, isAccepted ? 1 : 0);
        QVERIFY2(!response.contains("Access-Control-Allow-Origin: *"), response.constData());
        ServerFixture unguarded(true);
        const auto unguardedResponse = unguarded.sendRequest(method, fields);
        QVERIFY2(unguardedResponse.startsWith("HTTP/1.1 200 "), unguardedResponse.constData());
        QVERIFY2(unguardedResponse.contains("Access-Control-Allow-Origin: *"), unguardedResponse.constData());
    }

    void acceptsAnyHostHeaderFromLabNodes()
    {
        ServerFixture lab(false);
        const auto response = lab.sendRequest(lab.neighbour, "GET", "Host: Some.Node.example:9093");
        QVERIFY2(response.startsWith("HTTP/1.1 200 "), response.constData());
    }

    void sendsCorsHeadersToAllowedOrigin()
    {
        ServerFixture lab(false);
        const auto response = lab.sendRequest("GET", "Host: 127.0.0.1:9093\nOrigin: http://localhost:8080");
        QVERIFY2(response.contains("Access-Control-Allow-Origin: http://localhost:8080\r\n"), response.constData());
        QVERIFY2(response.contains("Vary: Origin\r\n"), response.constData());
    }
};

HALAB_REAL_TIME_TEST(PageGuardTest, "page_guard")

#include "page_guard_test.moc"
