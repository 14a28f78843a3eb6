// Gives check, drill, pair and export releases that HA Lab does not know.

#include "oracle/processes.h"
#include "pairing/pair_inputs.h"
#include "support/registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace halab;

class FutureReleaseTest : public QObject {
    Q_OBJECT

    /// An "@" in `command` stands for a folder with single servers.
    static test::Ran runOn(QString command, const std::string& release, const std::string& flag,
        const std::string& settings, const std::string& ownTemplate = {})
    {
        const QTemporaryDir folder;
        test::writeTexts(
            {{"in/compose.yaml",
                 "services:\n"
                 "  eye:\n    image: prom/prometheus:v3.77.0\n"
                 "    command: [--config.file=/c/prometheus.yml, --storage.crystal]\n"
                 "    volumes: ['./c:/c', 'eye:/prometheus']\n"
                 "  horn:\n    image: prom/alertmanager:" +
                     release + "\n    command: [--config.file=/c/alertmanager.yml, " + flag +
                     "]\n    volumes: ['./c:/c', 'horn:/alertmanager']\nvolumes:\n  eye:\n  horn:\n"},
                {"in/c/prometheus.yml",
                    "foresight: true\nrule_files: [rules.yml]\n"
                    "alerting:\n  alertmanagers:\n  - static_configs:\n    - targets: ['horn:9093']\n"
                    "scrape_configs:\n- job_name: door\n  static_configs:\n  - targets: ['door.example:80']\n"},
                {"in/c/rules.yml", "groups:\n- name: a\n  rules:\n  - alert: Down\n    expr: up == 0\n    for: 1m\n"},
                {"in/c/alertmanager.yml",
                    "templates: [/c/own.tmpl]\nroute:\n  receiver: crew\nreceivers:\n- name: crew\n"
                    "  webhook_configs:\n  - url: http://pager.example/\n" +
                        settings + "\n"},
                {"in/c/own.tmpl", "{{ define \"own\" }}" + ownTemplate + "{{ end }}\n"}},
            folder.path());
        return test::run(test::ourProgram(), command.replace('@', folder.path()).split(' '));
    }

private Q_SLOTS:
    static void namesWhatItDidNotCheck_data()
    {
        QTest::addColumn<QByteArray>("result");
        QTest::newRow("check @/in") << QByteArray("Not checked:");
        QTest::newRow("drill @/in") << QByteArray("One failure is enough");
        QTest::newRow("pair @/in") << QByteArray("one page");
        QTest::newRow("export @/in --target=compose --output=@/out") << QByteArray("Make sure that this image exists");
    }
    static void namesWhatItDidNotCheck()
    {
        QFETCH(const QByteArray, result);
        const test::Ran ran = runOn(QTest::currentDataTag(), "v0.77.0", "--web.enable-lifecycle", "telepathy: true");
        const bool printsPatch = ran.out.startsWith("--- "); // whose rules warn of servers that would not start
        const QByteArray text = (printsPatch ? ran.err : ran.out + ran.err).simplified();
        for (const char* expected :
            {result.constData(), "--storage.crystal", "foresight", "--web.enable-lifecycle", "telepathy"})
            QVERIFY2(text.contains(expected), text.constData());
        QVERIFY2(!text.contains("refuses") && !text.contains("not start"), text.constData());
    }

    static void namesKeysAndFunctionsThatTheNotesMayOmit_data() { namesWhatItDidNotCheck_data(); }
    static void namesKeysAndFunctionsThatTheNotesMayOmit()
    {
        QFETCH(const QByteArray, result);
        const test::Ran ran = runOn(QTest::currentDataTag(), "v0.35.1", "--log.level=info",
            "  slack_configs:\n  - {api_url: 'http://chat.example/', text: '{{ .Status | shout }}', telepathy: true}",
            "{{ addDuration \"-30m\" now }} {{ whisper }}");
        const QByteArray text = (ran.out.startsWith("--- ") ? ran.err : ran.out + ran.err).simplified();
        for (const char* expected : {result.constData(), "addDuration", "shout", "telepathy", "whisper"})
            QVERIFY2(text.contains(expected), text.constData());
        QVERIFY2(!text.contains("refuses this") && !text.contains("not start") && !text.contains("not defined"),
            text.constData());
    }

    static void findsAMistakeBehindAnUnknownFunction()
    {
        const QByteArray text = runOn("check @/in", "v0.77.0", "--log.level=info", "", "{{ shout }} {{ if }}").out;
        QVERIFY2(text.contains("missing value for if"), text.constData());
    }

    static void drillDoesNotJudgeWithoutAnUnknownValue()
    {
        const test::Ran ran = runOn("drill @/in", "v0.77.0", "--log.level=info", "    send_resolved: sometimes");
        QVERIFY2(
            ran.out.simplified().contains("does not know this use of send_resolved"), (ran.out + ran.err).constData());
    }

    static void judgesByWhatIsKnownOfTheRelease()
    {
        const char* weekend = "time_intervals: [{name: a, time_intervals: [{weekdays: ['saturday:sunday']}]}]";
        const char* plain = "--log.level=info";
        using Case = std::tuple<const char*, const char*, const char*, int>;
        for (const auto& [release, flag, settings, refusals] :
            {Case{"v0.34.1", "--web.cors.origin=a", "", 1}, {"v0.34.2", "--web.cors.origin=a", "", 0},
                {"v0.34.2", "--warp", "", 1}, {"v0.34.3", "--warp", "", 0}, {"latest", "--auto-gomemlimit", weekend, 0},
                {"v0.34.2", plain, weekend, 1}, {"v0.35.0", plain, weekend, 0},
                {"v0.35.1", "--enable-feature=auto-gomemlimit", "", 1}, {"v0.35.1", "--data.retention=5d", "", 1},
                {"v0.36.0", "--data.retention=5d", "", 0}, {"v0.36.0", plain, "- name: crew", 1}}) {
            const QByteArray text = runOn("check @/in", release, flag, settings).out;
            QVERIFY2(text.contains("Not checked") && text.count("does not start") == refusals,
                (release + ("\n" + text)).constData());
        }
    }
};

HALAB_TEST(FutureReleaseTest, "future_release")
#include "future_release_test.moc"
