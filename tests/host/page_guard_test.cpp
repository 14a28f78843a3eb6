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
    struct Lab {
        explicit Lab(bool openToPages)
            : world(makeLoopbackWorld({.openToPages = openToPages}))
            , neighbour(world->addHost({.name = "a.site.example"}))
        {
            const auto answer = [this](const http::Request&, const http::Responder& responder) {
                ++handled;
                http::Response response;
                response.headers.set("Access-Control-Allow-Origin", "*");
                responder.send(response);
            };
            auto made = http::Server::listen(world->addHost({.name = "alertmanager-1"}), port(9093), answer);
            if (made)
                server = std::move(*made);
        }

        /// Sends a request from outside the lab and returns the raw response. `headers` has one header per line.
        QByteArray ask(const QString& method, const QString& fields) { return ask(machine->host(), method, fields); }

        QByteArray ask(Host& client, const QString& method, const QString& fields)
        {
            QStringList lines{method + " /x HTTP/1.1", "Connection: close"};
            if (!fields.startsWith("Host: "))
                lines << "Host: alertmanager-1:9093";
            lines << fields.split('\n', Qt::SkipEmptyParts);
            const auto text = (lines.join("\r\n") + "\r\n\r\n").toStdString();
            QByteArray answer;
            bool isOver = false;
            std::unique_ptr<Stream> stream;
            const auto call =
                client.network().dial(server->address(), patience, [&](Result<std::unique_ptr<Stream>> made) {
                    isOver = !made;
                    if (isOver)
                        return;
                    stream = std::move(*made);
                    stream->listen(
                        {.data = [&](std::string_view bytes) { answer.append(bytes.data(), qsizetype(bytes.size())); },
                            .closed = [&](const std::optional<Error>&) { isOver = true; }});
                    stream->write(text);
                });
            world->runUntil([&] { return isOver; }, patience);
            return answer;
        }

        std::unique_ptr<World> world;
        Host& neighbour; ///< another host in the server's lab
        std::unique_ptr<MachineHost> machine = makeMachineHost();
        std::unique_ptr<http::Server> server;
        int handled = 0;
    };

private Q_SLOTS:
    void whoIsAnswered_data()
    {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QString>("fields");
        QTest::addColumn<bool>("answered");
        const auto row = [](const char* name, const char* method, const QString& fields, bool answered) {
            QTest::newRow(name) << method << fields << answered;
        };
        char machine[256] = {};
        QCOMPARE(::gethostname(machine, sizeof machine - 1), 0);
        row("curl", "GET", "", true);
        row("curl by address", "POST", "Host: 127.0.0.1:9093", true);
        row("by an IPv6 address", "GET", "Host: [::1]:9093", true);
        row("a node in other letters", "GET", "Host: AlertManager-1:9093", true);
        row("localhost", "GET", "Host: LocalHost.:9093", true);
        row("below localhost", "GET", "Host: am.localhost:9093", true);
        row("the machine's name", "GET", QString("Host: ") + machine, true);
        row("a name that leads here", "GET", "Host: evil.example:9093", false);
        row("an address in a name", "GET", "Host: 127.0.0.1.evil.example", false);
        row("a site that a lab named a node after", "GET", "Host: a.site.example:9093", false);

        row("the lab's own page", "POST", "Host: 127.0.0.1:9093\nOrigin: http://127.0.0.1:9093", true);
        row("the own page by a node's name", "POST", "Origin: http://alertmanager-1:9093", true);
        row("the own page by another address", "POST", "Host: 10.0.0.7:9093\nOrigin: http://10.0.0.7:9093", true);
        row("Grafana's server", "POST",
            "Host: 127.0.0.1:9093\nOrigin: http://localhost:3000\nSec-Fetch-Site: same-origin", true);
        row("karma in the browser", "POST",
            "Host: 127.0.0.1:9093\nOrigin: http://localhost:8080\nSec-Fetch-Site: cross-site", true);
        row("a foreign page", "POST", "Host: 127.0.0.1:9093\nOrigin: https://evil.example", false);
        row("a foreign page reads", "GET", "Host: 127.0.0.1:9093\nOrigin: http://evil.example:9093", false);
        row("a foreign page by address", "POST", "Host: 127.0.0.1:9093\nOrigin: http://10.0.0.7", false);
        row("a page that hides", "POST", "Host: 127.0.0.1:9093\nOrigin: null", false);
        row("an extension", "POST", "Host: 127.0.0.1:9093\nOrigin: chrome-extension://localhost", false);
        row("a preflight", "OPTIONS",
            "Host: 127.0.0.1:9093\nOrigin: http://evil.example\nAccess-Control-Request-Method: POST", false);
        row("a websocket", "GET", "Host: 127.0.0.1:9093\nOrigin: http://evil.example\nUpgrade: websocket", false);

        const QString foreign = "Host: 127.0.0.1:9093\nSec-Fetch-Site: cross-site\n";
        row("a link", "GET", foreign + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: document", true);
        row("a picture", "GET", foreign + "Sec-Fetch-Mode: no-cors\nSec-Fetch-Dest: image", false);
        row("a frame", "GET",
            foreign + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: iframe\nReferer: http://evil.example/", false);
        row("a frame of Grafana", "GET",
            foreign + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: iframe\nReferer: http://localhost:3000/", true);
        row("a form", "POST", foreign + "Sec-Fetch-Mode: navigate\nSec-Fetch-Dest: document", false);
    }
    void whoIsAnswered()
    {
        QFETCH(QString, method);
        QFETCH(QString, fields);
        QFETCH(bool, answered);
        Lab lab(false);
        const auto answer = lab.ask(method, fields);
        QVERIFY2(answer.startsWith(answered ? "HTTP/1.1 200 " : "HTTP/1.1 403 "), answer.constData());
        QCOMPARE(lab.handled, answered ? 1 : 0);
        QVERIFY2(!answer.contains("Access-Control-Allow-Origin: *"), answer.constData());
        Lab open(true);
        const auto original = open.ask(method, fields);
        QVERIFY2(original.startsWith("HTTP/1.1 200 "), original.constData());
        QVERIFY2(original.contains("Access-Control-Allow-Origin: *"), original.constData());
    }

    void nodesOfTheLabAreAnsweredWhateverTheyCallEachOther()
    {
        Lab lab(false);
        const auto answer = lab.ask(lab.neighbour, "GET", "Host: Some.Node.example:9093");
        QVERIFY2(answer.startsWith("HTTP/1.1 200 "), answer.constData());
    }

    void anAllowedPageReadsTheAnswer()
    {
        Lab lab(false);
        const auto answer = lab.ask("GET", "Host: 127.0.0.1:9093\nOrigin: http://localhost:8080");
        QVERIFY2(answer.contains("Access-Control-Allow-Origin: http://localhost:8080\r\n"), answer.constData());
        QVERIFY2(answer.contains("Vary: Origin\r\n"), answer.constData());
    }
};

HALAB_REAL_TIME_TEST(PageGuardTest, "page_guard")

#include "page_guard_test.moc"
