// Tests the redaction for share links. Secrets must be removed in many different notations, and the built-in labs must
// pass through unchanged.

#include "base/yaml.h"
#include "host/world.h"
#include "lab/loading/loader.h"
#include "redact/redactor.h"
#include "redact/secret_lines.h"
#include "support/registry.h"
#include "support/sample_links.h"

using namespace halab;
using redact::Redactor;

class LinkSecretsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// Each secret in these rows contains "hush" or "HUSH", so that the test can search the result for it. The column
    /// "stays" is a text that the result must contain.
    void redactsSecret_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("preservedText");
        const auto row = [](const char* rowName, const char* text, const char* stays, const char* name = "a.yml") {
            QTest::newRow(rowName) << name << text << stays;
        };
        row("plain", "smtp_auth_password: hush\nsmtp_from: a@b.org\n", "smtp_from: a@b.org");
        row("quotes", "password: 'it''s hush'\ntoken: \"a\\\" hush\"\nx: y\n", "\nx: y\n");
        row("several lines", "password: hush\n  hush\napi_key: |\n  hush\n\n  hush\nx: y\n", "\nx: y\n");
        row("the next line", "password:\n  hush\nx: y\n", "\nx: y\n");
        row("braces", "a: {username: anna, password: hush, x: y}\n", "username: anna");
        row("behind wide letters", "a: {name: \"Größe ✔\", password: hush}\n", "Größe ✔");
        row("an alias", "x-mine: &pw hush\nb: {password: *pw}\n", "*pw");
        row("a tag", "password: !!str hush\n", "!!str");
        row("a merged map", "x: &h {X-Api-Key: hush}\nheaders: {<<: *h}\n", "X-Api-Key");
        row("twice", "password: hush\npassword: hush\n", "password");
        row("a later document", "a: b\n---\npassword: hush\n", "a: b");
        row("Windows",
            "\xEF\xBB\xBF"
            "a: b\r\npassword: hush\r\nc: d\r\n",
            "c: d");
        row("old line ends", "a: b\rpassword: hush\r", "a: b");
        row("JSON", R"([{"targets":["a:1"],"labels":{"token":"hush"}}])", "a:1", "t.json");
        row("headers", "headers: {Authorization: Bearer hush, X-Scope-OrgID: team}\n", "team");
        row("any header", "headers: {X-License: hush, Subject: Fire}\n", "Fire");
        row("a parameter as a label", "labels: {__param_auth: hush, team: a}\n", "team: a");
        row("a webhook nearby", "webhook_configs: [{url: 'http://a/hush1'}, {url: 'http://a/team-1'}]\n", "/team-1");
        row("http_headers", "http_headers: {X-Key: {values: [hush]}, X-B: {secrets: [hush], files: [f]}}\n", "[f]");
        row("a proxy", "proxy_connect_header: {Who: [hush]}\nproxy_url: http://a:hush@proxy:3128\n", "proxy:3128");
        row("parameters", "params: {apikey: [hush], module: [http_2xx]}\n", "http_2xx");
        row("relabelling", "- {target_label: __param_token, replacement: hush}\n", "__param_token");
        row("a variable", "env: [{name: DB_PASSWORD, value: hush}]\nenvironment: {SMTP_PASS: hush, POD: a}\n",
            "POD: a");
        row("a hash", "basic_auth_users: {anna: $2y$10$hushhushhushhushhushhushhushhushhushhushhushhushhush1}\n",
            "$2b$04$");
        row("a webhook", "webhook_configs: [{url: 'https://ntfy.example/hush?x=hush'}]\n",
            "https://ntfy.example/removed-1");
        row("two webhooks", "webhook_configs: [{url: 'http://a.b/hush'}, {url: 'http://a.b/HUSH'}]\n", "/removed-2");
        row("Slack", "global: {slack_api_url: 'https://chat.example/services/T/B/hush'}\n", "chat.example");
        row("a password with signs", "url: https://anna:hush/h@sh#hush@store:9201/api/v1/write\n",
            "store:9201/api/v1/write");
        row("a query", "url: http://store/write?db=x&access_token=hush&s=hush12345678\n", "db=x");
        row("an address in a query", "url: http://probe/?target=https%3A%2F%2Fa%3Ahush%40b\n", "probe");
        row("a flag", "args: {web.external-url: 'http://a:hush@am', x.token: hush}\n", "@am");
        row("a text", "text: 'see https://hooks.example/hush, use password=hush and {{ .X }}'\n", "{{ .X }}");
        row("a token anywhere", "details: {x: xoxb-12-hush, y: hush4hush5hush6hush7hush8}\n", "details");
        row("a file in a file", "text: |\n  global:\n    smtp_auth_password: hush\n    resolve_timeout: 1m\n",
            "resolve_timeout");
        row("a key in a file", "key: |\n  -----BEGIN EC PRIVATE KEY-----\n  hush\n  -----END EC PRIVATE KEY-----\n",
            "BEGIN PRIVATE");
        row("comments", "# it was hush\na: '#chat' # hush\nb: | # hush\n  # title\n", "# title");
        row("an order", "# halab: allow one-replica (hush)\na: b\n", "# halab: allow one-replica\n");
        row("a mistake", "a: [\nx: &p hush\npassword: |\n  hush\nurl: https://a.b/hush # hush\nz: 1\n", "z: 1");
        row("an open quote", "password: \"hush\nb: c\n", "password");
        row("a password file", "hush\n", "removed", "pw");
        row("one like a setting", "hush: hush\n", "removed", "conf/password");
        row("one like a comment", "#hush", "removed", "pw");
        row("variables", "A=hush\nB=hush hush\n", "removed", ".env");
        row("an address file", "https://chat.example/hush\n", "chat.example", "slack");
        row("a key file", "-----BEGIN RSA PRIVATE KEY-----\nhush\n", "BEGIN PRIVATE", "tls.key");
        row("a template", "{{ define \"x\" }}# Help https://a:hush@wiki.example/ {{ end }}\n", "# Help", "a.tmpl");
    }
    void redactsSecret()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, text);
        QFETCH(const QString, preservedText);
        Redactor redactor;
        const auto cleaned = redactor.redactFile(name.toStdString(), text.toStdString());
        const auto shown = QString::fromStdString(cleaned);
        QVERIFY2(!shown.contains("hush", Qt::CaseInsensitive) && shown.contains(preservedText), cleaned.c_str());
        QVERIFY(!redactor.removals().empty());
        for (const auto& line : redactor.removals())
            QVERIFY2(line.starts_with(name.toStdString()) && !line.contains("hush"), line.c_str());
        if (name.endsWith(".yml") && yaml::load(text.toStdString(), "", yaml::Dialect::GoV2))
            QVERIFY2(yaml::load(cleaned, "", yaml::Dialect::GoV2), cleaned.c_str());
        QCOMPARE(Redactor().redactFile(name.toStdString(), cleaned), cleaned);
    }

    void keepsProseCommentsInExercises()
    {
        const auto cleaned = [](const std::string& text) {
            return Redactor({.comments = redact::CommentHandling::KeepProse}).redactFile("a.yml", text);
        };
        QCOMPARE(cleaned("a: b # Wait 15s for alertmanager-1.\n"), "a: b # Wait 15s for alertmanager-1.\n");
        QCOMPARE(cleaned("# the password is open\n# hunter2\na: b\n"), "#\n#\na: b\n");
        QCOMPARE(cleaned("# was sesame\npassword: x\n"), "#\npassword: removed\n");
    }

    /// Secret redaction must not change the built-in labs. They contain no secrets and are a large sample of what
    /// teachers write, so they reveal false positives.
    void leavesBuiltInLabsUnchanged()
    {
        const auto machine = makeMachineHost();
        const auto labs = lab::listExercises(machine->host().disk(), test::sampleLinkLabsDir());
        QVERIFY(labs.size() > 30);
        for (const auto& exercise : labs) {
            const auto files = share::loadLabFromFolder(exercise.folder, {}).value().files;
            for (const auto& [path, text] : files) {
                QVERIFY2(redact::SecretLines(path, {text}).empty(), (exercise.id + "/" + path).c_str());
                Redactor redactor({.comments = redact::CommentHandling::KeepProse, .publishedText = text});
                const bool isSame = redactor.redactFile(path, text) == text;
                QVERIFY2(isSame,
                    (exercise.id + "/" + (redactor.removals().empty() ? path : redactor.removals().front())).c_str());
            }
        }
    }
};

HALAB_TEST(LinkSecretsTest, "link_secrets")

#include "link_secrets_test.moc"
