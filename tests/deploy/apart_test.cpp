// Tests a deployment with a separate folder per machine: the linter finds the same mistakes as in a single folder,
// whether the containers are started by Podman, Compose or a script.

#include "check/linter.h"
#include "deploy/export_support.h"
#include "support/registry.h"

#include <array>

using namespace halab;
using halab::test::Texts;

namespace {

constexpr auto hornArguments = "--config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager "
                               "--cluster.advertise-address=10.7.0.@:9094 --cluster.peer=10.7.0.%:9094";
constexpr auto eyeArguments = "--config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/prometheus";

constexpr auto eyeFile = R"yaml(global:
  scrape_interval: 30s
  external_labels: {replica: '${REPLICA}'}
alerting:
  alert_relabel_configs: [{regex: replica, action: labeldrop}]
  alertmanagers: [{static_configs: [{targets: ['10.7.0.1:9093', '10.7.0.2:9093']}]}]
rule_files: [rules.yml]
scrape_configs:
- job_name: all
  static_configs: [{targets: ['10.7.0.1:9090', '10.7.0.2:9090', '10.7.0.1:9093', '10.7.0.2:9093', '10.7.0.9:9100']}]
)yaml";

constexpr auto ruleFile = R"yaml(groups:
- name: harbour
  rules:
  - {alert: Watchdog, expr: vector(1)}
  - {alert: Gone, expr: up == 0, for: 2m}
)yaml";

constexpr auto hornFile = R"yaml(route:
  receiver: crew
  group_interval: 5m
  routes: [{receiver: beat, matchers: [alertname = Watchdog], repeat_interval: 5m}]
receivers:
- {name: crew, webhook_configs: [{url: 'https://crew.example.org/'}]}
- {name: beat, webhook_configs: [{url: 'https://beat.example.org/'}]}
)yaml";

/// Replaces "@" in `text` with the number of `machine` (1 or 2), and "%" with that of the other machine.
std::string on(int machine, std::string text)
{
    for (char& c : text)
        c = c == '@' ? static_cast<char>('0' + machine) : c == '%' ? static_cast<char>('3' - machine) : c;
    return text;
}

/// Returns the files that start one machine's two containers. `form` is "podman", "compose" or "script".
Texts containersOf(const std::string& form)
{
    const std::string eye = eyeArguments, horn = hornArguments;
    if (form == "podman")
        return {{"etc/containers/systemd/eye.container",
                    "[Container]\nImage=quay.io/prometheus/prometheus:v3.5.0\nPublishPort=10.7.0.@:9090:9090\n"
                    "Environment=REPLICA=quay@\nVolume=/etc/prometheus:/etc/prometheus\nVolume=eye:/prometheus\n"
                    "Exec=" +
                        eye + "\n"},
            {"etc/containers/systemd/horn.container",
                "[Container]\nImage=quay.io/prometheus/alertmanager:v0.31.0\nPublishPort=10.7.0.@:9093:9093\n"
                "PublishPort=10.7.0.@:9094:9094\nPublishPort=10.7.0.@:9094:9094/udp\n"
                "Volume=/etc/alertmanager:/etc/alertmanager\nVolume=horn:/alertmanager\nExec=" +
                    horn + "\n"}};
    if (form == "compose")
        return {{"compose.yaml",
            "services:\n  eye:\n    image: prom/prometheus:v3.5.0\n    environment: {REPLICA: quay@}\n"
            "    ports: ['10.7.0.@:9090:9090']\n    volumes: ['./etc/prometheus:/etc/prometheus', 'eye:/prometheus']\n"
            "    command: " +
                eye +
                "\n  horn:\n    image: prom/alertmanager:v0.31.0\n"
                "    ports: ['10.7.0.@:9093:9093', '10.7.0.@:9094:9094', '10.7.0.@:9094:9094/udp']\n"
                "    volumes: ['./etc/alertmanager:/etc/alertmanager', 'horn:/alertmanager']\n    command: " +
                horn + "\nvolumes: {eye: , horn: }\n"}};
    return {{"up.sh",
        "docker run -d --name eye -e REPLICA=quay@ -p 10.7.0.@:9090:9090 -v $PWD/etc/prometheus:/etc/prometheus "
        "-v eye:/prometheus prom/prometheus:v3.5.0 " +
            eye +
            "\n"
            "docker run -d --name horn -p 10.7.0.@:9093:9093 -p 10.7.0.@:9094:9094 -p 10.7.0.@:9094:9094/udp "
            "-v $PWD/etc/alertmanager:/etc/alertmanager -v horn:/alertmanager prom/alertmanager:v0.31.0 " +
            horn + "\n"}};
}

Texts pairOf(const std::string& form)
{
    Texts out;
    for (const int machine : {1, 2}) {
        Texts own = containersOf(form);
        own["etc/prometheus/prometheus.yml"] = eyeFile;
        own["etc/prometheus/rules.yml"] = ruleFile;
        own["etc/alertmanager/alertmanager.yml"] = hornFile;
        for (const auto& [name, text] : own)
            out["quay" + std::to_string(machine) + "/" + name] = name.ends_with("yml") ? text : on(machine, text);
    }
    return out;
}

/// Returns a Compose deployment with two Prometheus servers and three Alertmanagers, which cannot be split evenly
/// across two machines.
Texts unequalNumbers()
{
    std::string compose = "services:\n";
    for (const char* name : {"eye-1", "eye-2"})
        compose += std::string("  ") + name +
            ":\n    image: prom/prometheus:v3.5.0\n    environment: {REPLICA: " + name +
            "}\n    volumes: ['./etc:/etc/prometheus', '" + name + ":/prometheus']\n    command: " + eyeArguments +
            " --enable-feature=expand-external-labels\n";
    for (const char* name : {"horn-1", "horn-2", "horn-3"})
        compose += std::string("  ") + name +
            ":\n    image: prom/alertmanager:v0.31.0\n    volumes: " + "['./etc:/etc/alertmanager', '" + name +
            ":/alertmanager']\n    command: " +
            "--config.file=/etc/alertmanager/alertmanager.yml --storage.path=/alertmanager --cluster.peer=horn-1:9094 "
            "--cluster.peer=horn-2:9094 --cluster.peer=horn-3:9094\n";
    return {{"compose.yaml", compose + "volumes: {eye-1: , eye-2: , horn-1: , horn-2: , horn-3: }\n"},
        {"etc/alertmanager.yml", hornFile}, {"etc/rules.yml", ruleFile},
        {"etc/prometheus.yml",
            "global: {external_labels: {replica: '${REPLICA}'}}\nalerting:\n"
            "  alert_relabel_configs: [{regex: replica, action: labeldrop}]\n  alertmanagers:\n"
            "  - static_configs: [{targets: ['horn-1:9093', 'horn-2:9093', 'horn-3:9093']}]\nrule_files: [rules.yml]\n"
            "scrape_configs:\n- job_name: all\n  static_configs: [{targets: ['eye-1:9090', 'eye-2:9090', "
            "'horn-1:9093', 'horn-2:9093', 'horn-3:9093', '10.7.0.9:9100']}]\n"}};
}

/// A text replacement that breaks the deployment, and the lint rule that must report it.
struct Mistake {
    const char* name;
    const char* before; ///< the text to replace with `after`; empty for no change
    const char* after;
    const char* expected;
    const char* in = ""; ///< only files whose names start with this are changed
};

constexpr std::array mistakes{
    Mistake{"none", "", "", ""},
    Mistake{"the label stays", "regex: replica", "regex: replicas", "replica-label-in-alerts"},
    Mistake{"one is told", "'10.7.0.1:9093', '10.7.0.2:9093']}]}]\nrule", "'10.7.0.1:9093']}]}]\nrule",
        "alertmanager-not-told"},
    Mistake{"told where they gossip", "'10.7.0.1:9093', '10.7.0.2:9093']}]}]\nrule",
        "'10.7.0.1:9094', '10.7.0.2:9094']}]}]\nrule", "gossip-port-as-target"},
    Mistake{"no peers", " --cluster.peer=10.7.0.", " --log.level=", "cluster-not-connected"},
    Mistake{"other receivers", "receiver: crew", "receiver: beat", "alertmanager-configs-differ", "quay2"},
    Mistake{"a short round", "group_interval: 5m", "group_interval: 10s", "flush-before-last-in-line"},
    Mistake{"equal labels", "'${REPLICA}'", "a", "same-external-labels"},
    Mistake{"other rules", "up == 0", "up < 1", "prometheus-servers-differ", "quay2"},
    Mistake{
        "below a path", "--storage.path", "--web.external-url=http://quay/horn --storage.path", "path-prefix-missing"},
    Mistake{"one name for both", "--storage.path", "--cluster.peer-name=horn --storage.path", "peer-names-equal"},
    Mistake{
        "a label of its own", "--storage.path", "--cluster.label=a --storage.path", "cluster-labels-differ", "quay1"},
    Mistake{"alone on purpose", "--storage.path", "--cluster.listen-address= --storage.path", "cluster-switched-off",
        "quay1"},
    Mistake{"a rare heartbeat", "repeat_interval: 5m", "repeat_interval: 5h", "dead-mans-switch-muted"},
};

} // namespace

class ApartTest : public QObject {
    Q_OBJECT

    static std::string rulesIn(const Texts& texts)
    {
        std::set<std::string> rules;
        for (const auto& one : deploy::lint::check(deploy::readDeployment(texts)))
            rules.insert(one.rule);
        std::string out;
        for (const auto& one : rules)
            out += (out.empty() ? "" : " ") + one;
        return out;
    }

private Q_SLOTS:
    void mistakesAreFound_data()
    {
        QTest::addColumn<QString>("form");
        QTest::addColumn<int>("number");
        for (const char* form : {"podman", "compose", "script"})
            for (std::size_t i = 0; i < mistakes.size(); ++i)
                QTest::addRow("%s: %s", form, mistakes.at(i).name) << form << static_cast<int>(i);
    }
    void mistakesAreFound()
    {
        QFETCH(const QString, form);
        QFETCH(const int, number);
        const Mistake& mistake = mistakes.at(static_cast<std::size_t>(number));
        Texts texts = pairOf(form.toStdString());
        const std::string before = mistake.before;
        bool isMade = before.empty();
        for (auto& [name, text] : texts)
            if (const auto at = before.empty() ? std::string::npos : text.find(before);
                at != std::string::npos && name.starts_with(mistake.in)) {
                text.replace(at, before.size(), mistake.after);
                isMade = true;
            }
        QVERIFY(isMade);
        QCOMPARE(rulesIn(texts), std::string(mistake.expected));
    }

    /// For every export target, the servers must find each other at their new addresses.
    void exportsAreSound_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<bool>("isUnequal");
        for (const auto& target : deploy::targets())
            for (const bool isUnequal : {false, true})
                QTest::addRow("%s, %s", target.name.data(), isUnequal ? "two and three" : "two and two")
                    << target.name.data() << isUnequal;
    }
    void exportsAreSound()
    {
        QFETCH(const QString, target);
        QFETCH(const bool, isUnequal);
        const Texts texts = isUnequal ? unequalNumbers() : pairOf("podman");
        QCOMPARE(rulesIn(texts), std::string(isUnequal ? "one-machine" : ""));
        const auto made = deploy::exportDeployment(
            deploy::readDeployment(texts).deployment, *deploy::targetNamed(target.toStdString()), {});
        QVERIFY2(made, made ? "" : made.error().toString().c_str());
        const Texts written = test::textsOf(*made);
        const bool isOneMachine = target == "docker" || target == "compose";
        QCOMPARE(rulesIn(written),
            std::string(isOneMachine   ? "one-machine"
                    : target == "helm" ? "gone-target-not-down" // the README explains this, and the chart's remedy
                                       : ""));
        if (isUnequal && target == "compose-two-machines") {
            QVERIFY(written.at("compose.yaml").starts_with("# Two Prometheus servers and three Alertmanagers on 3 "));
            QVERIFY(written.at("README.md").find("On the others: machine-2.env, machine-3.env.") != std::string::npos);
        }
        for (const auto& [name, text] : written) // only the README may mention the old address
            QVERIFY2(name == "README.md" || text.find("10.7.0.1") == std::string::npos, (name + "\n" + text).c_str());
    }

    void aLongLineThatChangedIsNamedByItsPlace()
    {
        Texts texts = pairOf("podman");
        const QString remark = " # " + QString(100, u'x');
        for (auto& [name, text] : texts)
            if (name.ends_with(".yml"))
                text = QString::fromStdString(text)
                           .replace(QRegularExpression("(10\\.7\\.0\\.1.*)"), "\\1" + remark)
                           .toStdString();
        const auto made =
            deploy::exportDeployment(deploy::readDeployment(texts).deployment, *deploy::targetNamed("compose"), {});
        QVERIFY(made);
        const Texts written = test::textsOf(*made);
        const auto readme = QString::fromStdString(written.at("README.md")).simplified();
        const auto named = QRegularExpression("Line (\\d+) of `([^`]+)` has changed").match(readme);
        QVERIFY2(named.hasMatch(), qPrintable(readme));
        const auto lines = QString::fromStdString(written.at(named.captured(2).toStdString())).split(u'\n');
        QVERIFY2(lines.value(named.captured(1).toInt() - 1).contains(remark), qPrintable(readme + lines.join(u'\n')));
    }

    void serversSayWhereTheyAre()
    {
        QStringList names;
        for (const auto& server : deploy::readDeployment(pairOf("compose")).deployment.servers)
            names << QString::fromStdString(server.name);
        QCOMPARE(names.join(", "), QString("eye on quay1, horn on quay1, eye on quay2, horn on quay2"));
    }
};

HALAB_TEST(ApartTest, "apart")

#include "apart_test.moc"

#include <QRegularExpression>
