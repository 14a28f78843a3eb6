// Tests which lines of a file count as secret.

#include "redact/secret_lines.h"
#include "support/registry.h"

#include <string>

class SecretLinesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void detectsLinesWithSecrets_data()
    {
        QTest::addColumn<bool>("isSecret");
        for (const char* line : {"smtp_auth_password: hunter22", "- {routing_key: 'abc123', x: y}", R"("token":"abc")",
                 "url: https://hooks.slack.com/services/T0/B0/x", "--url=http://me:pw@example.org/",
                 "Authorization: Bearer abc", "-----BEGIN RSA PRIVATE KEY-----", "basic_auth: {password: x1}",
                 "alice: $2y$10$abcdefgh", "text: curl -H 'X: Bearer abcdefgh'", "url: http://webhook:8080/?token=abc",
                 "password: changeme", "metrics_path: /q7Zk2mXw9Lp4Tn6B/metrics", "metrics_path: /m?key=abc"})
            QTest::newRow(line) << true;
        for (const char* line :
            {"password_file: /run/password", "password: ${PASSWORD}", "authorization:", "url: http://webhook:8080/",
                "webhook_url: http://webhook:8080/chat", "key: app", "url: http://webhook:8080/hooks/pager",
                "{password: ''}", "secrets: [duty]", "metrics_path: /actuator/prometheus2024"})
            QTest::newRow(line) << false;
    }
    static void detectsLinesWithSecrets()
    {
        QFETCH(const bool, isSecret);
        const std::string line = QTest::currentDataTag();
        const halab::redact::SecretLines secretLines("a.yml", {"a: b\n" + line});
        QCOMPARE(secretLines.mask("a: b"), "a: b");
        QCOMPARE(secretLines.mask(line) != line, isSecret);
    }
};

HALAB_TEST(SecretLinesTest, "secret_lines")
#include "secret_lines_test.moc"
