// Remote write 1.0: what a sender may get wrong, in the words of Prometheus 2.42, and what it may not, but does.

#include "bench.h"
#include "support/registry.h"
#include "support/remote_write.h"

#include <cmath>
#include <limits>

using namespace halab;
using namespace halab::test;
namespace wire = halab::test::wire;

namespace {

constexpr char emptyConfig[] = "\nglobal: {scrape_interval: 1h}\n";
constexpr std::int64_t hour = 3'600'000;

const std::vector<wire::Sample> none;

} // namespace

class RemoteWriteTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Bench> m_bench;
    std::int64_t m_now = 0;

    http::Response write(const std::string& message) { return m_bench->ask("p", "/api/v1/write", "POST", wire::body(message)); }

private Q_SLOTS:
    void init()
    {
        m_bench = std::make_unique<Bench>();
        prometheus::Options options{prometheus::defaultRelease()};
        options.enableRemoteWriteReceiver = true;
        const Status started = m_bench->prometheus("p", {{"prometheus.yml", emptyConfig}}, options);
        QVERIFY2(started.has_value(), started ? "" : started.error().message.c_str());
        m_now = unixMilliseconds(m_bench->world->host("p")->clock().now());
    }
    void cleanup() { m_bench.reset(); }

    /// A sender of 2.0 hears that nothing is stored. Whatever names no message is taken, as 2.42 does.
    void typesOfContent_data()
    {
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<int>("status");
        const auto row = [](const char* type, int status) { QTest::newRow(type) << QByteArray(type) << status; };
        row("application/x-protobuf", 204);
        row("application/x-protobuf;proto=prometheus.WriteRequest", 204);
        row("application/json", 204);
        row("application/x-protobuf;proto=io.prometheus.write.v2.Request", 415);
        row("application/x-protobuf; charset=utf-8; proto=\"io.prometheus.write.v2.Request\"", 415);
    }
    void typesOfContent()
    {
        QFETCH(QByteArray, type);
        QFETCH(int, status);
        const auto answer = m_bench->ask("p", "/api/v1/write", "POST", wire::body(std::string()), type.constData());
        QCOMPARE(answer.status, status);
        if (status == 415)
            QCOMPARE(answer.body,
                std::string("io.prometheus.write.v2.Request protobuf message is not accepted by this server; accepted "
                            "[prometheus.WriteRequest]\n"));
    }

    void refusesWhatIsNoMessage_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("text");
        const auto row = [](const char* name, const std::string& body, const char* text) {
            QTest::newRow(name) << QByteArray::fromStdString(body) << text;
        };
        row("no snappy", "hello world", "snappy: corrupt input");
        row("nothing", std::string(), "snappy: corrupt input");
        row("says it is long", wire::varint(100 << 20) + "abc", "snappy: corrupt input");
        const auto message = [&](const char* name, const std::string& bytes, const char* text) {
            row(name, wire::body(bytes), text);
        };
        message("a number", wire::number(1, 1), "proto: wrong wireType = 0 for field Timeseries");
        message("field 0", std::string("\0\1", 2), "proto: WriteRequest: illegal tag 0 (wire type 0)");
        message("end of no group", wire::tag(1, 4), "proto: WriteRequest: wiretype end group for non-group");
        message("wire type 7", wire::tag(10, 7), "proto: illegal wireType 7");
        message("cut", std::string("\x0a\x05") + "ab", "unexpected EOF");
        message("number without end", std::string(11, '\xff'), "proto: integer overflow");
        message("negative length", "\x0a" + wire::varint(~0ULL), "proto: negative length found during unmarshaling");
        message("open group", wire::tag(15, 3), "unexpected EOF");
        message("label", wire::bytes(1, wire::bytes(1, wire::number(1, 1))), "proto: wrong wireType = 0 for field Name");
        message("sample", wire::bytes(1, wire::bytes(2, wire::bytes(2, "a"))), "proto: wrong wireType = 2 for field Timestamp");
        message("exemplar", wire::bytes(1, wire::bytes(3, wire::tag(1, 4))),
            "proto: Exemplar: wiretype end group for non-group");
        message("histogram", wire::bytes(1, wire::bytes(4, wire::bytes(13, "a"))), "unexpected EOF");
        message("span", wire::bytes(1, wire::bytes(4, wire::bytes(8, wire::bytes(1, "")))),
            "proto: wrong wireType = 2 for field Offset");
        message("metadata", wire::bytes(3, wire::bytes(1, "")), "proto: wrong wireType = 2 for field Type");
    }
    void refusesWhatIsNoMessage()
    {
        QFETCH(QByteArray, body);
        QFETCH(QString, text);
        const auto answer = m_bench->ask("p", "/api/v1/write", "POST", body.toStdString());
        QCOMPARE(QString::fromStdString(answer.body), text + "\n");
        QCOMPARE(answer.status, 400);
        QCOMPARE(answer.headers.value("Content-Type"), std::string("text/plain; charset=utf-8"));
    }

    void takesWhatIsUnknown_data()
    {
        QTest::addColumn<QByteArray>("message");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("bytes") << QByteArray::fromStdString(wire::bytes(15, "a"));
        QTest::newRow("group") << QByteArray::fromStdString(wire::tag(15, 3) + wire::number(1, 1) + wire::tag(15, 4));
        QTest::newRow("metadata") << QByteArray::fromStdString(
            wire::bytes(3, wire::number(1, 1) + wire::bytes(2, "up") + wire::bytes(4, "help") + wire::bytes(5, "unit")));
        QTest::newRow("labels alone") << QByteArray::fromStdString(wire::series({{"__name__", "up"}}, none));
        QTest::newRow("no labels and no samples") << QByteArray::fromStdString(wire::series({}, none));
    }
    void takesWhatIsUnknown()
    {
        QFETCH(QByteArray, message);
        const auto answer = write(message.toStdString());
        QCOMPARE(answer.status, 204);
        QVERIFY(answer.body.empty());
        QVERIFY(!answer.headers.find("Content-Type"));
    }

    void takesSamples()
    {
        const double nan = std::numeric_limits<double>::quiet_NaN(), inf = std::numeric_limits<double>::infinity();
        const std::string sent = wire::series({{"__name__", "a"}, {"x", "1"}}, {{m_now - 2000, 1}, {m_now - 1000, 2.5}})
            + wire::series({{"x", "1"}, {"__name__", "unsorted"}}, {{m_now, inf}})
            + wire::series({{"__name__", "b"}, {"x", ""}}, {{m_now, nan}})
            + wire::series({{"no name", "but a blank"}}, {{m_now, 3}});
        QCOMPARE(write(sent).status, 204);
        m_bench->pass(1s);
        QCOMPARE(m_bench->query("p", "a"), QStringList(R"(a{x="1"} 2.5)"));
        QCOMPARE(m_bench->query("p", "unsorted"), QStringList(R"(unsorted{x="1"} +Inf)"));
        QCOMPARE(m_bench->query("p", "b"), QStringList("b NaN"));
        QCOMPARE(QString::fromStdString(m_bench->ask("p", "/api/v1/labels").body),
            QString(R"({"status":"success","data":["__name__","no name","x"]})"));
    }

    void refusesSamples_data()
    {
        QTest::addColumn<QByteArray>("labels");
        QTest::addColumn<qint64>("age");
        QTest::addColumn<double>("value");
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("text");
        const auto row = [](const char* name, const wire::Labels& pairs, qint64 age, double value, int status, const char* text) {
            QTest::newRow(name) << QByteArray::fromStdString(wire::labels(pairs)) << age << value << status << text;
        };
        const wire::Labels known{{"__name__", "a"}};
        row("the same again", known, 0, 1, 204, "");
        row("another value", known, 0, 2, 400, "duplicate sample for timestamp\n");
        row("older", known, 1, 1, 400, "out of order sample\n");
        row("older than half a chunk", known, hour + 1, 1, 400, "out of bounds\n");
        row("a new series, older", {{"__name__", "b"}}, hour, 1, 204, "");
        row("a new series, too old", {{"__name__", "b"}}, hour + 1, 1, 400, "out of bounds\n");
        row("future", {{"__name__", "b"}}, -24 * hour, 1, 204, "");
        row("no labels", {}, -1, 1, 500, "empty labelset: invalid sample\n");
        row("no values", {{"x", ""}}, -1, 1, 500, "empty labelset: invalid sample\n");
        row("no labels, too old", {}, 2 * hour, 1, 400, "out of bounds\n");
        row("a name twice", {{"x", "1"}, {"__name__", "b"}, {"x", "1"}}, -1, 1, 500,
            "label name \"x\" is not unique: invalid sample\n");
        row("a name twice, once empty", {{"x", "1"}, {"__name__", "b"}, {"x", ""}}, -1, 1, 204, "");
        row("impossible names", {{"__name__", "a b"}, {"x-y", "1"}, {"", "2"}}, -1, 1, 204, "");
    }
    void refusesSamples()
    {
        QFETCH(QByteArray, labels);
        QFETCH(qint64, age);
        QFETCH(double, value);
        QFETCH(int, status);
        QFETCH(QString, text);
        QCOMPARE(write(wire::series({{"__name__", "a"}}, {{m_now, 1}})).status, 204);
        const std::string sample = wire::bytes(2, wire::real(1, value) + wire::number(2, m_now - age));
        const auto answer = write(wire::bytes(1, labels.toStdString() + sample));
        QCOMPARE(QString::fromStdString(answer.body), text);
        QCOMPARE(answer.status, status);
    }

    /// Late samples have a window. 2.42 answers 500 to what is older, so that the sender tries again and again.
    void tooOldForTheWindow()
    {
        const std::string config = emptyConfig + std::string("\nstorage: {tsdb: {out_of_order_time_window: 10m}}\n");
        for (const auto& [name, release, status] :
            {std::tuple("a", "2.42", 500), std::tuple("b", "2.53", 400), std::tuple("c", "3.5", 400)}) {
            auto options = like(release);
            options.enableRemoteWriteReceiver = true;
            QVERIFY(m_bench->prometheus(name, {{"prometheus.yml", config}}, options));
            const auto send = [&, node = name](std::int64_t t) {
                return m_bench->ask(node, "/api/v1/write", "POST", wire::body(wire::series({{"__name__", "a"}}, {{t, 1}})),
                    "application/x-protobuf");
            };
            QCOMPARE(send(m_now).status, 204);
            const auto late = send(m_now - 2 * 60 * 60 * 1000);
            QCOMPARE(QString::fromStdString(late.body), QString("too old sample\n"));
            QCOMPARE(late.status, status);
        }
    }

    void keepsNothingOfARefusedRequest()
    {
        QCOMPARE(write(wire::series({{"__name__", "a"}}, {{m_now, 1}})).status, 204);
        const auto answer = write(wire::series({{"__name__", "b"}}, {{m_now, 1}})
            + wire::series({{"__name__", "a"}}, {{m_now - 1, 1}}) + wire::series({{"__name__", "c"}}, {{m_now, 1}}));
        QCOMPARE(answer.status, 400);
        m_bench->pass(1s);
        QCOMPARE(m_bench->query("p", R"({__name__=~".+"})"), QStringList("a 1"));
    }

    void theFirstOfTwoInOneRequestStays()
    {
        const auto answer = write(wire::series({{"__name__", "a"}}, {{m_now, 1}, {m_now, 2}, {m_now - 1, 3}}));
        QCOMPARE(answer.status, 204);
        m_bench->pass(1s);
        QCOMPARE(m_bench->query("p", "a"), QStringList("a 1"));
        QCOMPARE(m_bench->query("p", "count_over_time(a[1h])"), QStringList("{} 1"));
    }

    void endsWithAStalenessMarker()
    {
        const auto stale = std::bit_cast<double>(std::uint64_t{0x7ff0000000000002});
        QCOMPARE(write(wire::series({{"__name__", "a"}}, {{m_now - 1, 1}, {m_now, stale}})).status, 204);
        m_bench->pass(1s);
        QCOMPARE(m_bench->query("p", "a"), QStringList());
        QCOMPARE(m_bench->query("p", "count_over_time(a[1h])"), QStringList("{} 1"));
    }

    void refusesNativeHistograms()
    {
        const std::string histogram = wire::bytes(4, wire::number(1, 3) + wire::number(15, m_now));
        const auto answer = write(wire::series({{"__name__", "a"}}, {{m_now, 1}}, histogram));
        QCOMPARE(QString::fromStdString(answer.body), QString("native histograms are disabled\n"));
        QCOMPARE(answer.status, 500);
        m_bench->pass(1s);
        QCOMPARE(m_bench->query("p", "a"), QStringList());
    }

    void isThereOnlyWhenAskedFor()
    {
        QVERIFY(m_bench->prometheus("closed", {{"prometheus.yml", emptyConfig}}).has_value());
        const auto answer = m_bench->ask("closed", "/api/v1/write", "POST", wire::body(""));
        QCOMPARE(answer.status, 404);
        QVERIFY(answer.body.starts_with("remote write receiver needs to be enabled"));
        prometheus::Options old{prometheus::defaultRelease()};
        old.features = {"promql-at-modifier,remote-write-receiver"};
        QVERIFY(m_bench->prometheus("old", {{"prometheus.yml", emptyConfig}}, old).has_value());
        QCOMPARE(m_bench->ask("old", "/api/v1/write", "POST", wire::body("")).status, 204);
        QCOMPARE(m_bench->ask("p", "/api/v1/write").status, 405);
    }
};

HALAB_TEST(RemoteWriteTest, "remote_write")
#include "remote_write_test.moc"
