// Gives the commands what people really bring: parts of configurations, the wrong kind of file, and ordinary spellings.

#include "export/export_support.h"
#include "oracle/processes.h"
#include "support/drilled_pair.h"
#include "support/registry.h"

using namespace halab::test;

class ScrapsTest : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    /// Runs a shell command in the folder. Standard error is part of the output.
    Ran shell(const QString& command) const
    {
        const QString setup = "cd \"$1\"; export XDG_DATA_HOME=\"$1/.data\"; halab() { \"$0\" \"$@\"; }; exec 2>&1; ";
        return run("bash", {"-c", setup + command, ourProgram(), m_folder.path()});
    }

    static std::string resource(const std::string& kind, const std::string& body)
    {
        return "apiVersion: " + std::string(kind == "Secret" ? "" : "monitoring.coreos.com/") + "v1\nkind: " + kind +
            "\nmetadata: {name: a, namespace: shop, labels: {team: db}}\n" + body + "\n";
    }

    /// `run` continues a recording, and the commands for deployments read the configuration that a test names.
    static bool takesAnyway(const QString& command, const QString& rightCommand)
    {
        return rightCommand == "replay" ? command.startsWith("run")
                                        : rightCommand == "test notifications" &&
                QStringList{"check", "draw", "export", "run"}.contains(command.section(' ', 0, 0));
    }

private Q_SLOTS:
    void initTestCase()
    {
        writeTexts(flawedPairFiles(), m_folder.filePath("pair"));
        writeTexts({{"pasted.txt", "ts=2026-03-02T02:00:00Z level=error msg=\"Notify for alerts failed\" err=EOF\n"},
                       {"route.yml", "route: {receiver: a}\n"},
                       {"alertmanager.yml", "route: {receiver: a}\nreceivers: [{name: a}]\n"},
                       {"rules.yml", "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]\n"},
                       {"rule-test.yml", "rule_files: [rules.yml]\ntests: [{name: one, interval: 1m}]\n"},
                       {"route-test.yml",
                           "config_file: alertmanager.yml\ntests: [{name: one, alerts: [{labels: {a: b}, "
                           "expected_receivers: [a]}]}]\n"},
                       {"quit.txt", "wait 1s\n"}},
            m_folder.path());
        QCOMPARE(shell("halab run pair --runtime=simulated --script=quit.txt --record=run.halab").code, 0);
    }

    void checkSaysWhatFollows_data()
    {
        QTest::addColumn<std::string>("scrap");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char* name, const std::string& scrap, int code, const char* expected) {
            QTest::newRow(name) << scrap << code << expected;
        };
        add("route", "route:\n  receiver: a\n  group_interval: 5m\n  repeat_interval: 7m\n", 0,
            "reminders about every 10m");
        add("long wait", "route:\n  receiver: a\n  group_wait: 1h\n", 0, ":3:3: hint: group_wait delays");
        add("typing mistake", "route:\n  receiver: a\n\n  repeat_intervall: 1h\n", 1, ":4:3: error: ");
        add("key in camel case",
            "route: {receiver: a}\nreceivers: [{name: a, webhook_configs: [{url: 'http://a/', sendResolved: true}]}]\n",
            1, "[key-refused]");
        add("key of a later release", "route: {receiver: a, group_mood: calm}\n", 0, "hint: ");
        add("route body", "receiver: a\nroutes: [{receiver: b}, {receiver: c}]\n", 0, "No alert reaches this route");
        add("child routes", "  - match: {team: db}\n    receiver: db\n    mute_time_intervals: [night]\n", 0,
            "{team=\"db\"} go to db");
        add("pattern under match", "- {match: {job: a|b}, receiver: a}\n", 0, "matches only exactly this text");
        add("beyond the retention", "route: {receiver: a, repeat_interval: 25d}\n", 0, "unless --data.retention");
        add("only globals", "global: {resolve_timeout: 5m}\n", 0, "add the whole alertmanager.yml");
        add("indented", " ---\n route:\n   receiver: 'null'\n", 0, "usually notifies nobody");
        add("rules without a group", "rules: [{alert: Down, expr: up == 0, for: 5m}]\n", 0, "true for 5m");
        add("routes of a bare configuration", "route: {receiver: a, routes: [{}, {}]}\nreceivers: [{name: a}]\n", 0,
            "No alert reaches");
        add("Secret of a receiver", "receivers: [{name: a, slackConfigs: [{apiURL: {name: hook, key: url}}]}]\n", 0,
            "exist in its namespace: hook/url");
        add("receiver", "- name: a\n  slack_configs: [{channel: b}]\n", 0, "add the whole alertmanager.yml");
        add("inhibition", "inhibit_rules: [{source_matchers: [a=b], target_matchers: [a=c]}]\n", 0, "has no equal");
        add("bare configuration", "route: {receiver: a}\nreceivers: [{name: a}]\n", 0,
            "add the file that starts alertmanager");
        add("rule", "- alert: Down\n  expr: up = 0\n", 1, "[file-refused]");
        add("rule file", "groups: [{name: a, rules: [{alert: B, expr: up, labels: {v: '{{ $value }}'}}]}]\n", 0,
            "[value-in-label]");
        add("part of prometheus.yml", "global: {scrape_interval: often}\n", 1, "add the whole prometheus.yml");
        add("AlertmanagerConfig",
            resource("AlertmanagerConfig", "spec: {route: {receiver: a}, receivers: [{name: a}]}"), 0,
            "only alerts with the label namespace=\"shop\"");
        add("AlertmanagerConfig without receiver", resource("AlertmanagerConfig", "spec: {route: {groupBy: [a]}}"), 0,
            "skips the whole resource");
        add("PrometheusRule", resource("PrometheusRule", "spec: {groups: [{name: a, rules: [{alert: B, expr: up}]}]}"),
            0, "its labels {team=\"db\"}");
        add("ServiceMonitor", resource("ServiceMonitor", "spec: {endpoints: []}"), 0, "add the Prometheus resource");
        add("Secret",
            resource(
                "Secret", "stringData:\n  alertmanager.yaml: |\n    route: {receiver: a}\n    receivers: [{name: a}]"),
            0, "notifies nobody");
        add("heartbeat that only one of two routes sends",
            "prometheus: {prometheusSpec: {replicas: 1}}\nalertmanager:\n  config:\n    route: {routes: [{receiver: a, "
            "continue: true}, "
            "{receiver: 'null'}]}\n    receivers: [{name: 'null'}, {name: a, webhook_configs: [{url: 'http://a/'}]}]\n",
            0, "Watchdog is only sent every 12h");
        add("few values", "alertmanager: {enabled: true}\n", 0, "helm get values");
        add("section of another program", "alertmanager: {data_dir: /data}\n", 2, "Name a whole alertmanager.yml");
        add("configuration in values", "alertmanager:\n  config:\n    route: {receiver: a, group_wait: 2h}\n", 0,
            ":3:26: hint: group_wait");
        add("values of a known chart", "prometheus: {prometheusSpec: {replicas: 1}}\n", 0, "[single]");
    }
    void checkSaysWhatFollows()
    {
        QFETCH(const std::string, scrap);
        QFETCH(const QString, expected);
        writeTexts({{"scrap.txt", scrap}}, m_folder.path());
        for (const char* command : {"halab check scrap.txt", "halab check - <scrap.txt"}) {
            const Ran ran = shell(command);
            QVERIFY2(QString::fromUtf8(ran.out).contains(expected), ran.out.constData());
            QTEST(ran.code, "code");
        }
    }

    void resourceBesideItsServerIsNoScrap()
    {
        writeTexts({{"both.yml",
                       resource("Alertmanager", "spec: {alertmanagerConfigSelector: {}}\n---") +
                           resource("AlertmanagerConfig", "spec: {route: {receiver: a}, receivers: [{name: a}]}")}},
            m_folder.path());
        const QByteArray out = shell("halab check --verbose both.yml").out;
        QVERIFY2(out.contains("go to a.") && !out.contains("without the Alertmanager"), out.constData());
    }

    void everyRefusalNamesACommandThatWorks_data()
    {
        QTest::addColumn<QString>("expected");
        const std::pair<const char*, QString> files[] = {{"pasted.txt", "explain"}, {"route.yml", "check"},
            {"rules.yml", "check"}, {"rule-test.yml", "test rules"}, {"route-test.yml", "test notifications"},
            {"run.halab", "replay"}};
        for (const auto& [file, right] : files)
            for (const QString command : {"check", "drill", "explain", "replay", "test rules", "test notifications",
                     "draw -o a.svg", "export -o out", "run --solve --runtime=simulated"})
                if (command != right && !takesAnyway(command, right))
                    QTest::addRow("halab %s %s", qPrintable(command), file) << "halab " + right + " " + file;
        QTest::newRow("halab drill alertmanager.yml") << "halab check alertmanager.yml";
        QTest::newRow("halab explain pair") << "halab check pair";
    }
    void everyRefusalNamesACommandThatWorks()
    {
        QFETCH(const QString, expected);
        const Ran refused = shell(QTest::currentDataTag());
        QVERIFY2(refused.code != 0 && QString::fromUtf8(refused.out).contains("Try: " + expected + "\n"),
            refused.out.constData());
        const Ran next = shell(expected);
        QVERIFY2(next.code == 0 || (next.code == 1 && next.out.contains(": error: ") && expected.contains("pair")),
            next.out.constData());
    }

    void acceptsOrdinaryForms_data()
    {
        QTest::addColumn<QString>("expected");
        QTest::newRow("halab explain - <pasted.txt") << "<stdin>:1";
        QTest::newRow("cat run.halab | halab replay -") << "of lab time";
        QTest::newRow("halab test rules - <rule-test.yml") << "SUCCESS";
        QTest::newRow("halab test notifications - <route-test.yml") << "SUCCESS";
        QTest::newRow("halab test rules --run=one --junit=j.xml rule-test.yml && cat j.xml") << "<testsuite";
        QTest::newRow("halab test rules --like=3.5.3 rule-test.yml") << "SUCCESS";
        QTest::newRow("halab test notifications --like=v0.28.1 route-test.yml") << "SUCCESS";
        QTest::newRow("halab draw 2 -o two.svg && cat two.svg") << "prometheus-2";
        QTest::newRow("halab check rules rules.yml || halab check rules.yml") << "Down fires";
        QTest::newRow("echo 'skew alertmanager-1 -2d' | halab run pair --runtime=simulated --script=-")
            << "has stopped";
        QTest::newRow("! halab run 999") << "there is no exercise 999";
        QTest::newRow("echo nodes | halab run pair --runtime=simulated --script=-") << ":9093  ";
        QTest::newRow("trap '' XFSZ; ulimit -f 0; ! halab run 2 --script=quit.txt") << "set TMPDIR";
        QTest::newRow("! TMPDIR=/proc halab run 2 --script=quit.txt") << "set TMPDIR";
    }
    void acceptsOrdinaryForms()
    {
        QFETCH(const QString, expected);
        const Ran ran = shell(QTest::currentDataTag());
        QVERIFY2(ran.code == 0 && QString::fromUtf8(ran.out).contains(expected), ran.out.constData());
    }

    void closedPipeEndsQuietly()
    {
        // Descriptor 4 is a pipe that has lost its only reader.
        QCOMPARE(shell("mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; halab labs >&4; echo $?").out, QByteArray("2\n"));
    }

    void interruptedScriptDoesNotPass()
    {
        writeTexts({{"long.txt", "show alertmanager-1\nwait 24h\nwait 24h\n"}}, m_folder.path());
        QProcess process;
        process.setWorkingDirectory(m_folder.path());
        process.start("env",
            {"XDG_DATA_HOME=" + m_folder.filePath(".data"), ourProgram(), "run", "pair", "--runtime=simulated",
                "--script=long.txt"});
        QByteArray out;
        QVERIFY(eventually([&] { return (out += process.readAllStandardOutput()).contains("Flags: "); }));
        process.terminate();
        QVERIFY(process.waitForFinished(hangLimit));
        QCOMPARE(process.exitCode(), 2);
    }
};

HALAB_TEST(ScrapsTest, "scraps")
#include "scraps_test.moc"
