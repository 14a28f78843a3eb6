#include "deploy/describe_deployment.h"
#include "support/registry.h"

using namespace halab;
using test::describeServers;

/// Tests reading servers from Compose files, in all common syntax variants.
class ComposeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void readsServiceSettings_data()
    {
        QTest::addColumn<QString>("body"); ///< the YAML of the Prometheus service "p"
        QTest::addColumn<QString>("propertyName");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* name, const char* body, const char* asked, const char* expected) {
            QTest::newRow(name) << body << asked << expected;
        };
        row("no command: the image's own", "", "flags",
            "config.file=/etc/prometheus/prometheus.yml storage.tsdb.path=/prometheus");
        row("command as a text", "command: --web.external-url='http://a b' --web.enable-lifecycle", "flags",
            "web.external-url=http://a b web.enable-lifecycle=");
        row("command as a list", "command: [--web.page-title, 'a b']", "flags", "web.page-title=a b");
        row("a variable without a value", "command: ['--web.external-url=${URL}', '${MORE}']", "flags",
            "web.external-url=? …");
        row("a default", "command: ['--log.level=${LEVEL:-${OTHER:-warn}}', '--a=$$x']", "flags",
            "log.level=warn a=$x");
        row(".env", "command: ['--log.level=${GIVEN?no level}']", "flags", "log.level=debug");
        row("environment as a map", "environment: {A: 1, B: '${NONE}', GIVEN: }", "env", "A=1 B=? GIVEN=debug");
        row("environment as a list", "environment: [A=1=2, NONE]", "env", "A=1=2 NONE=?");
        row("env_file", "env_file: [{path: p.env, required: false}]\n    environment: {A: over}", "env",
            "A=over B=two words");
        row("env_file in a list", "env_file: [p.env]\n    environment: {A: over}", "env", "A=over B=two words");
        row("env_file that is not here", "env_file: other.env", "env", "…");
        row("ports", "ports: ['9090', '80:9090', '127.0.0.1:81:9090/udp', '[::1]:82:9090', 8000-8001:9000-9001]",
            "ports", ":0:9090t :80:9090t 127.0.0.1:81:9090u ::1:82:9090t :8000:9000t :8001:9001t");
        row("both protocols", "ports: ['9094:9094', '9094:9094/udp']", "ports", ":9094:9094tu");
        row("ports as maps", "ports: [{target: 9090, published: '80', host_ip: 10.0.0.1}]", "ports",
            "10.0.0.1:80:9090t");
        row("an outer port that is not known", "ports: ['${PORT}:9090']", "ports", ":0:9090t");
        row("a file by itself", "volumes: ['./conf/prometheus.yml:/etc/prometheus/prometheus.yml:ro']", "files",
            "/etc/prometheus/prometheus.yml!");
        row("a folder", "volumes: [{type: bind, source: ./conf, target: /etc/prometheus}]", "files",
            "/etc/prometheus/prometheus.yml /etc/prometheus/rules/a.yml");
        row("a folder that is not here", "volumes: ['/srv/eye:/etc/prometheus']", "files", "/etc/prometheus?");
        row("a folder that is copied there", "volumes: ['/srv/conf:/etc/prometheus']", "files",
            "/etc/prometheus/prometheus.yml /etc/prometheus/rules/a.yml");
        row("a folder that nobody knows", "volumes: ['${CONF}:/etc/prometheus']", "files", "/etc/prometheus?");
        row("a config", "configs: [{source: c, target: /etc/prometheus/prometheus.yml}]", "files",
            "/etc/prometheus/prometheus.yml");
        row("no volume", "", "data", "/prometheus no");
        row("a volume", "volumes: ['data:/prometheus']", "data", "/prometheus yes");
        row("an anonymous volume", "volumes: [/prometheus]", "data", "/prometheus no");
        row("in memory", "tmpfs: /prometheus", "data", "/prometheus no");
        row("the program's own default", "command: [--log.level=info]\n    volumes: ['./d:/prometheus']", "data",
            "/prometheus/data yes");
        row("names", "container_name: prom\n    networks: {default: {aliases: [metrics]}}", "names", "p prom metrics");
        row("one network", "", "address", "yes");
        row("two networks", "networks: [default, other]", "address", "no");
        row("a network without a way out", "networks: [inner]", "address", "no");
        row("a public subnet", "networks: [public]", "address", "no");
        row("somebody else's network", "networks: [theirs]", "address", "?");
        row("the machine's network", "network_mode: host", "address", "yes");
        row("a merge key", "<<: *usual\n    labels: {a: b}", "env", "FROM=anchor");
    }
    void readsServiceSettings()
    {
        QFETCH(QString, body);
        QFETCH(QString, propertyName);
        QFETCH(QString, expected);
        const std::string file = "x-usual: &usual {environment: {FROM: anchor}}\n"
                                 "services:\n  p:\n    image: prom/prometheus:v3.5.0\n    " +
            body.toStdString() +
            "\nvolumes: {data: }\n"
            "networks: {other: , inner: {internal: true}, theirs: {external: true}, public: {ipam: {config: [{subnet: "
            "203.0.113.0/24}]}}}\n"
            "configs: {c: {content: \"global: {}\"}}\n";
        const auto input = deploy::readDeployment({{"compose.yaml", file}, {".env", "GIVEN=debug\n"},
            {"p.env", "# a comment\nA=1\nexport B='two words' # as here\n"}, {"conf/prometheus.yml", "global: {}\n"},
            {"conf/rules/a.yml", "groups: []\n"}});
        QCOMPARE(input.deployment.servers.size(), std::size_t{1});
        QCOMPARE(describeServers(input.deployment.servers.front(), propertyName.toStdString()), expected.toStdString());
    }

    void mergesRelatedComposeFiles_data()
    {
        QTest::addColumn<QStringList>("files"); ///< The input files, as alternating file names and contents.
        QTest::addColumn<QStringList>("expected");
        const auto row = [](const char* name, const QStringList& files, const QStringList& expected) {
            QTest::newRow(name) << files << expected;
        };
        const QString p = "services: {p: {image: 'prom/prometheus:v3.5.0', environment: {A: 1, B: 1}}}\n";
        const QString a = "services: {a: {image: 'prom/alertmanager:v0.28.0'}}\n";
        row("an override", {"compose.yaml", p, "compose.override.yaml", "services: {p: {environment: {B: 2, C: 3}}}"},
            {"p: A=1 B=2 C=3"});
        row("one that somebody may ask for",
            {"compose.yaml", p, "compose.prod.yaml", "services: {p: {environment: {B: 2}}}"}, {"p: A=1 B=1"});
        row("COMPOSE_FILE",
            {".env", "COMPOSE_FILE=a.yml:b.yml", "a.yml", p, "b.yml", "services: {p: {environment: {B: 2}}}"},
            {"p: A=1 B=2"});
        row("services of its own", {"compose.yaml", p, "compose.alerts.yaml", a}, {"p: A=1 B=1", "a: "});
        row("folders", {"one/compose.yaml", p, "two/docker-compose.yml", p},
            {"p on one: A=1 B=1", "p on two: A=1 B=1"});
        row("extends",
            {"base/p.yml", p, "compose.yaml",
                "services: {x: {extends: {file: base/p.yml, service: p}, environment: [B=2]}, y: {extends: x, "
                "environment: "
                "{A: 3}}}"},
            {"x: A=1 B=2", "y: A=3 B=2"});
        row("include", {"part/p.yml", p, "compose.yaml", "include: [part/p.yml]\n" + a}, {"p: A=1 B=1", "a: "});
        row("a profile that nobody asks for",
            {"compose.yaml", "services: {p: {image: prom/prometheus, profiles: [more]}, q: {image: prom/prometheus}}",
                ".env", "COMPOSE_PROFILES=most\n"},
            {"q: "});
        row("a profile that is asked for",
            {"compose.yaml", "services: {p: {image: prom/prometheus, profiles: [more]}, q: {image: prom/prometheus}}",
                ".env", "COMPOSE_PROFILES=most,more\n"},
            {"p: ", "q: "});
        row("include itself", {"compose.yaml", "include: [compose.yaml, compose.yaml]\n" + a}, {"a: "});
        row("extends itself", {"compose.yaml", "services: {p: {image: prom/prometheus, extends: p}}"}, {"p: "});
        row("no services", {"compose.yaml", "services: []", "other.yaml", "services:\n- name: x\n"}, {});
    }
    void mergesRelatedComposeFiles()
    {
        QFETCH(QStringList, files);
        QFETCH(QStringList, expected);
        std::map<std::string, std::string> texts;
        for (qsizetype i = 0; i + 1 < files.size(); i += 2)
            texts[files[i].toStdString()] = files[i + 1].toStdString();
        const auto input = deploy::readDeployment(texts);
        QStringList found;
        for (const auto& line : describeServers(input.deployment, {"env"}))
            found << QString::fromStdString(line);
        QCOMPARE(found, expected);
    }

    void overrideReplacesMountWithSameTarget()
    {
        const std::map<std::string, std::string> files{
            {"compose.yaml",
                "services: {p: {image: prom/prometheus, volumes: ['data:/prometheus']}}\nvolumes: {data: }"},
            {"compose.override.yaml", "services: {p: {volumes: [/prometheus]}}"}};
        const auto input = deploy::readDeployment(files);
        QCOMPARE(input.deployment.servers.size(), std::size_t{1});
        QCOMPARE(describeServers(input.deployment.servers.front(), "data"), std::string("/prometheus no"));
    }

    void readsDockerfileOfLocalBuild()
    {
        const std::string dockerfile =
            "# ours\nARG V=v3.5.0\nFROM golang AS tools\nCMD [\"x\"]\nFROM prom/prometheus:${V}\n"
            "COPY --chown=nobody prometheus.yml \\\n  /etc/prometheus/\nADD rules /etc/prometheus/rules\n"
            "ENV A=1\nCMD [\"--log.level=warn\", \"--web.page-title=a b\"]\n";
        const std::map<std::string, std::string> files{
            {"p/Dockerfile", dockerfile}, {"p/prometheus.yml", "global: {}\n"}, {"p/rules/a.yml", "groups: []\n"}};
        const auto read = [&](const std::string& service) {
            auto allFiles = files;
            allFiles["compose.yaml"] = "services:\n  p: {" + service + "}\n";
            return describeServers(deploy::readDeployment(allFiles).deployment, {"version", "flags", "env", "files"});
        };
        QCOMPARE(read("build: ./p"),
            std::vector<std::string>{
                "p: 3.5.0 | log.level=warn web.page-title=a b | A=1 | /etc/prometheus/prometheus.yml "
                "/etc/prometheus/rules/a.yml"});
        QCOMPARE(read("image: mine, build: {context: p}, command: [--a=1], environment: {A: 2}"),
            std::vector<std::string>{
                "p: 3.5.0 | a=1 | A=2 | /etc/prometheus/prometheus.yml /etc/prometheus/rules/a.yml"});
    }

    // The name of a replicated service resolves to every replica, and the replicas share its volumes.
    void createsOneServerPerReplica()
    {
        const std::string service =
            "services:\n  a:\n    image: prom/alertmanager:v0.28.0\n    volumes: ['data:/alertmanager']\n"
            "    deploy: {MODE}\nvolumes: {data: }\n";
        const auto read = [&](const std::string& mode) {
            auto text = service;
            text.replace(text.find("{MODE}"), 6, mode);
            return deploy::readDeployment({{"compose.yaml", text}}).deployment;
        };
        const auto two = read("{replicas: 2}");
        QCOMPARE(describeServers(two, {"names"}), (std::vector<std::string>{"a-1: a-1", "a-2: a-2"}));
        QCOMPARE(two.servers[0].storage.identity, two.servers[1].storage.identity);
        QCOMPARE(two.frontends.size(), std::size_t{1});
        QCOMPARE(two.frontends[0].names, std::vector<std::string>{"a"});
        QCOMPARE(two.frontends[0].servers, (std::vector<std::string>{"a-1", "a-2"}));
        QCOMPARE(two.resources[0].replicas, std::optional(2));

        const auto everywhere = read("{mode: global, endpoint_mode: vip}");
        QCOMPARE(describeServers(everywhere, {"machine", "address"}),
            (std::vector<std::string>{"a-1:  | no", "a-2:  | no"}));
        QCOMPARE(everywhere.resources[0].replicas, std::optional<int>());
        QCOMPARE(read("{replicas: 0}").servers.size(), std::size_t{0});
    }

    void readsReverseProxyBackends_data()
    {
        QTest::addColumn<QString>("image");
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("expectedBackends");
        QTest::newRow("nginx")
            << "nginx:1.29"
            << "upstream am {\n  server a1:9093;\n  server a2:9093;\n}\nserver { proxy_pass http://am; }\n"
            << "a1 a2 no";
        QTest::newRow("nginx, one client one server") << "nginx:1.29"
                                                      << "upstream am { ip_hash; server a1:9093; server a2:9093; }\n"
                                                      << "a1 a2 yes";
        QTest::newRow("nginx, a way each") << "nginx:1.29"
                                           << "location /1 { proxy_pass http://a1:9093; }\n"
                                           << "";
        QTest::newRow("HAProxy")
            << "haproxy:3.2"
            << "defaults\n  mode http\nbackend am\n  server x a1:9093\nbackend other\n  server y a2:9093\n"
            << "a1 no, a2 no";
        QTest::newRow("Caddy") << "caddy:2"
                               << ":80 {\n  reverse_proxy a1:9093 a2:9093\n}\n"
                               << "a1 a2 no";
    }
    void readsReverseProxyBackends()
    {
        QFETCH(QString, image);
        QFETCH(QString, file);
        QFETCH(QString, expectedBackends);
        const std::string compose =
            "services:\n  a1: {image: prom/alertmanager}\n  a2: {image: prom/alertmanager}\n  lb: "
            "{image: '" +
            image.toStdString() + "', volumes: ['./proxy:/etc/proxy']}\n";
        const auto input =
            deploy::readDeployment({{"compose.yaml", compose}, {"proxy/proxy.conf", file.toStdString()}});
        std::string found;
        for (const auto& frontend : input.deployment.frontends) {
            QCOMPARE(frontend.names, std::vector<std::string>{"lb"});
            found += (found.empty() ? "" : ", ") + joined(frontend.servers, " ") + " " +
                describeServers(frontend.hasSessionAffinity);
        }
        QCOMPARE(found, expectedBackends.toStdString());
    }
};

HALAB_TEST(ComposeTest, "compose")
#include "compose_test.moc"
