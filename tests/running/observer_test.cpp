// Tests which requests are sent to running servers, and how their responses are interpreted.

#include "check/linter.h"
#include "running/as_deployment.h"
#include "running/discovery.h"
#include "running/facts_reading.h"
#include "running/watch.h"
#include "running_cluster.h"
#include "support/registry.h"

#include <QtTest>

#include <algorithm>
#include <set>

using namespace halab;
using namespace halab::running;
using halab::test::alertmanagerPages;
using halab::test::peer;
using halab::test::prometheusPages;
using halab::test::RunningCluster;

class ObserverTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void addresses_data()
    {
        QTest::addColumn<QString>("written");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* written, const char* expected) {
            QTest::newRow(written) << written << expected;
        };
        row("http://prometheus-1:9090", "http://prometheus-1:9090");
        row("HTTPS://example.org/prometheus/", "https://example.org/prometheus");
        row("http://alertmanager-1:9093/#/alerts", "http://alertmanager-1:9093");
        row("http://admin:hunter2@[::1]:9090/", "http://[::1]:9090");
        row("prometheus-1:9090", "prometheus-1:9090: an address starts with http:// or https://");
        row("http://admin:hunter2@prometheus-1:9090/graph?token=abc",
            "http://prometheus-1:9090/graph: leave out the question mark and what follows. A token belongs into the "
            "file of --http.config.file");
    }
    void addresses()
    {
        QFETCH(const QString, written);
        const auto address = readAddress(written.toStdString());
        const auto said = address ? address->text() : address.error().message;
        QTEST(QString::fromStdString(said), "expected");
    }

    void passwordsOfUrlsAreHidden_data()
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
    void passwordsOfUrlsAreHidden()
    {
        QFETCH(const QString, text);
        QTEST(QString::fromStdString(withoutPasswords(text.toStdString())), "expected");
    }

    /// This also holds after the server goes down. Two servers that merely share a start time remain distinct.
    void aServerThatIsNamedTwiceIsWatchedOnce()
    {
        for (const bool isOne : {true, false}) {
            RunningCluster cluster;
            auto pages = prometheusPages();
            pages[runtimePath] = "{\"data\":{\"startTime\":\"2025-12-31T00:00:00.123Z\"}}";
            cluster.serve("eye", 9090, pages);
            if (!isOne)
                pages["/api/v1/status/flags"] = "{\"data\":{\"config.file\":\"other.yml\"}}";
            cluster.serve("proxy", 9090, pages);
            WatchOptions options;
            options.servers = readAddresses({"http://eye:9090", "http://proxy:9090"}).value();
            Watch watch(cluster.desk, options);
            std::vector<std::size_t> counts;
            watch.start([&] {
                counts.push_back(watch.watcher().look().servers.size());
                cluster.statuses = {{"eye", 502}, {"proxy", 502}};
            });
            QVERIFY(cluster.world->runUntil([&] { return counts.size() == 2; }, std::chrono::minutes{1}));
            QCOMPARE(counts, std::vector<std::size_t>(2, isOne ? 1 : 2));
            QCOMPARE(watch.seen().servers.front().alsoAt.size(), std::size_t{isOne ? 1U : 0U});
        }
    }

    /// Each path is requested once, only with GET, and with a delay between requests.
    void aServerIsReadWithGetAlone()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusPages());
        const auto began = cluster.world->now();
        const auto seen = cluster.look({"http://me:secret@prometheus-1:9090"});
        QVERIFY(cluster.world->now() - began > std::chrono::milliseconds{200} * (cluster.asked.size() - 1));
        QVERIFY(std::ranges::all_of(cluster.asked, [](const auto& one) { return one.starts_with("GET "); }));
        QCOMPARE(std::set(cluster.asked.begin(), cluster.asked.end()).size(), cluster.asked.size());
        QCOMPARE(cluster.credentials.front(), std::string("Basic bWU6c2VjcmV0"));
        const auto& server = seen.servers.at(0);
        QVERIFY(server.answered());
        QCOMPARE(server.name, std::string("prometheus-1"));
        QCOMPARE(server.release, std::string("2.53.3+ds1"));
        for (const auto& [path, answer] : server.answers)
            QVERIFY2(answer.body.find("hunter2") == std::string::npos, path.c_str());
    }

    /// Referenced files are looked up next to the client configuration, then in its parent directory, as older amtool
    /// and promtool do.
    void whoWeAreStandsInAFile()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusPages());
        auto& disk = cluster.desk.disk();
        QVERIFY(disk.replace("/etc/password", "secret\n").has_value());
        QVERIFY(disk.replace("/etc/me/http.yml", "basic_auth: {username: me, password_file: password}\n").has_value());
        const auto client = readClientFile(disk, "/etc/me/http.yml");
        QVERIFY2(client.has_value(), client ? "" : client.error().toString().c_str());
        AskerOptions options;
        options.client = *client;
        QVERIFY(cluster.look({"http://prometheus-1:9090"}, options).servers.at(0).answered());
        QCOMPARE(cluster.credentials.front(), std::string("Basic bWU6c2VjcmV0"));

        QVERIFY(disk.replace("/etc/me/password", "beside\n").has_value());
        options.client = readClientFile(disk, "/etc/me/http.yml").value();
        QVERIFY(cluster.look({"http://prometheus-1:9090"}, options).servers.at(0).answered());
        QCOMPARE(cluster.credentials.back(), std::string("Basic bWU6YmVzaWRl"));

        QVERIFY(disk.replace("/etc/me/http.yml", "basic: {}\n").has_value());
        QVERIFY(readClientFile(disk, "/etc/me/http.yml").error().message.find("field basic not found") !=
            std::string::npos);
    }

    void factsOfAPrometheus()
    {
        RunningCluster cluster;
        cluster.serve("proxy", 80, prometheusPages(), "/prometheus");
        const auto seen = cluster.look({"http://proxy/prometheus"});
        const auto facts = factsOf(seen.servers.at(0));
        QVERIFY(facts.prometheus && facts.clock && facts.isReloaded == true);
        QVERIFY(facts.clock->least <= Duration{} && facts.clock->most >= Duration{});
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

    void factsOfAnAlertmanager()
    {
        RunningCluster cluster;
        cluster.serve("alertmanager-1", 9093, alertmanagerPages("one", peer("one", "10.0.0.1:9094")));
        const auto seen = cluster.look({"http://alertmanager-1:9093"});
        const auto facts = factsOf(seen.servers.at(0));
        QVERIFY(facts.alertmanager && facts.isReloaded == false);
        QCOMPARE(facts.alertmanager->peerName, std::string("one"));
        QCOMPARE(facts.alertmanager->notifications.at("slack").failed, 2.0);
        QCOMPARE(facts.alertmanager->silences->at("s1").matchers, std::string(R"({a!="b"})"));
        QCOMPARE(facts.alertmanager->alerts->at("f1").receivers, std::vector<std::string>{"team"});
    }

    void whoIsNamedIsFoundAndNotAsked()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusPages());
        const auto peers = peer("one", "10.0.0.1:9094") + "," + peer("three", "10.0.0.3:9094");
        cluster.serve("alertmanager-1", 9093, alertmanagerPages("one", peers));
        cluster.serve("alertmanager-2", 9093, {});
        const auto seen = cluster.look({"http://prometheus-1:9090", "http://alertmanager-1:9093"});
        QStringList found;
        for (const auto& one : furtherServers(seen))
            found << QString::fromStdString(one.address.text() + " by " + one.namedBy + (one.isGuessed ? "?" : ""));
        QCOMPARE(found,
            (QStringList{"http://alertmanager-2:9093 by prometheus-1", "http://10.0.0.3:9093 by alertmanager-1?"}));
        QVERIFY(std::ranges::none_of(
            cluster.asked, [](const auto& one) { return one.find("alertmanager-2") != std::string::npos; }));
    }

    /// One server is down and another is neither Prometheus nor Alertmanager. The remaining one is still read.
    void whoCannotBeAskedIsExplained()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusPages());
        cluster.serve("page", 80, {{"/", "hello"}});
        cluster.world->addHost({.name = "prometheus-2"});
        const auto seen = cluster.look({"http://prometheus-1:9090", "http://prometheus-2:9090", "http://page"});
        QVERIFY(seen.servers.at(0).answered());
        QVERIFY2(seen.servers.at(1).trouble.ends_with("connection refused"), seen.servers.at(1).trouble.c_str());
        QVERIFY2(seen.servers.at(2).trouble.starts_with(
                     "neither a Prometheus nor an Alertmanager answers below this address (status 404)"),
            seen.servers.at(2).trouble.c_str());
        QCOMPARE(asDeployment(seen).servers.size(), std::size_t{1});
    }

    /// If a proxy or login page responds instead of the server, the error says what to do.
    void othersThatAnswer_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("says");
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
    void othersThatAnswer()
    {
        QFETCH(const int, status);
        QFETCH(const QString, body);
        QFETCH(const QString, says);
        RunningCluster cluster;
        auto& host = cluster.world->addHost({.name = "page"});
        const auto server = http::Server::listen(host, SocketAddress{{}, 80}, [&](const auto&, auto responder) {
            responder.send({.status = status,
                .headers = {{"Location", "https://me:hunter2@sso.example.org/login?token=s3cret"}},
                .body = body.toStdString()});
        });
        QVERIFY(server.has_value());
        const auto seen = cluster.look({"http://page"});
        const auto& trouble = seen.servers.at(0).trouble;
        QVERIFY2(trouble.find(says.toStdString()) != std::string::npos, trouble.c_str());
        QVERIFY(trouble.find("hunter2") == std::string::npos && trouble.find("s3cret") == std::string::npos);
    }

    void programsWithTheSameApi_data()
    {
        QTest::addColumn<QString>("build");
        QTest::addColumn<QString>("says");
        QTest::newRow("VictoriaMetrics") << "\"version\":\"2.24.0\""
                                         << "VictoriaMetrics answers here";
        QTest::newRow("Thanos") << "\"version\":\"0.39.2\",\"goVersion\":\"go1.24\""
                                << "such as Thanos";
        QTest::newRow("Mimir") << "\"application\":\"Grafana Mimir\",\"version\":\"2.16.0\""
                               << "Grafana Mimir answers";
        QTest::newRow("another one") << "\"version\":\"3.1.0\""
                                     << "a program with the same API";
    }
    void programsWithTheSameApi()
    {
        QFETCH(const QString, build);
        QFETCH(const QString, says);
        RunningCluster cluster;
        cluster.serve("store", 80, {{buildPath, "{\"data\":{" + build.toStdString() + "}}"}});
        const auto server = cluster.look({"http://store"}).servers.at(0);
        QVERIFY(!server.answered() && server.absence == Absence::Stranger);
        QVERIFY2(server.trouble.find(says.toStdString()) != std::string::npos, server.trouble.c_str());
    }

    void mimirsAlertmanagerIsOne()
    {
        RunningCluster cluster;
        auto pages = alertmanagerPages("", "");
        pages[buildPath] = "{\"data\":{\"application\":\"Grafana Mimir\",\"version\":\"2.16.0\"}}";
        cluster.serve("mimir", 80, pages, "/alertmanager");
        const auto deployment = asDeployment(cluster.look({"http://mimir/alertmanager"}));
        QVERIFY(deployment.servers.at(0).kind == deploy::Kind::Alertmanager);
        QVERIFY(!deployment.resources.at(0).replicas.has_value());
    }

    /// Behind a proxy there is always a response, so availability follows from the status code.
    void aServerGoesAndComesBack()
    {
        RunningCluster cluster;
        auto pages = prometheusPages();
        pages[healthPath] = "Prometheus Server is Healthy.";
        cluster.serve("p", 80, pages);
        Asker asker(cluster.desk);
        Observer observer(cluster.desk, asker);
        observer.add(readAddress("http://p").value());
        const auto absence = [&](const std::map<std::string, int>& statuses) {
            cluster.statuses = statuses;
            std::optional<SeenServer> seen;
            observer.look([&](Observation all) { seen = std::move(all.servers.at(0)); });
            cluster.world->runUntil([&] { return seen.has_value(); }, std::chrono::minutes{5});
            return seen.value().answered() ? std::nullopt : std::optional(seen->absence);
        };
        QVERIFY(!absence({}));
        QVERIFY(!absence({{"p/api/v1/status/config", 403}}));
        QVERIFY(absence({{"p", 502}}) == Absence::Down);
        QVERIFY(absence({{"p/api/v1/status/buildinfo", 503}}) == Absence::Starting);
        QVERIFY(!absence({}));
        QVERIFY(absence({{"p", 401}}) == Absence::Refuses);
    }

    void tooManyAddressesAreRefused()
    {
        std::vector<std::string> texts(Observer::serversMax, "http://a");
        QVERIFY(readAddresses(texts).has_value());
        texts.emplace_back("http://b");
        QCOMPARE(readAddresses(texts).error().message,
            std::string("these are 101 addresses, and HA Lab asks at most 100 servers at once"));
    }

    void anAddressWithoutItsScheme()
    {
        for (const char* word : {"prometheus-1:9090", "10.0.0.5:9093/alertmanager", "[::1]:9090"})
            QVERIFY2(lacksScheme(word), word);
        for (const char* word : {"compose.yaml", "conf/a:1", "http://a:9090", "a:b"})
            QVERIFY2(!lacksScheme(word), word);
    }

    void emptyValuesOfRelabellingComeBack()
    {
        const std::string job = "scrape_configs:\n- job_name: a\n  relabel_configs:\n  - source_labels: [a, b]\n"
                                "    target_label: c\n    action: replace\n";
        const std::string rest = "  - regex: d\n    action: labeldrop\n";
        QCOMPARE(withEmptyValues(job + rest), job + "    separator: \"\"\n    replacement: \"\"\n" + rest);
    }

    /// With port forwarding every server is at 127.0.0.1, so the name must include the port.
    void names_data()
    {
        QTest::addColumn<QStringList>("addresses");
        QTest::addColumn<QStringList>("names");
        QTest::newRow("hosts") << QStringList{"http://a:9090", "http://b:9093"} << QStringList{"a", "b"};
        QTest::newRow("a forwarded port") << QStringList{"http://127.0.0.1:9090"} << QStringList{"127.0.0.1:9090"};
        QTest::newRow("two on a host") << QStringList{"http://a:9090", "http://a:9093"}
                                       << QStringList{"a:9090", "a:9093"};
    }
    void names()
    {
        QFETCH(const QStringList, addresses);
        std::vector<SeenServer> servers(std::size_t(addresses.size()));
        for (std::size_t i = 0; i < servers.size(); ++i)
            servers[i].address = readAddress(addresses[qsizetype(i)].toStdString()).value();
        nameServers(servers);
        QStringList names;
        for (const auto& server : servers)
            names << QString::fromStdString(server.name);
        QTEST(names, "names");
    }

    void theDeploymentOfACluster()
    {
        RunningCluster cluster;
        cluster.serve("prometheus-1", 9090, prometheusPages());
        cluster.serve("alertmanager-1", 9093, alertmanagerPages("one", peer("one", "10.0.0.1:9094")));
        const auto deployment = asDeployment(cluster.look({"http://prometheus-1:9090", "http://alertmanager-1:9093"}));
        const auto& prometheus = deployment.servers.at(0);
        QVERIFY(prometheus.prometheus && prometheus.areFlagsKnown);
        QCOMPARE(prometheus.prometheus->alerts.size(), std::size_t{1});
        QCOMPARE(prometheus.prometheus->alerts.at(0).place.file, std::string("http://prometheus-1:9090/rules"));
        QCOMPARE(prometheus.flag("config.file")->value, std::string("/srv/prometheus.yml"));
        QVERIFY(prometheus.file("/srv/conf/rules.yml") != nullptr);
        const auto& alertmanager = deployment.servers.at(1);
        QVERIFY(alertmanager.alertmanager && !alertmanager.areFlagsKnown);
        QVERIFY(alertmanager.version == (deploy::Version{.major = 0, .minor = 28, .patch = 1}));
    }
};

HALAB_TEST(ObserverTest, "observer")

#include "observer_test.moc"
