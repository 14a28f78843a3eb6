// Posts irregular JSON as scripts produce it: keys in the wrong case or duplicated, empty timestamps, nulls and
// malformed bodies. Real Alertmanager and ours must return the same response and store the same data.

#include "oracle/processes.h"
#include "support/registry.h"

#include <QRegularExpression>

#include <array>

using namespace halab::test;

namespace json_bodies {

constexpr char pastTimestamp[] = "2021-01-01T00:00:00Z";
constexpr char futureTimestamp[] = "2031-01-01T00:00:00Z";

/// Returns request body templates. The test replaces NAME with a unique alert name, LABELS with its labels, and PAST
/// and FUTURE with timestamps.
const QByteArrayList& alertBodies()
{
    static const QByteArrayList bodies = [] {
        QByteArrayList out;
        for (const char* members : {"LABELS", "LABELS,'EndsAt':PAST", "LABELS,'endsat':PAST", "LABELS,'endsAt':''",
                 "LABELS,'startsAt':''", "LABELS,'startsAt':null,'endsAt':null",
                 "LABELS,'endsAt':'0001-01-01T00:00:00Z'", "LABELS,'startsAt':'0001-01-01T00:00:00Z'",
                 "LABELS,'startsAt':'1970-01-01T00:00:00Z'", "LABELS,'startsAt':' '", "LABELS,'startsAt':0",
                 "LABELS,'startsAt':'0'", "LABELS,'startsAt':'2021-01-01'", "LABELS,'startsAt':'2021-01-01 00:00:00'",
                 "LABELS,'startsAt':'2021-01-01T00:00:00'", "LABELS,'startsAt':'2021-01-01T00:00:00+0100'",
                 "LABELS,'endsAt':PAST,'EndsAt':FUTURE", "LABELS,'EndsAt':PAST,'endsAt':FUTURE",
                 "LABELS,'endsAt':PAST,'endsAt':FUTURE", "LABELS,'endsAt':PAST,'endsAt':null",
                 "LABELS,'endsAt':PAST,'endsAt':''", "LABELS,'GeneratorUrl':'http://x/'", "LABELS,'generatorURL':''",
                 "LABELS,'generatorURL':null", "LABELS,'generatorURL':5",
                 "LABELS,'generatorURL':'http://a','generatorurl':'http://b'", "'Labels':{'alertname':'NAME'}",
                 "'LABELS':{'alertname':'NAME'},'labels':{'a':'b'}", "LABELS,'Labels':null",
                 "'labels':null,'Labels':{'alertname':'NAME'}", "'label\\u017f':{'alertname':'NAME'}",
                 "'label\xc5\xbf':{'alertname':'NAME'}", "'labels':{'alertname':'NAME','Alertname':'x'}",
                 "'labels':{'alertname':'NAME','a':null}", "'labels':{'alertname':'NAME','a':''}",
                 "'labels':{'alertname':'NAME','a':5}", "'labels':{'alertname':'NAME','a':'1','a':'2'}",
                 "'labels':{'alertname':'NAME','a':'\xff'}", "'labels':{'alertname':'NAME','a':'\xed\xa0\x80'}",
                 "'labels':{}", "'labels':[]", "'labels':'x'", "", "LABELS,'Annotations':{'a':'b'}",
                 "LABELS,'annotations':{'a':'b'},'Annotations':{'c':'d'}", "LABELS,'annotations':null",
                 "LABELS,'annotations':{'a':5}", "LABELS,'annotations':{'a':null}",
                 "LABELS,'annotations':{'a':'\\ud800'}", "LABELS,'status':{'state':'active'},'updatedAt':'x'",
                 "LABELS,'startsAt':FUTURE,'endsAt':PAST"})
            out << "[{" + QByteArray(members) + "}]";
        for (const char* body : {"", "null", "{}", "{LABELS}", "[]", " ", "[{LABELS}] x", "[{LABELS}]]", "[{LABELS}],",
                 "\xef\xbb\xbf[{LABELS}]", "[{LABELS}", "[{LABELS},]", "[5]", "['a']", "[[]]", "{'alerts':[{LABELS}]}",
                 "[{]", "// c\n[{LABELS}]", "alerts=[{LABELS}]", "[{LABELS}]\n\n", "[{'labels':{'alertname':'\x01'}}]",
                 "[-]", "[01]"})
            out << body;
        return out;
    }();
    return bodies;
}

const QByteArrayList& silenceBodies()
{
    static const QByteArrayList bodies = [] {
        const QList<QPair<QByteArray, QByteArray>> fields{{"comment", "'c'"}, {"createdBy", "'me'"},
            {"startsAt", "PAST"}, {"endsAt", "FUTURE"}, {"matchers", "[{'name':'a','value':'b','isRegex':false}]"}};
        const auto without = [&](const QByteArray& omitted) {
            QByteArray text;
            for (const auto& [name, value] : fields)
                text += name == omitted ? "" : "'" + name + "':" + value + ",";
            return text;
        };
        QByteArrayList out;
        for (const auto& [name, value] : fields) {
            const auto capital = name.left(1).toUpper() + name.mid(1);
            for (const QByteArray& member :
                QByteArrayList{"'" + capital + "':" + value, "'" + name.toUpper() + "':" + value, "'x':0",
                    "'" + name + "':null", "'" + name + "':''", "'" + name + "':5", "'" + name + "':[]",
                    "'" + name + "':{}", "'" + name + "':" + value + ",'" + capital + "':null"})
                out << "{" + without(name) + member + "}";
        }
        for (const char* matcher : {"{}", "{'Name':'a','Value':'b','IsRegex':false}", "{'name':'a','value':'b'}",
                 "{'name':'a','value':'b','isRegex':null}", "{'name':'a','value':'b','isRegex':'false'}",
                 "{'name':'a','value':5,'isRegex':false}", "{'name':'a','value':'b','isregex':true,'ISEQUAL':false}",
                 "{'name':'a','Name':'c','value':'b','isRegex':false}",
                 "{'name':'a','value':'b','i\xc5\xbfRegex':true}", "['a']", "'a=b'"})
            out << "{" + without("matchers") + "'matchers':[" + matcher + "]}";
        out << "{" + without("") + "'Id':'y'}"
            << "{" + without("") + "'id':null} x"
            << "[]"
            << "null"
            << "";
        return out;
    }();
    return bodies;
}

/// A real Alertmanager (index 0) and ours (index 1) with the same minimal configuration.
struct JsonBodyServers {
    QTemporaryDir folder;
    std::array<int, 2> ports{freePort(), freePort()};
    std::array<std::unique_ptr<Program>, 2> programs;

    bool start()
    {
        const auto file = folder.filePath("alertmanager.yml");
        writeFile(file, "route: {receiver: r, group_wait: 1h}\nreceivers: [{name: r}]\n");
        for (std::size_t i = 0; i < 2; ++i) {
            QStringList arguments{"--config.file=" + file, "--storage.path=" + folder.filePath(QString::number(i)),
                "--web.listen-address=" + local(ports[i]), "--cluster.listen-address="};
            if (i == 1)
                arguments.prepend("alertmanager");
            programs[i] = std::make_unique<Program>(
                i == 0 ? findInstalledProgram("prometheus-alertmanager") : ourProgram(), arguments);
        }
        return programs[0]->isReady(ports[0]) && programs[1]->isReady(ports[1]);
    }
};

/// Replaces timestamps from 2024 to 2030 with "NOW", and UUIDs with "ID". pastTimestamp and futureTimestamp lie outside
/// that range and are left unchanged.
QByteArray maskCurrentTimesAndIds(const QByteArray& text)
{
    QString out = QString::fromUtf8(text);
    static const QRegularExpression now("20(2[4-9]|30)-[0-9]{2}-[0-9]{2}T[0-9:.]+Z");
    static const QRegularExpression id("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}");
    return out.replace(now, "NOW").replace(id, "ID").toUtf8();
}

} // namespace json_bodies

using namespace json_bodies;

class JsonBodiesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        QVERIFY(m_servers.start());
    }

    void handlesIrregularJsonLikeUpstream_data()
    {
        QTest::addColumn<QByteArray>("target");
        QTest::addColumn<QByteArrayList>("bodies");
        QTest::newRow("alerts") << QByteArray("/api/v2/alerts") << alertBodies();
        QTest::newRow("alerts of v1") << QByteArray("/api/v1/alerts") << alertBodies();
        QTest::newRow("silences") << QByteArray("/api/v2/silences") << silenceBodies();
        QTest::newRow("silences of v1") << QByteArray("/api/v1/silences") << silenceBodies();
    }

    void handlesIrregularJsonLikeUpstream()
    {
        QFETCH(QByteArray, target);
        QFETCH(QByteArrayList, bodies);
        for (auto body : bodies) {
            const auto name = "A" + QByteArray::number(++m_alertNameCounter) + "x";
            body.replace("LABELS}", "'labels':{'alertname':'NAME'}}")
                .replace("LABELS,", "'labels':{'alertname':'NAME'},");
            body.replace("NAME", name)
                .replace("PAST", QByteArray("'") + pastTimestamp + "'")
                .replace("FUTURE", QByteArray("'") + futureTimestamp + "'");
            body.replace('\'', '"');
            const auto real = postAndReadBack(m_servers.ports[0], target, body, name),
                       ours = postAndReadBack(m_servers.ports[1], target, body, name);
            QVERIFY2(real == ours, (body + "\n  theirs: " + real + "\n  ours:   " + ours).constData());
        }
    }

private:
    /// Posts `body` to `target`. Returns the response followed by what the server stored: the alert `name`, or all
    /// unexpired silences. Current times and IDs are masked. The silences are then expired, so that they do not affect
    /// the next call.
    static QByteArray postAndReadBack(
        int port, const QByteArray& target, const QByteArray& body, const QByteArray& name)
    {
        const auto response = post(port, target, body);
        auto out = QByteArray::number(response.status) + " " + response.body.trimmed();
        if (target.endsWith("alerts"))
            return maskCurrentTimesAndIds(
                out + withoutUpdatedAt(http(port, "GET", "/api/v2/alerts?filter=alertname=" + name).body));
        for (const auto& item : http(port, "GET", "/api/v2/silences").json().array()) {
            auto silence = item.toObject();
            if (silence["status"].toObject()["state"] == "expired")
                continue;
            const auto id = silence.take("id").toString().toUtf8();
            out += " " + QJsonDocument(silence).toJson(QJsonDocument::Compact);
            http(port, "DELETE", "/api/v2/silence/" + id);
        }
        return maskCurrentTimesAndIds(out);
    }

    static QByteArray withoutUpdatedAt(const QByteArray& alerts)
    {
        QJsonArray out;
        for (const auto& item : QJsonDocument::fromJson(alerts).array()) {
            auto alert = item.toObject();
            alert.remove("updatedAt");
            out << alert;
        }
        return QJsonDocument(out).toJson(QJsonDocument::Compact);
    }

    JsonBodyServers m_servers;
    int m_alertNameCounter = 0;
};

HALAB_TEST(JsonBodiesTest, "json_bodies")
#include "json_bodies_test.moc"
