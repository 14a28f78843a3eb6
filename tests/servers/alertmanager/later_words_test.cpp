// Tests output that differs in newer releases: JSON errors, TLS certificate errors and CORS preflight responses. All
// expected values were observed in the real programs.

#include "alertmanager/api/models.h"
#include "alertmanager/api/preflight.h"
#include "alertmanager/notify/tls_error_text.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::alertmanager;

class ReleaseMessagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void jsonErrorsMatchRelease_data()
    {
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("oldMessage"); // The error up to 0.28.
        QTest::addColumn<QString>("newMessage"); // The error of 0.33.
        const auto row = [](const char* name, const char* body, const char* first, const char* later) {
            QTest::newRow(name) << body << first << later;
        };
        const auto unmarshal = [&](const char* name, const char* body, const char* first, const char* later) {
            QTest::newRow(name) << body << QString("json: cannot unmarshal ") + first
                                << QString("json: cannot unmarshal ") + later;
        };
        row("escape", "['\\x']", "invalid character 'x' in string escape code",
            "invalid escape sequence `\\x` in string");
        row("hexadecimal", "['\\u12g4']", "invalid character 'g' in \\u hexadecimal character escape",
            "invalid escape sequence `\\u12g4` in string");
        row("control character", "['\t']", "invalid character '\\t' in string literal",
            "invalid character '\\t' in string");
        row("decimals", "[1.x]", "invalid character 'x' after decimal point in numeric literal",
            "invalid character 'x' in numeric literal");
        row("umlaut", "[\u00e4]", "invalid character '\u00c3' looking for beginning of value",
            "invalid character '\u00e4' looking for beginning of value");
        unmarshal("a label", "[{'LABELS':{'a/b':5}}]", "number into Go struct field Alert.labels of type string",
            "number into Go struct field Alert.LABELS.a~1b of type string");
        unmarshal("a time", "[{'startsAt':5,'endsAt':'x'}]", "number into Go struct field .startsAt of type string",
            "number into Go value of type string");
        unmarshal("an address", "[{'generatorURL':[]}]", "array into Go struct field Alert.generatorURL of type string",
            "array into Go value of type string");
    }
    void jsonErrorsMatchRelease()
    {
        QFETCH(QString, body);
        QFETCH(QString, oldMessage);
        QFETCH(QString, newMessage);
        const auto text = body.replace('\'', '"').toStdString();
        for (const auto& [release, message] :
            {std::pair("0.25", oldMessage), {"0.28", oldMessage}, {"0.33", newMessage}}) {
            const auto result = api::readAlerts(text, *findRelease(release));
            QVERIFY(!result);
            const auto expected = api::parseError("alerts", message.toStdString());
            QCOMPARE(QString::fromStdString(result.error().body), QString::fromStdString(expected.body));
        }
    }

    void tlsErrorsMatchRelease_data()
    {
        QTest::addColumn<QString>("oldMessage");
        QTest::addColumn<QString>("newMessage");
        QTest::newRow("unknown authority")
            << "x509: certificate signed by unknown authority"
            << "tls: failed to verify certificate: x509: certificate signed by unknown authority";
        QTest::newRow("no authority") << "unable to load specified CA cert /a: open /a: no such file"
                                      << "unable to read CA cert: unable to read file /a: open /a: no such file";
        QTest::newRow("no certificate of one") << "unable to use specified CA cert /a"
                                               << "unable to use specified CA cert file /a";
        QTest::newRow("no certificate")
            << "unable to read specified client cert (/a) & key (/b): open /a: no such file"
            << "unable to read specified client cert: unable to read file /a: open /a: no such file";
        QTest::newRow("no key") << "unable to read specified client cert (/a) & key (/b): open /b: no such file"
                                << "unable to read specified client key: unable to read file /b: open /b: no such file";
        QTest::newRow("no pair") << "unable to use specified client cert (/a) & key (/b): tls: why"
                                 << "unable to use specified client cert (file /a) & key (file /b): tls: why";
        QTest::newRow("something else") << "EOF"
                                        << "EOF";
    }
    void tlsErrorsMatchRelease()
    {
        QFETCH(QString, oldMessage);
        QFETCH(QString, newMessage);
        QCOMPARE(QString::fromStdString(rewordTlsError(*findRelease("0.25"), oldMessage.toStdString())), oldMessage);
        QCOMPARE(QString::fromStdString(rewordTlsError(*findRelease("0.28"), oldMessage.toStdString())), newMessage);
    }

    void corsPreflightMatchesRelease_data()
    {
        QTest::addColumn<QString>("method");
        QTest::addColumn<QString>("fields");
        QTest::addColumn<QString>("oldHeaders"); // The methods and headers that 0.25 allows.
        QTest::addColumn<QString>("newHeaders"); // The same for 0.33.
        const auto row = [](const char* name, const char* method, const char* fields, const char* first,
                             const char* later) { QTest::newRow(name) << method << fields << first << later; };
        row("no fields", "GET", "", "GET ", "GET ");
        row("another method", "DELETE", "", " ", " ");
        row("small letters", "get", "", "GET ", " ");
        row("as browsers write", "POST", "accept,content-type", "POST Accept, Content-Type",
            "POST accept,content-type");
        row("blanks", "POST", "accept, content-type", "POST Accept, Content-Type", "POST accept, content-type");
        row("capitals", "POST", "Content-Type", "POST Content-Type", " ");
        row("not sorted", "POST", "content-type,accept", "POST Content-Type, Accept", " ");
        row("twice", "POST", "accept,accept", "POST Accept, Accept", " ");
        row("unknown", "POST", "x-foo", " ", " ");
        row("origin", "POST", "origin", "POST Origin", " ");
    }
    void corsPreflightMatchesRelease()
    {
        QFETCH(QString, method);
        QFETCH(QString, fields);
        QFETCH(QString, oldHeaders);
        QFETCH(QString, newHeaders);
        http::Request request;
        request.method = "OPTIONS";
        request.headers = {{"Origin", "http://x"}, {"Access-Control-Request-Method", method.toStdString()},
            {"Access-Control-Request-Headers", fields.toStdString()}};
        QVERIFY(api::isPreflight(request));
        const auto allowed = [&](const char* release) {
            const auto response = api::preflightResponse(request, *findRelease(release));
            return QString::fromStdString(response.headers.value("Access-Control-Allow-Methods") + " " +
                response.headers.value("Access-Control-Allow-Headers"));
        };
        QCOMPARE(allowed("0.25"), oldHeaders);
        QCOMPARE(allowed("0.33"), newHeaders);
        QCOMPARE(api::preflightResponse(request, *findRelease("0.33")).status, 204);
    }
};

HALAB_TEST(ReleaseMessagesTest, "later_words")
#include "later_words_test.moc"
