// Tests loading and printing configurations as different Alertmanager releases. An older release must reject a newer
// key with a hint. The oracle tests compare the messages with upstream's.

#include "alertmanager/config/config.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::alertmanager;

class ConfigReleasesTest : public QObject {
    Q_OBJECT

    /// Returns the error of loading `yaml` as `release`, or an empty string on success.
    static QString loadError(const QString& yaml, const Traits& release)
    {
        const auto config = loadConfig(yaml.toStdString(), "c.yml", release);
        return config ? QString() : QString::fromStdString(config.error().message);
    }

    static QString configWith(const QString& integration)
    {
        return "route: {receiver: r}\nreceivers:\n- name: r\n  " + integration + "\n";
    }

private Q_SLOTS:
    /// Lists keys that only newer releases accept.
    void olderReleasesRejectNewerKeysWithHint_data()
    {
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("hint"); // Part of the error in earlier releases.
        const auto row = [](const char* name, const QString& yaml, const char* from, const char* hint) {
            QTest::newRow(name) << yaml << from << hint;
        };
        const QString root = "route: {receiver: r}\nreceivers: [{name: r}]\n";
        row("an inhibition's name", root + "inhibit_rules: [{name: a, equal: [b]}]", "0.33",
            "field name not found in type config.plain: it is known since 0.30, start with --like=0.33");
        row("webhook timeout", configWith("webhook_configs: [{url: 'http://h', timeout: 5s}]"), "0.28",
            "field timeout not found in type config.plain: it is known since 0.28, start with --like=0.33");
        row("webhook file", configWith("webhook_configs: [{url_file: f}]"), "0.28",
            "field url_file not found in type config.plain: it is known since 0.26, start with --like=0.33");
        row("pushover ttl", configWith("pushover_configs: [{user_key: a, token: b, ttl: 24h}]"), "0.28",
            "field ttl not found in type config.plain: it is known since 0.27, start with --like=0.33");
        row("discord content", configWith("discord_configs: [{webhook_url: 'http://h', content: c}]"), "0.28",
            "field content not found in type config.plain: it is known since 0.28, start with --like=0.33");
        row("tracing", root + "tracing: {endpoint: 'h:1'}", "0.33",
            "field tracing not found in type config.plain: it is known since 0.30, start with --like=0.33");
        row("labels", "route: {receiver: r}\nreceivers: [{name: r, labels: {owner: x}}]", "0.33",
            "field labels not found in type config.plain: it is known since 0.33, start with --like=0.33");
        row("headers", "global: {http_config: {http_headers: {x-a: {values: [b]}}}}\n" + root, "0.28",
            "field http_headers not found in type config.plain: it is known since 0.28, start with --like=0.33");
        row("UTF-8 in equal", root + "inhibit_rules: [{equal: [föö]}]", "0.28", "\"föö\" is not a valid label name");
    }
    void olderReleasesRejectNewerKeysWithHint()
    {
        QFETCH(QString, yaml);
        QFETCH(QString, from);
        QFETCH(QString, hint);
        const int since = findRelease(from.toStdString())->minor;
        for (const Traits& release : releases()) {
            const auto error = loadError(yaml, release);
            if (release.isAtLeast(since))
                QCOMPARE(error, QString());
            else
                QVERIFY2(error.contains(hint), qPrintable(error));
        }
    }

    /// Lists invalid configurations and the errors that we report for them as release 0.33. The real Alertmanager
    /// crashes on the last few.
    void rejectsInvalidConfigs_data()
    {
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<QString>("message");
        const auto row = [](const char* name, const QString& yaml, const char* message) {
            QTest::newRow(name) << yaml << message;
        };
        row("webhook without a URL", configWith("webhook_configs: [{}]"), "one of url or url_file must be configured");
        row("webhook, an odd URL", configWith("webhook_configs: [{url: 'ftp://h'}]"),
            "invalid URL: unsupported scheme \"ftp\" for URL");
        row("webhook, half a template", configWith("webhook_configs: [{url: 'http://{{ .Status'}]"),
            "invalid template syntax: template: :1: unclosed action");
        row("slack without any", configWith("slack_configs: [{}]"),
            "no Slack API URL nor App token set either inline or in a file");
        row("slack, two identities",
            configWith("slack_configs: [{app_token: t, http_config: {authorization: {credentials: c}}}]"),
            "http authorization can't be set when using Slack App tokens");
        row("email, headers and threads",
            configWith(
                "email_configs: [{to: a, from: b, smarthost: 'h:1', headers: {references: x}, threading: {enabled: "
                "true, "
                "thread_by_date: daily}}]"),
            "conflicting configuration: threading.enabled conflicts with custom References header");
        row("receiver, a wrong label", "route: {receiver: r}\nreceivers: [{name: r, labels: {name: a}}]",
            "receiver label \"name\" must match receiver name \"r\", got \"a\"");
        row("match, not in UTF-8", "route: {receiver: r, routes: [{match: {föö: x}}]}\nreceivers: [{name: r}]",
            "invalid label name \"föö\"");
        row("an empty webhook", configWith("webhook_configs: [~]"), "missing webhook config");
        row("an empty slack", configWith("slack_configs: [~]"), "missing slack config");
        row("an app that would update", configWith("slack_configs: [{app_token: t, update_message: true}]"),
            "update_message can only be used with bot tokens. api_url must be set to "
            "https://slack.com/api/chat.postMessage");
        row("an app beside a file",
            "global: {slack_app_token: t, slack_api_url_file: f}\n" + configWith("slack_configs: [{}]"),
            "at most one of slack_app_token/slack_app_token_file & slack_api_url/slack_api_url_file must be "
            "configured");
    }
    void rejectsInvalidConfigs()
    {
        QFETCH(QString, yaml);
        QFETCH(QString, message);
        QCOMPARE(loadError(yaml, *findRelease("0.33")), message);
    }

    void warnsAboutInactiveTracingAndEventRecorder()
    {
        const auto config = loadConfig("route: {receiver: r}\nreceivers: [{name: r}]\ntracing: {endpoint: 'h:1', "
                                       "sampling_fraction: 0.5}\nevent_recorder: {file_outputs: [{path: p}]}\n",
            "/etc/c.yml", *findRelease("0.33"));
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        QCOMPARE(config->warnings.size(), std::size_t{2});
        QCOMPARE(config->warnings[0], std::string("tracing is read and checked, but no traces are sent"));
        QVERIFY(printConfig(*config).ends_with("tracing:\n  client_type: grpc\n  endpoint: h:1\n  sampling_fraction: "
                                               "0.5\nevent_recorder:\n  file_outputs:\n  - path: /etc/p\n"));
    }

    void printedConfigRoundTrips()
    {
        const auto config = loadConfig(
            configWith("webhook_configs: [{url: 'http://h', payload: {b: [1, {c: d}], a: yes}}]").toStdString(),
            "c.yml", *findRelease("0.33"));
        QVERIFY2(config, config ? "" : config.error().message.c_str());
        const auto text = printConfig(*config);
        const auto has = [&](const char* part) { return text.contains(part); };
        QVERIFY2(has("  smtp_require_tls: true\n  smtp_tls_config:\n    insecure_skip_verify: false\n  slack_app_url: "
                     "https://slack.com/api/chat.postMessage\n  pagerduty_url: "),
            text.c_str());
        QVERIFY2(has("- name: r\n  labels:\n    name: r\n  webhook_configs:\n"), text.c_str());
        QVERIFY2(has("    url: <secret>\n    url_file: \"\"\n    max_alerts: 0\n    timeout: 0s\n    payload:\n      "
                     "a: true\n"
                     "      b:\n      - 1\n      - c: d\n"),
            text.c_str());
        // The printed configuration loads again, and prints identically.
        const auto reloaded = loadConfig(text, "c.yml", *findRelease("0.33"));
        QVERIFY2(reloaded, reloaded ? "" : reloaded.error().message.c_str());
        QCOMPARE(printConfig(*reloaded), text);
    }
};

HALAB_TEST(ConfigReleasesTest, "config_releases")
#include "config_releases_test.moc"
