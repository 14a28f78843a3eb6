// Tests `halab test notifications` with the fixtures in notifications/: passing cases, the explanation of failures, and
// errors in test files.

#include "export/export_support.h"
#include "host/world.h"
#include "oracle/processes.h"
#include "routetest/route_tests.h"
#include "support/registry.h"

using namespace halab;

class RouteTestsTest : public QObject {
    Q_OBJECT

    static QString fixtureFolder()
    {
        return test::sourceFolder() + QStringLiteral("/tests/deployments/deploy/notifications/");
    }

    static std::string readFileText(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }

    /// Runs the notification tests in the YAML text `tests` and returns the output. The text is placed next to the
    /// fixture files as t.yml. A non-empty `config` replaces the fixture alertmanager.yml.
    static QString runRouteTests(const QString& tests, const QString& config = {}, const char* release = "0.33")
    {
        std::map<std::string, std::string> files{{"/t.yml", tests.toStdString()}};
        for (const char* name : {"alertmanager.yml", "chat.tmpl", "rules.yml"})
            files[std::string("/") + name] = readFileText(fixtureFolder() + QLatin1String(name));
        if (!config.isEmpty())
            files["/alertmanager.yml"] = config.toStdString();
        const auto world = makeSimulatedWorld();
        std::string out;
        const auto print = [&out](std::string_view text) { out += text; };
        const prometheus::Options options(prometheus::newestVerifiedRelease());
        (void)routetest::runTests(world->addHost({.name = "tester", .mountedFiles = files}), {"/t.yml"},
            {.out = print, .error = print},
            {.configFile = "/alertmanager.yml",
                .casePatterns = {},
                .alertmanagerTraits = alertmanager::releaseFor(release),
                .prometheusOptions = options});
        return QString::fromStdString(out);
    }

    /// Verifies the output of runRouteTests(). If `expected` is empty, `out` must report success. Otherwise `out` must
    /// report a failure and contain the "|"-separated parts of `expected` in order. `out` must never contain the marker
    /// "SECRET".
    static void verifyOutput(const QString& out, const QString& expected)
    {
        QVERIFY2(out.contains(u"SUCCESS") == expected.isEmpty() && out.contains(u"FAILED") != expected.isEmpty(),
            qPrintable(out));
        QVERIFY2(!out.contains(u"SECRET"), qPrintable(out));
        qsizetype at = 0;
        for (const auto& piece : expected.split(u'|')) {
            at = out.indexOf(piece, at);
            QVERIFY2(at >= 0, qPrintable(piece + u'\n' + out));
        }
    }

    static void addColumns()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expectedOutput");
    }
    static void row(const char* name, const QString& text, const char* expected)
    {
        QTest::newRow(name) << text << expected;
    }

private Q_SLOTS:
    static void evaluatesAlertExpectations_data()
    {
        addColumns();
        const QString page = "{labels: {severity: page, instance: a}}, ";
        row("receivers", "alerts: [{labels: {severity: page, team: db}, expected_receivers: [pager, db-chat]}]", "");
        row("their order", "alerts: [{labels: {severity: page, team: db}, expected_receivers: [db-chat, pager]}]",
            "t.yml:3: unnamed#0|got: [pager, db-chat]|alertmanager.yml:5: the route {severity=\"page\"} leads to "
            "pager");
        row("an earlier route", "alerts: [{labels: {team: db}, expected_receivers: web-hook}]",
            "not to web-hook: /alertmanager.yml:8: this route takes the alert first");
        row("a matcher", "alerts: [{labels: {team: dba}, expected_receivers: [db-chat]}]",
            "yml:2: the top route leads to mail|yml:8: it needs team=\"db\", but the alert has team=\"dba\"");
        row("no such receiver", "alerts: [{labels: {a: b}, expected_receivers: [pagre]}]", "has no receiver “pagre”");
        row("inhibited on the way",
            "alerts: [" + page + "{labels: {severity: warning, instance: a}, expected_receivers: [mail]}]",
            "got: inhibited|alertmanager.yml:20: this rule inhibits it while {instance=\"a\", severity=\"page\"} "
            "fires");
        row("both expectations",
            "alerts: [" + page +
                "{labels: {severity: warning, instance: a}, expected_receivers: [mail], expected_inhibited: true}]",
            "");
        row("not equal",
            "alerts: [" + page + "{labels: {severity: warning}, expected_receivers: [], expected_inhibited: true}]",
            "got: not inhibited|yml:20: the source|differs in instance");
        row("no source", "alerts: [{labels: {severity: warning}, expected_inhibited: true}]",
            "yml:20: no firing alert matches");
        row("no target", "alerts: [{labels: {a: b}, expected_inhibited: true}]",
            "yml:20: the target of this rule needs");
        const QString info = ", alerts: [{labels: {team: db, severity: info}, ",
                      web = ", alerts: [{labels: {team: web}, ";
        row("muted", "at: 2026-03-01T10:00:00Z" + info + "expected_muted: true}]", "");
        row("not muted", "at: 2026-03-02T10:00:00Z" + info + "expected_muted: true}]",
            "got: not muted|yml:13: not muted, because 2026-03-02T10:00:00Z is not in weekend");
        row("muted on the way", "at: 2026-03-01T10:00:00Z" + info + "expected_receivers: [db-chat]}]", "yml:13: muted");
        row("no time, no intervals", "name: x" + web + "expected_receivers: [web-hook]}]", "");
        row("the interval's zone", "at: 2026-03-02T08:00:00Z" + web + "expected_muted: false}]", "");
        row("outside", "at: 2026-03-02T16:00:00Z" + web + "expected_muted: false}]", "yml:16: muted|is not in office");
        row("one of two",
            "at: 2026-03-02T16:00:00Z, alerts: [{labels: {team: web, severity: page}, expected_muted: [web-hook]}]",
            "");
        const QString silence = "silences: [{matchers: [team=~\"w.*\"]}]";
        row("silenced", silence + web + "expected_silenced: true}]", "");
        row("silenced on the way", silence + web + "expected_receivers: [web-hook]}]",
            "t.yml:3: the silence {team=~\"w.*\"}");
        row("not silenced", silence + info + "expected_silenced: true}]", "got: not silenced");
        row("group_by", "name: x" + info + "expected_group_by: [instance, alertname]}]", "");
        row("inherited", "name: x" + info + "expected_group_by: []}]",
            "yml:10: group_by is [alertname, instance], which the route in line 12 inherits");
        row("group_by of each route",
            "alerts: [{labels: {severity: page, team: db}, expected_group_by: [[alertname], [alertname, instance]]}]",
            "");
        const QString two = "alerts: [{labels: {alertname: A, instance: a}}, {labels: {alertname: A, instance: b}}], ";
        row("groups", two + "expected_groups: [{receiver: mail, labels: {alertname: A}, alerts: 2}]", "");
        row("other groups", two + "expected_groups: [{receiver: mail, labels: {alertname: A}, alerts: 1}]",
            "got: no such group|got: the group {alertname=\"A\"} of mail, alerts: 2|yml:3: group_by is [alertname]");
        row("mail", two + "expected_notifications: [{receiver: mail, contains: 'Subject: [FIRING:2] A', count: 1}]",
            "");
        row("a reminder", two + "duration: 5h, expected_notifications: [{receiver: mail, count: 1}]",
            "got: 2 ×, after 30s, 4h5m30s|repeat_interval 4h");
        row("too early", two + "expected_notifications: [{receiver: mail, after: 1m}]",
            "got: 1 ×, after 30s|group_wait 30s");
        row("too late", two + "expected_notifications: [{receiver: mail, within: 29s}]", "got: 1 ×, after 30s");
        row("somebody is notified", two + "expected_notifications: []",
            "exp: no notification to mail|got: mail/email[0] after 30s");
        row("another integration", two + "expected_notifications: [{receiver: mail, integration: slack}]",
            "yml:24: mail has email[0]");
        row("a text is missing",
            "alerts: [" + page + "], expected_notifications: [{receiver: pager, contains: [FIRING, runbook]}]",
            "without \"runbook\"|yml:27: this receiver would send|payload.summary: [FIRING:1]|routing_key: <secret>");
        row("a text too many",
            "alerts: [" + page + "], expected_notifications: [{receiver: pager, not_contains: FIRING}]",
            "with \"FIRING\"");
        row("resolved",
            "alerts: [{labels: {severity: page}, ends_after: 2m}], expected_notifications: [{receiver: pager, status: "
            "resolved, "
            "after: 5m30s, within: 5m30s, contains: 'event_action: resolve'}]",
            "");
        row("the inhibition ends",
            "alerts: [{labels: {severity: page}, ends_after: 2m}, {labels: {severity: warning}}], "
            "expected_notifications: [{receiver: pager}, {receiver: mail, within: 5m}]",
            "after 5m30s|yml:20: this rule inhibits");
        row("the silence ends",
            "silences: [{matchers: [a=b], ends_after: 7m}], alerts: [{labels: {a: b}}], "
            "expected_notifications: [{receiver: mail, after: 10m30s, within: 10m30s}]",
            "");
        row("the office opens",
            "at: 2026-03-02T07:50:00Z" + web + "}], expected_notifications: [{receiver: web-hook, within: 10m}]",
            "after 10m30s|yml:16: muted");
        row("it depends on the day", "name: x" + web + "}], expected_notifications: []", "needs “at”|yml:14:");
        row("no integration", "alerts: [{labels: {alertname: Watchdog}}], expected_notifications: [{receiver: nobody}]",
            "yml:38: nobody has no integration");
        const auto series = [](const char* metric, const char* values) {
            return QStringLiteral("duration: 20m, input_series: [{series: '%1', values: %2}], ").arg(metric, values);
        };
        row("series",
            series("up{team=\"db\"}", "1 0x20") +
                "external_labels: {instance: x}, expected_notifications: "
                "[{receiver: pager, after: 6m30s, within: 6m30s}, {receiver: db-chat, contains: HostDown x}]",
            "");
        row("series that recover",
            series("up", "0x7 1x12") +
                "expected_notifications: [{receiver: pager, status: resolved, "
                "after: 10m30s, within: 10m30s}]",
            "");
        row("only pending", series("up", "1 0 0 1x17") + "expected_notifications: [{receiver: pager}]",
            "got: none in 20m|rules.yml:4: |is pending after 1m and never fires; its rule has “for: 5m”");
        row("nothing fires", series("up", "1x20") + "expected_notifications: [{receiver: pager}]",
            "no rule of /rules.yml");
        row("a group's own interval",
            series("disk_free", "1 0x20") + "expected_notifications: [{receiver: mail, within: 5m}]",
            "after 10m30s|rules.yml:12: |fires after 10m");
        row("wrong values", series("up", "1 x") + "expected_notifications: []", "cannot be played|input_series");
    }
    static void evaluatesAlertExpectations()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedOutput);
        verifyOutput(runRouteTests("rule_files: [rules.yml]\ntests:\n- {" + text + "}\n"), expectedOutput);
    }

    static void validatesTestFile_data()
    {
        addColumns();
        const QString given = "verify:\n- given: [[severity=\"page\", instance=\"a\"]]\n";
        row("verify", given + "  inhibits: [[severity=\"warning\", instance=\"a\"]]\n  alerts: [[severity=warning]]",
            "");
        row("wrongly inhibited", given + "  alerts: [[severity=\"warning\", instance=\"a\"]]",
            "t.yml:3: |yml:20: this rule");
        row("only given alerts inhibit", "verify: [{alerts: [[severity=page], [severity=warning]]}]", "");
        row("only =", given + "  alerts: [[severity=~\"w\"]]", "t.yml:3:12: an alert has labels, so only = is allowed");
        row("nothing to verify", given, "t.yml:2:3: the case expects nothing");
        row("empty", "", "t.yml:1:1: the file has no cases");
        row("some other file", "SECRET-token", "t.yml:1:1: the file has no cases");
        row("no cases", "tests: []", "t.yml:1:1: the file has no cases");
        row("no YAML", "tests: [", "t.yml:");
        row("no list", "tests: {name: a}", "t.yml:1:8: “tests” must be a list");
        const QString good = "tests: [{alerts: [{labels: {a: b}, expected_receivers: [mail]}]}]\n";
        row("an empty second document", "---\n" + good + "---\n# end\n", "");
        row("a second document", good + "---\n" + good, "t.yml:2:1: a second YAML document");
        row("no rules", "rule_files: [none.yml]\n" + good, "t.yml:1: no file matches /none.yml");
        row("no templates", "template_files: [none]\n" + good, "t.yml:1: no file matches /none");
        row("too many", "tests: [" + QStringLiteral("a, ").repeated(10'001) + "]", "more than 10000 entries");
        row("many mistakes", "tests: [" + QStringLiteral("a, ").repeated(100) + "]", "must be a map|and 180 more");
        const auto caseRow = [](const char* name, const QString& text, const char* expected) {
            row(name, "tests:\n- " + text, expected);
        };
        caseRow("an unknown key", "alerts: [{labels: {a: b}, expected_receivers: [mail], expected_inhibted: true}]",
            "t.yml:2:57: unknown key “expected_inhibted” in an alert; known keys");
        caseRow("no expectation", "alerts: [{labels: {a: b}}]", "t.yml:2:3: the case expects nothing");
        caseRow("no receiver", "alerts: [{labels: {a: b}, expected_receivers: []}]",
            "every alert reaches at least one receiver");
        caseRow("no alerts", "expected_notifications: []", "needs “alerts” or “input_series”");
        caseRow("no labels", "alerts: [{labels: {a: ''}, expected_inhibited: false}]", "needs “labels”");
        caseRow("no boolean", "alerts: [{labels: {a: b}, expected_inhibited: maybe}]",
            "t.yml:2:49: |must be true or false");
        caseRow("no time", "alerts: [{labels: {a: b}, expected_muted: false}]", "the case needs “at”");
        const QString alert = "alerts: [{labels: {a: b}}]\n  ";
        caseRow("a list that is left out", alert + "expected_notifications:", "must be a list; write []");
        caseRow("a wrong time", alert + "at: monday\n  expected_groups: []", "t.yml:3:7: “at” must be a time");
        caseRow("a long time", alert + "duration: 1y\n  expected_groups: []", "t.yml:3:13: |at most 31d");
        caseRow("after the end", alert + "expected_notifications: [{receiver: mail, within: 2h}]", "of the case, 1h");
        caseRow("a silence of everything", alert + "expected_groups: []\n  silences: [{matchers: [a=~\".*\"]}]",
            "empty string");
        caseRow(
            "series without rules", "{input_series: [{series: up, values: 1}], expected_groups: []}", "“rule_files”");
        caseRow("an escape", "{name: \"\\e[2J\", alerts: [{labels: {a: b}, expected_inhibited: true}]}", "t.yml:2: \\");
    }
    static void validatesTestFile()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedOutput);
        verifyOutput(runRouteTests(text), expectedOutput);
    }

    static void rendersMessageOfEveryIntegration_data()
    {
        QTest::addColumn<QString>("settings");
        const auto add = [](const char* type, const char* settings) { QTest::newRow(type) << settings; };
        add("discord", "webhook_url: 'https://x.example/SECRET', message: $");
        add("email", "to: a@x.example, from: b@x.example, smarthost: 'x.example:25', auth_password: SECRET, text: $");
        add("incidentio", "url: 'https://x.example/', alert_source_token_file: token");
        add("jira", "api_url: 'https://x.example/', project: P, issue_type: Bug, summary: $");
        add("mattermost", "webhook_url_file: /run/url, text: $");
        add("msteams", "webhook_url: 'https://x.example/SECRET', text: $");
        add("msteamsv2", "webhook_url_file: url, text: $");
        add("opsgenie", "api_key: SECRET, message: $");
        add("pagerduty", "routing_key: '{{ print \"SEC\" \"RET\" }}', description: $");
        add("pushover", "token: SECRET 1, user_key: SECRET&2, message: $");
        add("rocketchat", "token: SECRET, token_id_file: id, text: $");
        add("slack", "api_url: 'https://x.example/SECRET', text: $");
        add("sns", "topic_arn: t, sigv4: {region: eu-west-1}, message: $");
        add("telegram", "bot_token: SECRET, chat_id_file: chat, message: $");
        add("victorops", "api_key: SECRET, routing_key: r, state_message: $");
        add("webex", "room_id: r, http_config: {authorization: {credentials: SECRET}}, message: $");
        add("webhook", "url_file: ../url, http_config: {tls_config: {ca_file: /none}}");
        add("wechat", "api_secret: SECRET, corp_id: c, message: $");
    }
    /// Each integration's message must render without contacting the service, and without the secret files that the
    /// configuration names. A template error must be reported as a failed notification test.
    static void rendersMessageOfEveryIntegration()
    {
        QFETCH(QString, settings);
        const QString type = QTest::currentDataTag();
        const auto outputFor = [&](const char* source, const char* expected) {
            return runRouteTests(QStringLiteral("tests: [{alerts: [{labels: {a: ä b}}], expected_notifications: "
                                                "[{receiver: r, integration: %1, contains: '%2'}]}]")
                                     .arg(type, QString(expected)),
                QStringLiteral("route: {receiver: r}\nreceivers:\n- {name: r, %1_configs: [{%2}]}")
                    .arg(type, QString(settings).replace(u'$', QString(source))));
        };
        const bool hasTemplate = settings.contains(u'$');
        verifyOutput(outputFor("'is {{ .CommonLabels.a }}'", hasTemplate ? ": is ä b" : "labels.a: ä b"), {});
        verifyOutput(
            outputFor("'is {{ .CommonLabels.a }}'", "missing"), QStringLiteral("yml:3: this receiver would send|ä b"));
        if (hasTemplate)
            verifyOutput(
                outputFor("'{{ template \"none\" . }}'", "a"), QStringLiteral("cannot be written|yml:3: |none"));
    }

    static void configErrorsDoNotLeakSecrets_data()
    {
        addColumns();
        row("an address", "receivers: [{name: r, slack_configs: [{api_url: 'https://x y/SECRET'}]}]",
            "alertmanager.yml:2");
        row("a type",
            "receivers: [{name: r, webhook_configs: [{url: 'http://x', http_config: {authorization: SECRET-token}}]}]",
            "alertmanager.yml:2");
        row("a piece", "receivers: [{name: r, slack_configs: [{api_url: 'https://me:SECRET/x'}]}]",
            "alertmanager.yml:2");
        row("escapes", "receivers: [{name: r, slack_configs: [{api_url: \"https://x/SECRET\\n\\\"\"}]}]",
            "alertmanager.yml:2");
        row("a name stays", "receivers: [{name: team, slack_configs: [{api_url: 'https://x/team'}]}, {name: team}]",
            "\"team\"");
        row("a key", "receivers: [{name: r, pagerduty_configs: [{routing_kee: SECRET}]}]", "routing_kee");
    }
    static void configErrorsDoNotLeakSecrets()
    {
        QFETCH(QString, text);
        QFETCH(QString, expectedOutput);
        for (const char* release : {"0.25", "0.33"})
            verifyOutput(
                runRouteTests("verify: [{alerts: [[a=b]]}]", "route: {receiver: r}\n" + text, release), expectedOutput);
    }

    static void explainsAlertMatchingBothSidesOfInhibitRule()
    {
        const QString config = "route: {receiver: r}\nreceivers: [{name: r}]\n"
                               "inhibit_rules: [{source_matchers: [a=x], target_matchers: [b=y]}]";
        verifyOutput(runRouteTests("verify: [{given: [[a=x, b=y, c=1]], inhibits: [[a=x, b=y]]}]", config),
            "yml:3: |both sides");
        const QString two = "verify: [{given: [[a=x], [a=x, b=y]], inhibits: [[a=x, b=y]]}]";
        verifyOutput(runRouteTests(two, config, "0.25"), {});
        verifyOutput(runRouteTests(two, config, "0.33"), "yml:3: this release tries only the source that ends last");
    }

    static void runsFromCommandLine_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<int>("code");
        QTest::addColumn<QString>("expectedText");
        const auto add = [](const char* words, int code, const char* expected) {
            QTest::newRow(words) << words << code << expected;
        };
        add("notifications @tests.yml", 0, "tests.yml\n  SUCCESS\n");
        add("--like=0.25 notifications @tests.yml --run Sundays --rules.like=2.42", 0, "SUCCESS");
        add("notifications @tests.yml --run=Mondays", 1, "nothing was tested");
        add("notifications @tests.yml @none.yml", 1, "none.yml: no such file or directory");
        add("notifications @tests.yml --config.file @rules.yml", 1, "rules.yml:1");
        add("notifications @tests.yml --junit=/dev/stdout", 0, "<testcase name=\"nobody reads the chat on Sundays\">");
        add("notifications", 1, "no test file is named");
    }
    static void runsFromCommandLine()
    {
        QFETCH(QString, arguments);
        QFETCH(QString, expectedText);
        const auto result = test::run(
            test::ourProgram(), QStringList{"test"} + arguments.split(u' ').replaceInStrings("@", fixtureFolder()));
        QVERIFY2(
            QString::fromUtf8(result.out + result.err).contains(expectedText), (result.out + result.err).constData());
        QTEST(result.code, "code");
    }

    static void manualExampleMatchesFixture()
    {
        const auto page = readFileText(test::sourceFolder() + QStringLiteral("/docs/notification-tests.md"));
        QVERIFY(page.contains("```yaml\n" + readFileText(fixtureFolder() + QStringLiteral("tests.yml")) + "```"));
    }
};

HALAB_TEST(RouteTestsTest, "route_tests")
#include "route_tests_test.moc"
