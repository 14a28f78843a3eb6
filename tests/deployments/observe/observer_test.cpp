// Tests which requests are sent to running servers, and how their responses are interpreted.

#include "lint/linter.h"
#include "observe/as_deployment.h"
#include "observe/discovery.h"
#include "observe/facts_reading.h"
#include "observe/watch/watch_loop.h"
#include "redact/messages.h"
#include "running_cluster.h"
#include "support/registry.h"

#include <QtTest>

#include <algorithm>
#include <set>

using namespace halab;
using namespace halab::observe;
using halab::test::alertmanagerResponses;
using halab::test::peerJson;
using halab::test::prometheusResponses;
using halab::test::RunningCluster;

class ObserverTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void parsesServerAddresses_data()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* written, const char* expected) {
            QTest::newRow(written) << written << expected;
        };
        row("http://prometheus-1:9090", "http://prometheus-1:9090");
        row("HTTPS://example.org/prometheus/", "https://example.org/prometheus");
        row("http://alertmanager-1:9093/#/alerts", "http://alertmanager-1:9093");
        row("http://admin:hunter2@[::1]:9090/", "http://[::1]:9090");
        row("http://admin:hun/ter#2@prometheus-1:9090",
            "http://prometheus-1:9090: this is not an address. Write it as http://HOST:PORT, or http://HOST/PATH "
            "behind a proxy");
        row("prometheus-1:9090", "prometheus-1:9090: an address starts with http:// or https://");
        row("http://admin:hunter2@prometheus-1:9090/graph?token=abc",
            "http://prometheus-1:9090/graph: leave out the question mark and what follows. A token belongs into the "
            "file of --http.config.file");
    }
    void parsesServerAddresses()
    {
        QFETCH(const QString, input);
        const auto address = parseServerAddress(input.toStdString());
        const auto actual = address ? address->text() : address.error().message;
        QTEST(QString::fromStdString(actual), "expected");
    }

    void redactsPasswordsInUrls_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QTest::newRow("a password") << "url: http://a:b@c/d"
                                    << "url: http://a:***@c/d";
        QTest::newRow("an escaped one") << R"("http://a:x\u0026y@c")"
                                        << R"("http://a:***@c")";
        QTest::newRow("a port") << "http://c:9090/d@e"
                                << "http://c:9090/d@e";
        QTest::newRow("two lines of JSON") << R"(http://c:90\nx@y)"
                                           << R"(http://c:90\nx@y)";
    }
    void redactsPasswordsInUrls()
    {
        QFETCH(const QString, text);
        QTEST(QString::fromStdString(halab::redact::redactUrlPasswords(text.toStdString())), "expected");
    }

    /// A server with two addresses counts as one, even after it goes down. Two servers that merely share a start time
    /// remain distinct.
    void watchesServerWithTwoAddressesOnce()
    {
        for (const bool isSameServer : {true, false}) {
            RunningCluster cluster;
            auto pages = prometheusResponses();
            pages[runtimeInfoPath] = "{\"data\":{\"startTime\":\"2025-12-31T00:00:00.123Z\"}}";
            cluster.serve("eye", 9090, pages);
            if (!isSameServer)
                pages["/api/v1/status/flags"] = "{\"data\":{\"config.file\":\"other.yml\"}}";
            cluster.serve("proxy", 9090, pages);
            WatchOptions options;
            options.servers = parseServerAddresses({"http://eye:9090", "http://proxy:9090"}).value();
            WatchLoop watch(cluster.clientHost, options);
            std::vector<std::size_t> counts;
            watch.start([&] {
                counts.push_back(watch.watcher().lastPoll().servers.size());
                cluster.statusOverrides = {{"eye", 502}, {"proxy", 502}};
            });
            QVERIFY(cluster.world->runUntil([&] { return counts.size() == 2; }, std::chrono::minutes{1}));
            QCOMPARE(counts, std::vector<std::size_t>(2, isSameServer ? 1 : 2));
            QCOMPARE(watch.observation().servers.front().aliasAddresses.size(), std::size_t{isSameServer ? 1U : 0U});
        }
    }

    /// Each path is requested once, only with GET, and with a delay between requests.
    void sendsOnlyThrottledGetRequests()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusResponses());
        const auto began = cluster.world->now();
        const auto observation = cluster.observe({"http://me:secret@prometheus-1:9090"});
        QVERIFY(cluster.world->now() - began > std::chrono::milliseconds{200} * (cluster.requests.size() - 1));
        QVERIFY(std::ranges::all_of(cluster.requests, [](const auto& request) { return request.starts_with("GET "); }));
        QCOMPARE(std::set(cluster.requests.begin(), cluster.requests.end()).size(), cluster.requests.size());
        QCOMPARE(cluster.authorizationHeaders.front(), std::string("Basic bWU6c2VjcmV0"));
        const auto& server = observation.servers.at(0);
        QVERIFY(server.isAvailable());
        QCOMPARE(server.name, std::string("prometheus-1"));
        QCOMPARE(server.release, std::string("2.53.3+ds1"));
        for (const auto& [path, response] : server.responses)
            QVERIFY2(!response.body.contains("hunter2"), path.c_str());
    }

    /// A relative `password_file` is looked up first in the directory of the client configuration, then in the parent
    /// of that directory. The fallback matches older amtool and promtool.
    void readsCredentialsFromClientConfig()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusResponses());
        auto& disk = cluster.clientHost.disk();
        QVERIFY(disk.replace("/etc/password", "secret\n").has_value());
        QVERIFY(disk.replace("/etc/me/http.yml", "basic_auth: {username: me, password_file: password}\n").has_value());
        const auto client = loadHttpConfigFile(disk, "/etc/me/http.yml");
        QVERIFY2(client.has_value(), client ? "" : client.error().toString().c_str());
        ClusterApiClientOptions options;
        options.client = *client;
        QVERIFY(cluster.observe({"http://prometheus-1:9090"}, options).servers.at(0).isAvailable());
        QCOMPARE(cluster.authorizationHeaders.front(), std::string("Basic bWU6c2VjcmV0"));

        QVERIFY(disk.replace("/etc/me/password", "beside\n").has_value());
        options.client = loadHttpConfigFile(disk, "/etc/me/http.yml").value();
        QVERIFY(cluster.observe({"http://prometheus-1:9090"}, options).servers.at(0).isAvailable());
        QCOMPARE(cluster.authorizationHeaders.back(), std::string("Basic bWU6YmVzaWRl"));

        QVERIFY(disk.replace("/etc/me/http.yml", "basic: {}\n").has_value());
        QVERIFY(loadHttpConfigFile(disk, "/etc/me/http.yml").error().message.contains("field basic not found"));
    }

    void extractsPrometheusState()
    {
        RunningCluster cluster;
        cluster.serve("proxy", 80, prometheusResponses(), "/prometheus");
        const auto observation = cluster.observe({"http://proxy/prometheus"});
        const auto facts = extractFacts(observation.servers.at(0));
        QVERIFY(facts.prometheus && facts.clockOffset && facts.lastReloadSucceeded == true);
        QVERIFY(facts.clockOffset->minOffset <= Duration{} && facts.clockOffset->maxOffset >= Duration{});
        const std::map<std::string, std::string> flags{
            {"config.file", "conf/prometheus.yml"}, {"web.enable-lifecycle", "true"}};
        QCOMPARE(facts.prometheus->flags, flags);
        QCOMPARE(facts.prometheus->requests.at("http://alertmanager-1:9093").failed, 3.0);
        QCOMPARE(facts.prometheus->dropped, 2.0);
        QCOMPARE(facts.prometheus->alerts.size(), std::size_t{1});
        QCOMPARE(facts.prometheus->rules.at(0).text,
            std::string(
                "groups:\n- name: g\n  rules:\n  - alert: Watchdog\n    expr: vector(1)\n    for: 1m\n    labels:\n"
                "      severity: none\n  - record: a:b\n    expr: sum(up)\n"));
    }

    void extractsAlertmanagerState()
    {
        RunningCluster cluster;
        cluster.serve("alertmanager-1", 9093, alertmanagerResponses("one", peerJson("one", "10.0.0.1:9094")));
        const auto observation = cluster.observe({"http://alertmanager-1:9093"});
        const auto facts = extractFacts(observation.servers.at(0));
        QVERIFY(facts.alertmanager && facts.lastReloadSucceeded == false);
        QCOMPARE(facts.alertmanager->peerName, std::string("one"));
        QCOMPARE(facts.alertmanager->notifications.at("slack").failed, 2.0);
        QCOMPARE(facts.alertmanager->silences->at("s1").matchers, std::string(R"({a!="b"})"));
        QCOMPARE(facts.alertmanager->alerts->at("f1").receivers, std::vector<std::string>{"team"});
    }

    void discoversReferencedServersWithoutQueryingThem()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusResponses());
        const auto peers = peerJson("one", "10.0.0.1:9094") + "," + peerJson("three", "10.0.0.3:9094");
        cluster.serve("alertmanager-1", 9093, alertmanagerResponses("one", peers));
        cluster.serve("alertmanager-2", 9093, {});
        const auto observation = cluster.observe({"http://prometheus-1:9090", "http://alertmanager-1:9093"});
        QStringList found;
        for (const auto& discovered : discoverServers(observation))
            found << QString::fromStdString(discovered.address.text() + " by " + discovered.discoveredBy +
                (discovered.isAddressGuessed ? "?" : ""));
        QCOMPARE(found,
            (QStringList{"http://alertmanager-2:9093 by prometheus-1", "http://10.0.0.3:9093 by alertmanager-1?"}));
        QVERIFY(std::ranges::none_of(
            cluster.requests, [](const auto& request) { return request.contains("alertmanager-2"); }));
    }

    /// One server is down and another is neither Prometheus nor Alertmanager. The remaining one is still read.
    void explainsUnreachableServers()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusResponses());
        cluster.serve("page", 80, {{"/", "hello"}});
        cluster.world->addHost({.name = "prometheus-2"});
        const auto observation =
            cluster.observe({"http://prometheus-1:9090", "http://prometheus-2:9090", "http://page"});
        QVERIFY(observation.servers.at(0).isAvailable());
        QVERIFY2(
            observation.servers.at(1).error.ends_with("connection refused"), observation.servers.at(1).error.c_str());
        QVERIFY2(observation.servers.at(2).error.starts_with(
                     "neither a Prometheus nor an Alertmanager answers below this address (status 404)"),
            observation.servers.at(2).error.c_str());
        QCOMPARE(asDeployment(observation).servers.size(), std::size_t{1});
    }

    /// If a proxy or login page responds instead of the server, the error says what to do.
    void explainsProxyAndLoginResponses_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("a password") << 401 << QString() << "--http.config.file";
        QTest::newRow("no permission") << 403 << QString() << "--http.config.file";
        QTest::newRow("a login page") << 200 << "<html>Sign in</html>"
                                      << "log in";
        QTest::newRow("a proxy") << 502 << "<html>Bad gateway</html>"
                                 << "cannot reach the server (status 502)";
        QTest::newRow("a rate limit") << 429 << QString() << "no more requests at the moment (status 429)";
        QTest::newRow("no server behind an ingress") << 503 << QString() << "cannot reach the server (status 503)";
        QTest::newRow("TLS") << 400 << "Client sent an HTTP request to an HTTPS server.\n"
                             << "Write https://";
        QTest::newRow("a redirect") << 302 << QString() << "it redirects to https://sso.example.org/login";
    }
    void explainsProxyAndLoginResponses()
    {
        QFETCH(const int, status);
        QFETCH(const QString, body);
        QFETCH(const QString, expectedText);
        RunningCluster cluster;
        auto& host = cluster.world->addHost({.name = "page"});
        const auto server = http::Server::listen(host, SocketAddress{{}, 80}, [&](const auto&, const auto& responder) {
            responder.send({.status = status,
                .headers = {{"Location", "https://me:hunter2@sso.example.org/login?token=s3cret"}},
                .body = body.toStdString()});
        });
        QVERIFY(server.has_value());
        const auto observation = cluster.observe({"http://page"});
        const auto& error = observation.servers.at(0).error;
        QVERIFY2(error.contains(expectedText.toStdString()), error.c_str());
        QVERIFY(!error.contains("hunter2") && !error.contains("s3cret"));
    }

    void identifiesPrometheusCompatiblePrograms_data()
    {
        QTest::addColumn<QString>("build");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("VictoriaMetrics") << "\"version\":\"2.24.0\""
                                         << "VictoriaMetrics answers here";
        QTest::newRow("Thanos") << "\"version\":\"0.39.2\",\"goVersion\":\"go1.24\""
                                << "such as Thanos";
        QTest::newRow("Mimir") << "\"application\":\"Grafana Mimir\",\"version\":\"2.16.0\""
                               << "Grafana Mimir answers";
        QTest::newRow("another one") << "\"version\":\"3.1.0\""
                                     << "a program with the same API";
    }
    void identifiesPrometheusCompatiblePrograms()
    {
        QFETCH(const QString, build);
        QFETCH(const QString, expectedText);
        RunningCluster cluster;
        cluster.serve("store", 80, {{buildInfoPath, "{\"data\":{" + build.toStdString() + "}}"}});
        const auto server = cluster.observe({"http://store"}).servers.at(0);
        QVERIFY(!server.isAvailable() && server.unavailableReason == UnavailableReason::UnknownService);
        QVERIFY2(server.error.contains(expectedText.toStdString()), server.error.c_str());
    }

    void acceptsMimirAlertmanager()
    {
        RunningCluster cluster;
        auto pages = alertmanagerResponses("", "");
        pages[buildInfoPath] = "{\"data\":{\"application\":\"Grafana Mimir\",\"version\":\"2.16.0\"}}";
        cluster.serve("mimir", 80, pages, "/alertmanager");
        const auto deployment = asDeployment(cluster.observe({"http://mimir/alertmanager"}));
        QVERIFY(deployment.servers.at(0).kind == deploy::ServerKind::Alertmanager);
        QVERIFY(!deployment.resources.at(0).replicas.has_value());
    }

    /// A proxy responds even if the server behind it is down, so the server's availability must be derived from the
    /// status code.
    void tracksAvailabilityBehindProxy()
    {
        RunningCluster cluster;
        auto pages = prometheusResponses();
        pages[healthPath] = "Prometheus Server is Healthy.";
        cluster.serve("p", 80, pages);
        ClusterApiClient fetcher(cluster.clientHost);
        ClusterObserver observer(cluster.clientHost, fetcher);
        observer.add(parseServerAddress("http://p").value());
        const auto absence = [&](const std::map<std::string, int>& statuses) {
            cluster.statusOverrides = statuses;
            std::optional<ObservedServer> server;
            observer.poll([&](ClusterObservation observation) { server = std::move(observation.servers.at(0)); });
            cluster.world->runUntil([&] { return server.has_value(); }, std::chrono::minutes{5});
            return server.value().isAvailable() ? std::nullopt : std::optional(server->unavailableReason);
        };
        QVERIFY(!absence({}));
        QVERIFY(!absence({{"p/api/v1/status/config", 403}}));
        QVERIFY(absence({{"p", 502}}) == UnavailableReason::Down);
        QVERIFY(absence({{"p/api/v1/status/buildinfo", 503}}) == UnavailableReason::Starting);
        QVERIFY(!absence({}));
        QVERIFY(absence({{"p", 401}}) == UnavailableReason::AccessDenied);
    }

    void rejectsTooManyAddresses()
    {
        std::vector<std::string> texts(ClusterObserver::serversMax, "http://a");
        QVERIFY(parseServerAddresses(texts).has_value());
        texts.emplace_back("http://b");
        QCOMPARE(parseServerAddresses(texts).error().message,
            std::string("these are 101 addresses, and HA Lab asks at most 100 servers at once"));
    }

    void detectsAddressWithoutScheme()
    {
        for (const char* argument : {"prometheus-1:9090", "10.0.0.5:9093/alertmanager", "[::1]:9090"})
            QVERIFY2(isAddressWithoutScheme(argument), argument);
        for (const char* argument : {"compose.yaml", "conf/a:1", "http://a:9090", "a:b"})
            QVERIFY2(!isAddressWithoutScheme(argument), argument);
    }

    void restoresOmittedEmptyRelabelValues()
    {
        const std::string job = "scrape_configs:\n- job_name: a\n  relabel_configs:\n  - source_labels: [a, b]\n"
                                "    target_label: c\n    action: replace\n";
        const std::string rest = "  - regex: d\n    action: labeldrop\n";
        QCOMPARE(restoreEmptyRelabelValues(job + rest), job + "    separator: \"\"\n    replacement: \"\"\n" + rest);
    }

    /// A server is normally named after its host. The port is added if two servers share a host, and for 127.0.0.1,
    /// where port forwarding puts every server.
    void derivesUniqueServerNames_data()
    {
        QTest::addColumn<QStringList>("addresses");
        QTest::addColumn<QStringList>("names");
        QTest::newRow("hosts") << QStringList{"http://a:9090", "http://b:9093"} << QStringList{"a", "b"};
        QTest::newRow("a forwarded port") << QStringList{"http://127.0.0.1:9090"} << QStringList{"127.0.0.1:9090"};
        QTest::newRow("two on a host") << QStringList{"http://a:9090", "http://a:9093"}
                                       << QStringList{"a:9090", "a:9093"};
    }
    void derivesUniqueServerNames()
    {
        QFETCH(const QStringList, addresses);
        std::vector<ObservedServer> servers(std::size_t(addresses.size()));
        for (std::size_t i = 0; i < servers.size(); ++i)
            servers[i].address = parseServerAddress(addresses[qsizetype(i)].toStdString()).value();
        assignServerNames(servers);
        QStringList names;
        for (const auto& server : servers)
            names << QString::fromStdString(server.name);
        QTEST(names, "names");
    }

    void convertsObservationToDeployment()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusResponses());
        cluster.serve("alertmanager-1", 9093, alertmanagerResponses("one", peerJson("one", "10.0.0.1:9094")));
        const auto deployment =
            asDeployment(cluster.observe({"http://prometheus-1:9090", "http://alertmanager-1:9093"}));
        const auto& prometheus = deployment.servers.at(0);
        QVERIFY(prometheus.prometheus && prometheus.areFlagsKnown);
        QCOMPARE(prometheus.prometheus->alerts.size(), std::size_t{1});
        QCOMPARE(prometheus.prometheus->alerts.at(0).location.file, std::string("http://prometheus-1:9090/rules"));
        QCOMPARE(prometheus.flag("config.file")->value, std::string("/srv/prometheus.yml"));
        QVERIFY(prometheus.file("/srv/conf/rules.yml") != nullptr);
        const auto& alertmanager = deployment.servers.at(1);
        QVERIFY(alertmanager.alertmanager && !alertmanager.areFlagsKnown);
        QVERIFY(alertmanager.version == (deploy::Version{.major = 0, .minor = 28, .patch = 1}));
    }
};

HALAB_TEST(ObserverTest, "observer")

#include "observer_test.moc"
