// Tests that outbound requests follow the HTTP client configuration: secrets from files, headers and proxies.

#include "host/http/server.h"
#include "host/outbound/client.h"
#include "host/world.h"
#include "support/registry.h"

#include <optional>

using namespace halab;

namespace {

/// A simulated client with the given configuration, and a server that records its requests.
struct OutboundClientFixture {
    explicit OutboundClientFixture(outbound::ClientConfig config, const outbound::ProgramHabits& behaviour = {})
        : world(makeSimulatedWorld())
        , sender(world->addHost({.name = "sender", .publishedPorts = {}, .mountedFiles = {}}))
        , service(world->addHost({.name = "service", .publishedPorts = {}, .mountedFiles = {}}))
        , http(sender)
        , client(sender, http, std::move(config), behaviour)
    {
        server =
            http::Server::listen(service, SocketAddress{{}, 80}, [this](const auto& request, const auto& responder) {
                requests.push_back(request);
                responder.send({});
            }).value();
    }

    /// Sends a GET and returns the error message, or an empty string if a response arrived.
    std::string sendRequest(const std::string& url, http::Headers headers = {})
    {
        http::ClientRequest request;
        request.url = parseUrl(url).value();
        request.headers = std::move(headers);
        std::optional<Result<http::Response>> outcome;
        const auto call = client.send(std::move(request), [&](auto result) { outcome = std::move(result); });
        world->runUntil([&] { return outcome.has_value(); }, std::chrono::seconds{60});
        return !outcome ? "no answer" : *outcome ? "" : outcome->error().message;
    }

    std::unique_ptr<World> world;
    Host &sender, &service;
    std::unique_ptr<http::Server> server;
    std::vector<http::Request> requests;
    http::Client http;
    outbound::Client client;
};

} // namespace

class OutboundTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// A rotated secret takes effect with the next request, without a reload.
    void filesAreReadForEachRequest()
    {
        outbound::ClientConfig config;
        config.authorization = outbound::Authorization{"Bearer", {{}, "/token"}};
        OutboundClientFixture lab(config);
        for (const std::string token : {"one\n", "two"}) {
            QVERIFY(lab.sender.disk().replace("/token", token));
            QCOMPARE(lab.sendRequest("http://service/"), std::string());
        }
        QCOMPARE(lab.requests.at(0).headers.value("Authorization"), std::string("Bearer one"));
        QCOMPARE(lab.requests.at(1).headers.value("Authorization"), std::string("Bearer two"));
    }

    void unreadableFileErrorDependsOnRelease()
    {
        outbound::ClientConfig config;
        config.basicAuth = outbound::BasicAuth{{"u", {}}, {{}, "/gone"}};
        OutboundClientFixture oldRelease(config, {.proxies = {}, .isEarly = true}), newRelease(config);
        QCOMPARE(oldRelease.sendRequest("http://service/"),
            std::string("Get \"http://service/\": unable to read basic auth password file /gone: open /gone: no such "
                        "file or directory"));
        QCOMPARE(newRelease.sendRequest("http://service/"),
            std::string("Get \"http://service/\": unable to read basic auth password: unable to read file /gone: open "
                        "/gone: no such file or directory"));
        QVERIFY(oldRelease.requests.empty() && newRelease.requests.empty());
    }

    void sendsHeadersInGoOrder()
    {
        outbound::ClientConfig config;
        config.basicAuth = outbound::BasicAuth{{"u", {}}, {"p", {}}};
        config.headers["x-scope-orgid"] = {{"a"}, {"b"}, {}};
        OutboundClientFixture lab(config);
        QCOMPARE(
            lab.sendRequest("http://service/", {{"X-Z", "z"}, {"Accept", "all"}, {"User-Agent", "me"}}), std::string());
        std::vector<std::string> names;
        for (const auto& [name, value] : lab.requests.at(0).headers.all())
            names.push_back(name);
        const std::vector<std::string> expected{
            "Host", "User-Agent", "Accept", "Authorization", "X-Scope-Orgid", "X-Scope-Orgid", "X-Z"};
        QCOMPARE(names, expected);
    }

    void selectsProxyFromEnvironment_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("environment");
        QTest::addColumn<QString>("proxy");
        const auto addRow = [](const char* name, const char* url, const char* environment, const char* proxy) {
            QTest::newRow(name) << url << environment << proxy;
        };
        addRow("none", "http://a/", "PATH=/bin", "");
        addRow("http", "http://a/", "HTTP_PROXY=http://p:1 HTTPS_PROXY=http://q:2", "http://p:1");
        addRow("https", "https://a/", "HTTP_PROXY=http://p:1 HTTPS_PROXY=http://q:2", "http://q:2");
        addRow("lower case", "http://a/", "http_proxy=http://p:1", "http://p:1");
        addRow("upper case wins", "http://a/", "http_proxy=http://p:1 HTTP_PROXY=http://q:2", "http://q:2");
        addRow("without a scheme", "http://a/", "HTTP_PROXY=p:1", "http://p:1");
        addRow("left out", "http://a.b/", "HTTP_PROXY=http://p:1 NO_PROXY=b", "");
        addRow("this machine", "http://127.0.0.1/", "HTTP_PROXY=http://p:1", "");
    }
    void selectsProxyFromEnvironment()
    {
        QFETCH(QString, url);
        QFETCH(QString, environment);
        QFETCH(QString, proxy);
        std::map<std::string, std::string> variables;
        for (const auto& assignment : environment.split(' '))
            variables[assignment.section('=', 0, 0).toStdString()] = assignment.section('=', 1).toStdString();
        outbound::ProxyConfig config;
        config.fromEnvironment = true;
        const auto chosen =
            outbound::proxyFor(config, outbound::readProxyEnvironment(variables), parseUrl(url.toStdString()).value());
        QCOMPARE(chosen ? chosen->toString() : std::string(), proxy.toStdString());
    }

    void noProxyListBypassesProxy_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("list");
        QTest::addColumn<bool>("isPast");
        const auto addRow = [](const char* url, const char* list, bool bypassesProxy) {
            QTest::addRow("%s, %s", url, list) << url << list << bypassesProxy;
        };
        addRow("http://a.example/", "", false);
        addRow("http://127.0.0.1/", "", false);
        addRow("http://127.0.0.1/", "x", true); // with any no_proxy list, loopback bypasses the proxy
        addRow("http://a.example/", "b.example, EXAMPLE", true);
        addRow("http://example/", ".example", false);
        addRow("http://a.example/", "*.example", true);
        addRow("http://an-example/", "example", false);
        addRow("http://a.example/", "a.example:81", false);
        addRow("https://a.example/", "a.example:443", true);
        addRow("http://10.1.2.3/", "10.1.0.0/16", true);
        addRow("http://10.2.2.3/", "10.1.0.0/16,10.2.2.4", false);
        addRow("http://[fd00::1]/", "fd00::/8", true);
        addRow("http://a.example/", "*", true);
    }
    void noProxyListBypassesProxy()
    {
        QFETCH(QString, url);
        QFETCH(QString, list);
        QFETCH(bool, isPast);
        QCOMPARE(outbound::bypassesProxy(parseUrl(url.toStdString()).value(), list.toStdString()), isPast);
    }
};

HALAB_TEST(OutboundTest, "outbound")
#include "outbound_test.moc"
