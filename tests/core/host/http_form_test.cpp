#include "host/http/form.h"
#include "support/registry.h"

using namespace halab;

/// The values of requests, as Go's http.Request finds them; checked with Prometheus 2.42.
class HttpFormTest : public QObject {
    Q_OBJECT

    static http::Request request(const char* method, const char* query, const char* type, std::string body)
    {
        http::Request request;
        request.method = method;
        request.query = query;
        request.headers.set("Content-Type", type);
        request.body = std::move(body);
        return request;
    }
    static QString text(const QueryValues& values)
    {
        std::string out;
        for (const auto& [name, value] : values)
            out += (out.empty() ? "" : "&") + name + "=" + value;
        return QString::fromStdString(out);
    }
    static std::string part(const std::string& disposition, const std::string& content)
    {
        return "--XyZ\r\nContent-Disposition: " + disposition + "\r\n\r\n" + content + "\r\n";
    }

private Q_SLOTS:
    void forms_data()
    {
        QTest::addColumn<QByteArray>("method");
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("values");
        QTest::addColumn<QString>("fault");
        const QByteArray form = "application/x-www-form-urlencoded";
        QTest::newRow("the body comes first") << QByteArray("POST") << form << QByteArray("b=2&a=3") << "b=2&a=3&a=1" << "";
        QTest::newRow("not with GET") << QByteArray("GET") << form << QByteArray("b=2") << "a=1" << "";
        QTest::newRow("a character set") << QByteArray("PUT") << form.toUpper() + "; charset=utf-8" << QByteArray("b=2") << "b=2&a=1" << "";
        QTest::newRow("another type") << QByteArray("POST") << QByteArray("text/plain") << QByteArray("b=2") << "a=1" << "";
        QTest::newRow("no type") << QByteArray("POST") << QByteArray() << QByteArray("b=2") << "a=1" << "";
        QTest::newRow("a bad parameter") << QByteArray("POST") << form + "; x" << QByteArray("b=2&%zz") << "b=2&a=1" << "mime: invalid media parameter";
        QTest::newRow("a bad escape") << QByteArray("POST") << form << QByteArray("b=2&%zz&c=3") << "b=2&c=3&a=1" << "invalid URL escape \"%zz\"";
        QTest::newRow("too large") << QByteArray("POST") << form << QByteArray(10 * 1024 * 1024 + 1, 'b') << "a=1" << "http: POST too large";
    }
    void forms()
    {
        QFETCH(QByteArray, method);
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, body);
        QFETCH(QString, values);
        QFETCH(QString, fault);
        const http::Form form = http::parseForm(request(method.constData(), "a=1", type.constData(), body.toStdString()));
        QCOMPARE(text(form.values), values);
        QCOMPARE(QString::fromStdString(form.fault), fault);
    }

    void multipartBodies_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("values");
        const std::string a = part("form-data; name=\"a\"", "1"), end = "--XyZ--\r\n";
        const auto row = [](const char* name, const std::string& body, const char* values) {
            QTest::newRow(name) << QByteArray::fromStdString(body) << QString(values);
        };
        row("parts", a + part("form-data; name=b", "x\r\ny") + a + end, "a=1&b=x\r\ny&a=1");
        row("text around", "hello\r\n\r\n" + a + end + "bye", "a=1");
        row("nothing", end, "");
        row("an empty value", part("form-data; name=a", "") + end, "a=");
        row("no blank line's worth of value", "--XyZ\r\nContent-Disposition: form-data; name=a\r\n\r\n--XyZ--", "a=");
        row("blanks behind a boundary", "--XyZ \t\r\nX: y\r\ncontent-disposition: form-data;\r\n name=a\r\n\r\n1\r\n--XyZ--  ", "a=1");
        row("without carriage returns", "--XyZ\nContent-Disposition: form-data; name=a\n\n1\n--XyZ--\n", "a=1");
        row("a boundary within", part("form-data; name=a", "1\r\n--XyZq --XyZ") + end, "a=1\r\n--XyZq --XyZ");
        row("files and others", part("form-data; name=f; filename=x", "1") + part("attachment; name=b", "1") + part("form-data", "1") + a + end, "a=1");
        row("no end", a, "");
        row("no end behind a value", a + "--XyZ", "");
        row("no colon", "--XyZ\r\nnonsense\r\n\r\n1\r\n" + a + end, "");
        row("two kinds of lines", "--XyZ\nContent-Disposition: form-data; name=a\n\n1\r\n--XyZ--\r\n", "");
        std::string many;
        for (int i = 0; i < 1001; ++i)
            many += a;
        row("too many", many + end, "");
    }
    void multipartBodies()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, values);
        for (const char* method : {"GET", "POST"})
            QCOMPARE(text(http::parseMultipartForm(request(method, "q=1", "multipart/form-data; boundary=XyZ", body.toStdString()))), values);
        for (const char* type : {"multipart/form-data", "multipart/form-data; boundary=\"\"", "multipart/mixed; boundary=XyZ", "multipart/form-data; boundary=XyZ; x"})
            QCOMPARE(text(http::parseMultipartForm(request("POST", "", type, body.toStdString()))), "");
    }
};

HALAB_TEST(HttpFormTest, "http_form")
#include "http_form_test.moc"
