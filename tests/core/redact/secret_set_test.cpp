// Tests that SecretSet finds and replaces copies of a redacted secret in other texts.

#include "redact/secret_set.h"
#include "support/registry.h"

class SecretSetTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void masksCredentials_data()
    {
        QTest::addColumn<QString>("credential");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("masked");
        QTest::newRow("ordinary word inside another") << "token"
                                                      << "/bottoken/send"
                                                      << "/bot*/send";
        QTest::newRow("escaped for a URL") << "a b&c"
                                           << "?key=a+b%26c"
                                           << "?key=*";
        QTest::newRow("short, in a path") << "ab"
                                          << "http://h/ab/abc?k=ab"
                                          << "http://h/*/abc?k=*";
        QTest::newRow("short, in JSON") << "ab"
                                        << R"({"k":"ab","t":"/ab/ ab"})"
                                        << R"({"k":"*","t":"/ab/ ab"})";
        QTest::newRow("empty") << ""
                               << "a=&b"
                               << "a=&b";
    }

    static void masksCredentials()
    {
        QFETCH(const QString, credential);
        QFETCH(const QString, text);
        QFETCH(const QString, masked);
        halab::redact::SecretSet secrets;
        secrets.addCredential(credential.toStdString(), "*");
        QCOMPARE(QString::fromStdString(secrets.replaceIn(text.toStdString())), masked);
    }

    void replacesCopies_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QTest::addColumn<bool>("isRejected");
        const auto row = [](const char* name, const char* text, const char* expected, bool isRejected) {
            QTest::newRow(name) << text << expected << isRejected;
        };
        row("inside a word", "aq7Zp\"4Lw9Xk2vb", "aTOKENb", true);
        row("JSON escape", "key q7Zp\\\"4Lw9Xk2v", "key TOKEN", true);
        row("URL escape", "?k=q7Zp%224Lw9Xk2v", "?k=TOKEN", true);
        row("ordinary word", "login with tulip failed", "login with WORD failed", false);
        row("longer word", "tulips", "tulips", false);
        row("also a public name", "job monitoring", "job monitoring", false);
    }
    void replacesCopies()
    {
        QFETCH(const QString, text);
        halab::redact::SecretSet secrets;
        secrets.add("q7Zp\"4Lw9Xk2v", "TOKEN", "a.yml");
        secrets.add("tulip", "WORD", "a.yml");
        secrets.add("monitoring", "NAME", "a.yml");
        secrets.ignoreNamesIn("job_name: monitoring");

        const std::string redacted = secrets.replaceIn(text.toStdString());
        QTEST(QString::fromStdString(redacted), "expected");
        QTEST(!secrets.verifyAbsent(text.toStdString(), "output"), "isRejected");
        QVERIFY(secrets.verifyAbsent(redacted, "output"));
    }
};

HALAB_TEST(SecretSetTest, "secret_set")

#include "secret_set_test.moc"
