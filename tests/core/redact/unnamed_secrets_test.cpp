// Tests the secrets that no setting's name announces: in connection strings, commands and URLs.

#include "redact/redactor.h"
#include "support/registry.h"

using namespace halab::redact;

class UnnamedSecretsTest : public QObject {
    Q_OBJECT

    static QString redacted(const QString& text, RedactionScope scope)
    {
        Redactor redactor({.scope = scope, .placeholder = "X"});
        return redactor.redactValue("rules.yml", {}, text.toStdString()).c_str();
    }

private Q_SLOTS:
    void removesSecret_data()
    {
        QTest::addColumn<QString>("expected");
        const auto row = [](const char* text, const char* expected) { QTest::newRow(text) << expected; };
        row("pilot:tide@tcp(db:3306)/quay", "pilot:X@tcp(db:3306)/quay");
        row("pilot:t@de!7@unix(/run/db.sock)/", "pilot:X@unix(/run/db.sock)/");
        row("pilot:tide@(db:3306)/", "pilot:X@(db:3306)/");
        row("pilot:tide@db.example:5432/quay", "pilot:X@db.example:5432/quay");
        row("[pilot:Kq7Zt2Lm9X@cache]", "[pilot:X@cache]");
        row("jdbc:oracle:thin:pilot/Kq7Zt2Lm9X@db:1521/quay", "jdbc:X@db:1521/quay");
        row("sqlplus pilot/Kq7Zt2Lm9X@db:1521/quay", "sqlplus pilot/X@db:1521/quay");
        row("Server=db;Uid=pilot;Pwd=tide;", "Server=db;Uid=pilot;Pwd=X;");
        row("AccountName=quay;AccountKey=tide", "AccountName=quay;AccountKey=X");
        row("host=db password=tide", "host=db password=X");
        row("curl -s -u pilot:tide http://crane/", "curl -s -u pilot:X http://crane/");
        row("curl http://crane/ --user 'pilot:high tide'", "curl http://crane/ --user 'pilot:X'");
        row("curl -upilot:tide crane", "curl -upilot:X crane");
        row("curl --user=pilot:tide crane", "curl --user=pilot:X crane");
        row("Run `mysql -u pilot -ptide quay`.", "Run `mysql -u pilot -pX quay`.");
        row("mysqldump -p'high tide' quay", "mysqldump -p'X' quay");
        row("curl -X POST \\\n  -u pilot:tide crane", "curl -X POST \\\n  -u pilot:X crane");
        row("{{ if .A }}mysql -ptide{{ end }}", "{{ if .A }}mysql -pX{{ end }}");
        row("sshpass -p tide ssh crane", "sshpass -p X ssh crane");
        row("redis-cli -h cache -a tide ping", "redis-cli -h cache -a X ping");
        row("ipmitool -U pilot -P tide power on", "ipmitool -U pilot -P X power on");
        row("influx --password Tide7", "influx --password X");
        row("PGPASSWORD=tide psql", "PGPASSWORD=X psql");
        row("Passwort: Kq7Zt2Lm9X", "Passwort: X");
        row("pilot:$$apr1$$k7$$Zt2.Lm9/Xw", "pilot:X");
        row("https://events.pagerduty.com/integration/5a1b2c3d4e5f60718293a4b5/enqueue",
            "https://events.pagerduty.com/X");
        row("https://alert.victorops.com/integrations/generic/20131114/alert/1f3a5c7e-9b2d-4f6a-8c0e-2b4d6f8a0c1e/crew",
            "https://alert.victorops.com/X");
        row("https://store.example/api/v1/write/Kq7Zt2Lm9Xw4Bn6Vc8", "https://store.example/X");
        row("https://status.example/api/push/Kq7Zt2Lm9Xw4Bn6Vc8", "https://status.example/X");
    }
    void removesSecret()
    {
        for (const RedactionScope scope : {RedactionScope::Recognized, RedactionScope::Suspected})
            QTEST(redacted(QTest::currentDataTag(), scope), "expected");
    }

    void keepsText_data()
    {
        QTest::addColumn<int>("unused");
        for (const char* text : {"mailto:crew@harbour.example", "contact:crew@harbour.example",
                 "quay:load:rate5m@start()", "quay:load@1700000000", "prom/prometheus:v3.5.0@sha256:abc",
                 "pilot@crane:22", "git@forge.example:quay/crane", "ssh -p 2222 crane", "mysql -p quay",
                 "mysql -P 3306", "curl -u pilot http://crane/", "mkdir -p /srv/quay",
                 "curl http://crane/ | sort -u a:b", "curl -u $LOGIN crane", "mysql -p${PASSWORD}",
                 "use --password instead", "journalctl -u redis -a", "https://events.pagerduty.com/v2/enqueue",
                 "https://alert.victorops.com/integrations/generic/20131114/alert/",
                 "https://aps.example/workspaces/ws-1f3a5c7e-9b2d-4f6a-8c0e-2b4d6f8a0c1e/api/v1/remote_write",
                 "https://wiki.example/incidents/Http5xxErrorRateTooHigh",
                 "https://graphs.example/d/Kq7Zt2Lm9Xw4Bn6Vc8/quay"})
            QTest::newRow(text) << 0;
    }
    void keepsText()
    {
        QCOMPARE(redacted(QTest::currentDataTag(), RedactionScope::Recognized), QString(QTest::currentDataTag()));
    }
};

HALAB_TEST(UnnamedSecretsTest, "unnamed_secrets")
#include "unnamed_secrets_test.moc"
