// Compares how real and our Prometheus and Alertmanager handle minimal or malformed HTTP responses and redirects from
// targets and webhooks: target health, retries, redirect destinations and error messages.

#include "oracle/prometheus_pair.h"
#include "oracle/raw_server.h"
#include "support/raw_response_cases.h"
#include "support/real_time.h"

#include <QRegularExpression>

using namespace halab::test;

class HttpResponsesOracleTest : public QObject {
    Q_OBJECT

    /// Returns a scrape configuration with one job per case. The case index is the job's name and metrics path.
    static QByteArray makeScrapeConfig(qsizetype count, int port)
    {
        QByteArray text = "global: {scrape_interval: 5s, scrape_timeout: 5s}\nscrape_configs:\n";
        for (qsizetype i = 0; i < count; ++i)
            text += "- {job_name: '" + QByteArray::number(i) + "', metrics_path: /" + QByteArray::number(i) +
                ", static_configs: [{targets: ['127.0.0.1:" + QByteArray::number(port) + "']}]}\n";
        return text;
    }

    /// Returns the health and last error of each job, keyed by case index. Waits up to 90 s until all `count` jobs have
    /// a result. A scrape timeout does not count as a result, because a busy machine can cause it.
    static QMap<int, QByteArray> waitForTargetHealth(int port, qsizetype count)
    {
        QMap<int, QByteArray> found;
        eventually(
            [&] {
                found.clear();
                const auto list = http(port, "GET", "/api/v1/targets").json()["data"]["activeTargets"].toArray();
                for (const auto& value : list) {
                    const auto target = value.toObject();
                    const auto error = target["lastError"].toString();
                    if (target["health"] != "unknown" && !error.endsWith("deadline exceeded") &&
                        !error.endsWith("timeout"))
                        found[target["labels"]["job"].toString().toInt()] =
                            (target["health"].toString() + " " + error).toUtf8();
                }
                return found.size() == count;
            },
            90'000);
        return found;
    }

private Q_SLOTS:
    void scrapeResultsMatch()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs prometheus on the PATH, and halab");
        const RawServer server([](const RawRequest& request) {
            return QByteArray::fromStdString(rawResponseCases().at(request.path().mid(1).toUInt()).bytes);
        });
        const auto count = static_cast<qsizetype>(rawResponseCases().size());
        PrometheusPair pair;
        const auto startError = pair.start(makeScrapeConfig(count, server.port()), {});
        QVERIFY2(startError.isEmpty(), startError.constData());
        const auto real = waitForTargetHealth(pair.realPort, count), ours = waitForTargetHealth(pair.ourPort, count);
        QCOMPARE(real.size(), count);
        for (int i = 0; i < count; ++i)
            pair.compare(rawResponseCases()[static_cast<std::size_t>(i)].name, real[i], ours[i]);
        QCOMPARE(pair.different(), 0);
    }

    /// Compares the destination and headers of the first request after a redirect.
    void scrapeRedirectsMatch()
    {
        if (!PrometheusPair::isInstalled())
            QSKIP("needs prometheus on the PATH, and halab");
        const QByteArrayList locations{"/x", "x", "./x", "../x", "../../../x", ".", "..", "./", "/", "/a/./b/../c",
            "/a//b", "//", "?q=1", "?q=http://other/", "#part", "/login?rd=http://other:1/x", "x?a=b#c", "x:y", "./x:y",
            "ftp://HOST/x", "HTTP://HOST/up", "http://HOST", "http://HOST?q", "http://HOST/../a/../b", "http:///x",
            "http:x", "//HOST/y", "//HOST", "///x", "http://user:word@HOST/z", "http://localhost:PORT/z", "/sp ace",
            "/%20%2F%41", "/%zz", "/\xc3\xa4?\xc3\xa4", "/a;b=c,d", "/[x]", "/\"x\"", "http://HOST:x/", "http://[::1/",
            "http://a b/", "/x\x01", ":", "%", "/again"};
        // Only a redirected request has a Referer header. Paths start with /real or /ours to identify the client.
        QMap<QByteArray, QByteArray> followed;
        const RawServer server([&](const RawRequest& request) -> QByteArray {
            const auto host = request.header("Host"), referer = request.header("Referer");
            const auto number = request.path().split('/').value(2);
            if (referer.isEmpty() && request.path().endsWith("/file")) {
                auto location = locations.value(number.toInt());
                location.replace("HOST", host).replace("PORT", host.split(':').value(1));
                return "HTTP/1.1 302 Found\r\nContent-Length: 0\r\nLocation: " + location + "\r\n\r\n";
            }
            if (referer.endsWith("/file?old=1"))
                followed[referer.mid(referer.indexOf('/', 7))] = request.head;
            return request.path() == "/again"
                ? QByteArray("HTTP/1.1 302 Found\r\nContent-Length: 0\r\nLocation: /again\r\n\r\n")
                : QByteArray("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\na 1\n");
        });
        QByteArray text = "global: {scrape_interval: 5s, scrape_timeout: 5s}\nscrape_configs:\n";
        for (qsizetype i = 0; i < locations.size(); ++i)
            text += "- {job_name: '" + QByteArray::number(i) + "', metrics_path: /{who}/" + QByteArray::number(i) +
                "/file, params: {old: ['1']}, static_configs: [{targets: "
                "['127.0.0.1:" +
                QByteArray::number(server.port()) + "']}]}\n";
        PrometheusPair pair;
        const auto startError = pair.start(text, {});
        QVERIFY2(startError.isEmpty(), startError.constData());
        const auto real = waitForTargetHealth(pair.realPort, locations.size()),
                   ours = waitForTargetHealth(pair.ourPort, locations.size());
        QCOMPARE(real.size(), locations.size());
        const auto describeOutcome = [&](const QByteArray& side, const QByteArray& health, qsizetype i) {
            auto text =
                health + "\n" + followed.value("/" + side + "/" + QByteArray::number(i) + "/file?old=1", "nowhere");
            static const QRegularExpression agent("User-Agent: [^\r]*");
            return QString::fromLatin1(text.replace("/" + side + "/", "/WHO/"))
                .replace(agent, "User-Agent: A")
                .toLatin1();
        };
        for (qsizetype i = 0; i < locations.size(); ++i)
            pair.compare("Location: " + locations[i], describeOutcome("real", real[static_cast<int>(i)], i),
                describeOutcome("ours", ours[static_cast<int>(i)], i));
        QCOMPARE(pair.different(), 0);
    }

    /// Compares which responses count as a successful notification, and how each redirect status changes the POST.
    void webhookOutcomesMatch()
    {
        if (findInstalledProgram("prometheus-alertmanager").isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        std::vector<std::pair<QByteArray, QByteArray>> cases;
        for (const auto& response : rawResponseCases())
            cases.emplace_back(response.name, QByteArray::fromStdString(response.bytes));
        // Send "Connection: close": resending a body on a connection that is just closing causes a reset, which neither
        // program retries.
        for (const int status : {300, 301, 302, 303, 304, 305, 307, 308})
            for (const char* to : {"/to", "http://localhost:PORT/to"})
                cases.emplace_back("POST " + QByteArray::number(status) + " " + to,
                    "HTTP/1.1 " + QByteArray::number(status) +
                        " Elsewhere\r\nConnection: close\r\nContent-Length: 0\r\nLocation: " + to + "\r\n\r\n");
        const auto outcomes = [&](bool isReal) {
            QMap<QByteArray, QByteArray> followed; // keyed by the case index in the Referer header
            const RawServer server([&](const RawRequest& request) -> QByteArray {
                if (request.path() == "/to") {
                    auto head = request.head;
                    head.replace(request.header("User-Agent"), "A");
                    followed[request.header("Referer").split('/').value(3)] =
                        head + (request.body.isEmpty() ? "" : "with a body");
                    return "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
                }
                return QByteArray(cases.at(request.path().mid(1).toUInt()).second)
                    .replace("PORT", request.header("Host").split(':').value(1));
            });
            QByteArray routes = "route:\n  receiver: r0\n  group_wait: 1ms\n  group_interval: 1h\n  routes:\n",
                       receivers = "receivers:\n";
            for (std::size_t i = 0; i < cases.size(); ++i) {
                const auto number = QByteArray::number(i);
                routes += "  - {receiver: r" + number + ", continue: true}\n";
                receivers += "- {name: r" + number +
                    ", webhook_configs: [{url: 'http://127.0.0.1:" + QByteArray::number(server.port()) + "/" + number +
                    "', http_config: {basic_auth: {username: u, password: p}}}]}\n";
            }
            QTemporaryDir folder;
            writeFile(folder.filePath("am.yml"), routes + receivers);
            const int port = freePort();
            QStringList arguments{"--config.file=am.yml", "--storage.path=data", "--web.listen-address=" + local(port),
                "--cluster.listen-address=", "--log.level=debug", "--web.external-url=http://am.example"};
            if (!isReal)
                arguments.prepend("alertmanager");
            Program program(
                isReal ? findInstalledProgram("prometheus-alertmanager") : ourProgram(), arguments, folder.path());
            QMap<int, QByteArray> found;
            if (!program.isReady(port))
                return found;
            post(port, "/api/v2/alerts", R"([{"labels":{"alertname":"Down"},"startsAt":"2026-01-01T00:00:00Z"}])");
            static const QRegularExpression receiver("(?:receiver=|err=\")r(\\d+)[ /]"),
                error(" err=(\"(?:[^\"\\\\]|\\\\.)*\"|\\S+)");
            const bool areAllDone = eventually([&] {
                for (const auto& line : program.log().split('\n')) {
                    const auto number = receiver.match(QString::fromUtf8(line));
                    if (!number.hasMatch() || found.contains(number.captured(1).toInt()))
                        continue;
                    if (line.contains("Notify success"))
                        found[number.captured(1).toInt()] = "sent";
                    else if (line.contains("Notify attempt failed") || line.contains("Notify for alerts failed"))
                        found[number.captured(1).toInt()] = error.match(QString::fromUtf8(line)).captured(1).toUtf8();
                }
                return found.size() == static_cast<qsizetype>(cases.size());
            });
            if (!areAllDone)
                return QMap<int, QByteArray>();
            for (auto& outcome : found)
                outcome.replace(":" + QByteArray::number(server.port()), ":PORT");
            for (auto it = followed.begin(); it != followed.end(); ++it)
                found[it.key().toInt()] += "\n" + it.value().replace(":" + QByteArray::number(server.port()), ":PORT");
            return found;
        };
        const auto real = outcomes(true);
        const auto ours = outcomes(false);
        PrometheusPair differences;
        for (std::size_t i = 0; i < cases.size(); ++i)
            differences.compare(cases[i].first, real.value(static_cast<int>(i), "neither sent nor failed"),
                ours.value(static_cast<int>(i), "neither sent nor failed"));
        QVERIFY(!real.isEmpty());
        QCOMPARE(differences.different(), 0);
    }
};

HALAB_REAL_TIME_TEST(HttpResponsesOracleTest, "answers")
#include "answers_test.moc"
