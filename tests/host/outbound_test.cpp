// Tests that outbound requests follow the HTTP client configuration: secrets from files, headers and proxies.

#include "host/http/server.h"
#include "host/outbound/client.h"
#include "host/world.h"
#include "support/registry.h"

#include <optional>

using namespace halab;

namespace {

/// A simulated client with the given configuration, and a server that records its requests.
struct OutboundLab {
    explicit OutboundLab(outbound::ClientConfig config, const outbound::ProgramHabits& habits = {})
        : world(makeSimulatedWorld())
        , sender(world->addHost({.name = "sender", .publishedPorts = {}, .mountedFiles = {}}))
        , service(world->addHost({.name = "service", .publishedPorts = {}, .mountedFiles = {}}))
        , http(sender)
        , client(sender, http, std::move(config), habits)
    {
        server = http::Server::listen(service, SocketAddress{{}, 80}, [this](const auto& request, auto responder) {
            requests.push_back(request);
            responder.send({});
        }).value();
    }

    /// Sends a GET and returns the error message, or an empty string if a response arrived.
    std::string ask(const std::string& url, http::Headers headers = {})
    {
        http::ClientRequest request;
        request.url = parseUrl(url).value();
        request.headers = std::move(headers);
        std::optional<Result<http::Response>> got;
        const auto call = client.send(std::move(request), [&](auto result) { got = std::move(result); });
        world->runUntil([&] { return got.has_value(); }, std::chrono::seconds{60});
        return !got ? "no answer" : *got ? "" : got->error().message;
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
        OutboundLab lab(config);
        for (const std::string token : {"one\n", "two"}) {
            QVERIFY(lab.sender.disk().replace("/token", token));
            QCOMPARE(lab.ask("http://service/"), std::string());
        }
        QCOMPARE(lab.requests.at(0).headers.value("Authorization"), std::string("Bearer one"));
        QCOMPARE(lab.requests.at(1).headers.value("Authorization"), std::string("Bearer two"));
    }

    void anUnreadableFileIsExplainedAsByTheRelease()
    {
        outbound::ClientConfig config;
        config.basicAuth = outbound::BasicAuth{{"u", {}}, {{}, "/gone"}};
        OutboundLab early(config, {.proxies = {}, .isEarly = true}), later(config);
        QCOMPARE(early.ask("http://service/"),
            std::string("Get \"http://service/\": unable to read basic auth password file /gone: open /gone: no such "
                        "file or directory"));
        QCOMPARE(later.ask("http://service/"),
            std::string("Get \"http://service/\": unable to read basic auth password: unable to read file /gone: open "
                        "/gone: no such file or directory"));
        QVERIFY(early.requests.empty() && later.requests.empty());
    }

    void headersComeInGosOrder()
    {
        outbound::ClientConfig config;
        config.basicAuth = outbound::BasicAuth{{"u", {}}, {"p", {}}};
        config.headers["x-scope-orgid"] = {{"a"}, {"b"}, {}};
        OutboundLab lab(config);
        QCOMPARE(lab.ask("http://service/", {{"X-Z", "z"}, {"Accept", "all"}, {"User-Agent", "me"}}), std::string());
        std::vector<std::string> names;
        for (const auto& [name, value] : lab.requests.at(0).headers.all())
            names.push_back(name);
        const std::vector<std::string> expected{
            "Host", "User-Agent", "Accept", "Authorization", "X-Scope-Orgid", "X-Scope-Orgid", "X-Z"};
        QCOMPARE(names, expected);
    }

    void theProxyOfARequest_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("environment");
        QTest::addColumn<QString>("proxy");
        const auto row = [](const char* name, const char* url, const char* environment, const char* proxy) {
            QTest::newRow(name) << url << environment << proxy;
        };
        row("none", "http://a/", "PATH=/bin", "");
        row("http", "http://a/", "HTTP_PROXY=http://p:1 HTTPS_PROXY=http://q:2", "http://p:1");
        row("https", "https://a/", "HTTP_PROXY=http://p:1 HTTPS_PROXY=http://q:2", "http://q:2");
        row("lower case", "http://a/", "http_proxy=http://p:1", "http://p:1");
        row("upper case wins", "http://a/", "http_proxy=http://p:1 HTTP_PROXY=http://q:2", "http://q:2");
        row("without a scheme", "http://a/", "HTTP_PROXY=p:1", "http://p:1");
        row("left out", "http://a.b/", "HTTP_PROXY=http://p:1 NO_PROXY=b", "");
        row("this machine", "http://127.0.0.1/", "HTTP_PROXY=http://p:1", "");
    }
    void theProxyOfARequest()
    {
        QFETCH(QString, url);
        QFETCH(QString, environment);
        QFETCH(QString, proxy);
        std::map<std::string, std::string> variables;
        for (const auto& one : environment.split(' '))
            variables[one.section('=', 0, 0).toStdString()] = one.section('=', 1).toStdString();
        outbound::ProxyConfig config;
        config.fromEnvironment = true;
        const auto chosen =
            outbound::proxyFor(config, outbound::proxiesOf(variables), parseUrl(url.toStdString()).value());
        QCOMPARE(chosen ? chosen->toString() : std::string(), proxy.toStdString());
    }

    void whatGoesPastTheProxy_data()
    {
        QTest::addColumn<QString>("url");
        QTest::addColumn<QString>("list");
        QTest::addColumn<bool>("isPast");
        const auto row = [](const char* url, const char* list, bool isPast) {
            QTest::addRow("%s, %s", url, list) << url << list << isPast;
        };
        row("http://a.example/", "", false);
        row("http://127.0.0.1/", "", false);
        row("http://127.0.0.1/", "x", true); // with any no_proxy list, loopback bypasses the proxy
        row("http://a.example/", "b.example, EXAMPLE", true);
        row("http://example/", ".example", false);
        row("http://a.example/", "*.example", true);
        row("http://an-example/", "example", false);
        row("http://a.example/", "a.example:81", false);
        row("https://a.example/", "a.example:443", true);
        row("http://10.1.2.3/", "10.1.0.0/16", true);
        row("http://10.2.2.3/", "10.1.0.0/16,10.2.2.4", false);
        row("http://[fd00::1]/", "fd00::/8", true);
        row("http://a.example/", "*", true);
    }
    void whatGoesPastTheProxy()
    {
        QFETCH(QString, url);
        QFETCH(QString, list);
        QFETCH(bool, isPast);
        QCOMPARE(outbound::goesPastProxy(parseUrl(url.toStdString()).value(), list.toStdString()), isPast);
    }
};

HALAB_TEST(OutboundTest, "outbound")
#include "outbound_test.moc"
