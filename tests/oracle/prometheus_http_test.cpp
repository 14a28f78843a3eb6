// HTTP as such, by a real Prometheus and by ours: requests as bytes, forms of every kind, and odd spellings of addresses.

#include "oracle/prometheus_pair.h"
#include "support/registry.h"

#include <algorithm>
#include <sys/socket.h>

using namespace halab::test;

namespace {

/// Sends these bytes, and then nothing more.
std::unique_ptr<QTcpSocket> sentTo(int port, const QByteArray& bytes, bool endsSending = false)
{
    auto socket = std::make_unique<QTcpSocket>();
    socket->connectToHost(QHostAddress::LocalHost, static_cast<quint16>(port));
    if (!socket->waitForConnected(hangLimit))
        qFatal("port %d refuses connections", port);
    socket->write(bytes);
    socket->flush();
    if (endsSending)
        ::shutdown(static_cast<int>(socket->socketDescriptor()), SHUT_WR);
    return socket;
}

/// What comes back until the connection ends; header fields sorted, without the time.
QByteArray answerOn(QTcpSocket& socket)
{
    QByteArray got;
    while (socket.state() == QAbstractSocket::ConnectedState && socket.waitForReadyRead(hangLimit))
        got += socket.readAll();
    got += socket.readAll();
    const auto split = got.indexOf("\r\n\r\n");
    auto head = got.left(split).split('\n');
    for (auto& line : head)
        line = line.startsWith("Date: ") ? QByteArray("Date: D") : line.trimmed();
    std::sort(head.begin() + 1, head.end());
    return head.join('\n') + "\n\n" + got.mid(split + 4);
}

QByteArray part(const QByteArray& disposition, const QByteArray& content)
{
    return "--XyZ\r\nContent-Disposition: " + disposition + "\r\n\r\n" + content + "\r\n";
}

} // namespace

class PrometheusHttpTest : public QObject {
    Q_OBJECT

    PrometheusPair m_pair;

    void post(const QByteArray& target, const QByteArray& type, const QByteArray& body)
    {
        m_pair.ask({"POST", "/api/v1/" + target, body, {{"Content-Type", type}}});
    }

private Q_SLOTS:
    void initTestCase()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs prometheus on the PATH, and halab");
        const auto failed = m_pair.start("global: {scrape_interval: 1h}\n",
            {"--web.enable-remote-write-receiver", "--web.enable-admin-api"});
        QVERIFY2(failed.isEmpty(), failed.constData());
        const auto refused = m_pair.write(
            wire::series({{"__name__", "a"}, {"x", "1"}}, {{m_pair.time, 1}}) + wire::series({{"__name__", "b"}, {"x", "2"}}, {{m_pair.time, 2}}));
        QVERIFY2(refused.isEmpty(), refused.constData());
    }

    void requestsAsBytes()
    {
        const QByteArray line = "GET /-/healthy HTTP/1.1\r\nHost: a\r\n", close = "Connection: close\r\n\r\n";
        const QByteArray query = "POST /api/v1/query?query=1&time=1 HTTP/1.1\r\nHost: a\r\n";
        const QByteArrayList requests{"GET /-/healthy HTTP/1.0\r\n\r\n", "GET /-/healthy HTTP/1.1\r\n\r\n", line + "Host: b\r\n\r\n", "hello\r\n\r\n", "GET /\r\n\r\n",
            "get /-/healthy HTTP/1.1\r\nHost: a\r\n" + close, "FOO /-/healthy HTTP/1.1\r\nHost: a\r\n" + close, "F(O /-/healthy HTTP/1.1\r\nHost: a\r\n" + close,
            line + "X: a\r\n b\r\n" + close, line + "X\r\n" + close, line + "X: a\x01\r\n" + close, line + "X: \xe9\r\n" + close, line + "Connection: foo, Close\r\n\r\n",
            line + QByteArray("X: a\r\n").repeated(500) + close, line + "X: " + QByteArray(60'000, 'a') + "\r\n" + close, query + close,
            query + "Content-Length: 0\r\nContent-Length: 1\r\n\r\nx", query + "Content-Length: -1\r\n\r\n", query + "Content-Length: x\r\n\r\n",
            query + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", query + "Transfer-Encoding: Chunked\r\n" + close + "0\r\n\r\n",
            "GET /a b HTTP/1.1\r\nHost: a\r\n\r\n", "GET a HTTP/1.1\r\nHost: a\r\n\r\n", "GET /\x01 HTTP/1.1\r\nHost: a\r\n\r\n", "GET /%zz HTTP/1.1\r\nHost: a\r\n\r\n",
            "GET /\xe9 HTTP/1.1\r\nHost: a\r\n" + close, "HEAD /-/healthy HTTP/1.1\r\nHost: a\r\n" + close, "OPTIONS /api/v1/x/y HTTP/1.1\r\nHost: a\r\n" + close, "OPTIONS * HTTP/1.1\r\nHost: a\r\n" + close};
        for (const auto& request : requests)
            m_pair.compare(request.left(200), answerOn(*sentTo(m_pair.realPort, request)), answerOn(*sentTo(m_pair.ourPort, request)));
        // Half of one, and the end.
        for (const QByteArray& half : {QByteArray("GET / HT"), line, line + "X: b"})
            m_pair.compare(half + " (end)", answerOn(*sentTo(m_pair.realPort, half, true)), answerOn(*sentTo(m_pair.ourPort, half, true)));
        QCOMPARE(m_pair.different(), 0);
    }

    /// With a pair of its own, because a short timeout would also cut long requests on a busy machine.
    void halfARequestAndSilence()
    {
        PrometheusPair pair;
        const auto failed = pair.start("global: {scrape_interval: 1h}\n", {"--web.read-timeout=2s"});
        QVERIFY2(failed.isEmpty(), failed.constData());
        const QByteArray line = "GET /-/healthy HTTP/1.1\r\nHost: a\r\n";
        const QByteArrayList halves{"", line, line + "X: b"};
        std::vector<std::unique_ptr<QTcpSocket>> real, ours;
        for (const auto& half : halves) {
            real.push_back(sentTo(pair.realPort, half));
            ours.push_back(sentTo(pair.ourPort, half));
        }
        for (std::size_t i = 0; i < real.size(); ++i) {
            pair.compare(halves[qsizetype(i)] + " (silence)", answerOn(*real[i]), answerOn(*ours[i]));
            QCOMPARE(ours[i]->state(), real[i]->state());
        }
        QCOMPARE(pair.different(), 0);
    }

    void addresses()
    {
        for (const char* target : {"/api/v1/query?query=1&time=1#x", "/api/v1/query?&&query=1&&time=1&", "/api/v1/query?query=%31%2b%31&time=1", "/api/v1/query?QUERY=1",
                 "/api/v1/query?query=1=1&time=1", "/api/v1/query;x?query=1", "/api/v1/qu%65ry?query=1&time=1", "/API/v1/query", "/api/v1/query?query=\xe9&time=1",
                 "http://other/api/v1/query?query=1&time=1", "//api/v1/query?query=1", "/api/v1/%2e%2e/v1/query?query=1&time=1", "/api/v1/query%3Fquery=1", "/api/v1/query/?query=1",
                 "/api/v1/label/x%2F/values", "/api/v1/label/%2520/values", "/api/v1/label/%C3%A9/values", "/api/v1/label/./values", "/api/v1/label/../values", "/api/v1/labels/",
                 "/api/v2/query", "/api", "/federate/", "/metrics/", "/-/healthy/", "/-/", "/%2D/healthy"})
            m_pair.get(target);
        // Long ones, as a dashboard's GET may be.
        m_pair.get("/api/v1/query?time=1&query=%22" + QByteArray(900'000, 'a') + "%22");
        m_pair.get("/api/v1/query?time=1&query=%22" + QByteArray(1'100'000, 'a') + "%22");
        QByteArray many = "/api/v1/series?";
        for (int i = 0; i < 2000; ++i)
            many += "match[]=z" + QByteArray::number(i) + "&";
        m_pair.get(many + "match[]=a");
        QCOMPARE(m_pair.different(), 0);
    }

    void kindsOfForms()
    {
        const QByteArray form = "application/x-www-form-urlencoded";
        for (const QByteArray& type : {form, form.toUpper(), form + ";charset=utf-8", form + "; a=b; a=c", form + "; a", form + ";;", form + ", text/plain", form + "2",
                 QByteArray("/x"), QByteArray("a b/c"), QByteArray("a/"), QByteArray(";"), QByteArray("application/json")})
            for (const char* target : {"query?time=7", "query_range?start=0&end=1&step=1&query=3", "series?match[]=b", "labels?match[]=b", "format_query", "admin/tsdb/delete_series"})
                post(target, type, "query=1%2B1&time=5&match[]=z");
        post("series?match[]=b", form, "match[]=a&x=" + QByteArray(10 * 1024 * 1024 - 12, 'a'));
        post("series?match[]=b", form, "match[]=a&x=" + QByteArray(10 * 1024 * 1024 - 11, 'a'));
        QCOMPARE(m_pair.different(), 0);
    }

    void multipartForms()
    {
        const QByteArray type = "multipart/form-data; boundary=XyZ", end = "--XyZ--\r\n";
        const QByteArray time = part("form-data; name=\"time\"", "5"), query = part("form-data; name=\"query\"", "1+1");
        for (const QByteArray& body : {time + query + end, "hello\r\n" + time + query + end + "bye", QByteArray(time + query + end).replace("\r\n", "\n"), time + query, time + query + "--XyZ",
                 time + part("form-data; name=query; filename=x", "1") + end, time + part("attachment; name=query", "1") + end, time + part("form-data; name=query", "1\r\n--XyZq") + end,
                 "--XyZ\r\nnonsense\r\n\r\n1\r\n" + time + query + end, end, QByteArray("garbage"), part("form-data; name=query", "") + query + time + end}) {
            post("query", type, body);
            post("query?query=3&time=7", type, body);
        }
        post("query", "multipart/form-data", time + query + end);
        post("query", "multipart/mixed; boundary=XyZ", time + query + end);
        m_pair.ask({"GET", "/api/v1/query?time=7", query + end, {{"Content-Type", type}}});
        for (const char* target : {"series", "labels", "query_exemplars", "admin/tsdb/delete_series"})
            post(target, type, part("form-data; name=\"match[]\"", "a") + query + end);
        QCOMPARE(m_pair.different(), 0);
    }

    void times()
    {
        for (const char* time : {"2015-07-01T20:10:51.1234567891Z", "2015-07-01T20:10:51.0000000001Z", "2015-07-01T2:10:51Z", "2015-07-01T20:10:51,5Z", "0000-01-01T00:00:00Z",
                 "9999-12-31T23:59:59.999Z", "2015-07-01T20:10:51%2B24:00", "2015-07-01T20:10:51-23:59", "1.5E%2B9", "-1.5e3", "%205", "1,5", "0x1p4", "infinity"})
            m_pair.get("/api/v1/query?query=time()&time=" + QByteArray(time));
        for (const char* range : {"start=NaN&end=5&step=1", "start=-Inf&end=1&step=1", "start=0&end=Inf&step=1", "start=-9e18&end=9e18&step=1", "start=0&end=2&step=1000y",
                 "start=0&end=7200&step=1h30m", "start=0&end=7200&step=30m1h", "start=-1.5e9&end=-1499999990&step=3", "start=148966367200.372&end=1489667272.372&step=1"})
            m_pair.get("/api/v1/query_range?query=time()&" + QByteArray(range));
        QCOMPARE(m_pair.different(), 0);
    }
};

HALAB_TEST(PrometheusHttpTest, "prometheus_http")
#include "prometheus_http_test.moc"
