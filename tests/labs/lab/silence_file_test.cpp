// Tests exporting silences to a file, validating such files, and importing them into an Alertmanager.

#include "base/json.h"
#include "lab/silence_file.h"
#include "support/registry.h"

#include <QTest>

#include <vector>

using namespace halab;

namespace {

constexpr char markedStart[] = R"([{"savedBy":"HA Lab",)";

std::string silenceJson(const std::string& id, const std::string& state)
{
    return "{\"id\":\"" + id + "\",\"status\":{\"state\":\"" + state +
        "\"},\"updatedAt\":\"2026-01-01T00:00:00.000Z\",\"comment\":\"new disks\",\"createdBy\":\"me\","
        "\"endsAt\":\"2026-01-01T02:00:00.000Z\",\"matchers\":[{\"isEqual\":true,\"isRegex\":false,\"name\":\"job\","
        "\"value\":\"app\"}],\"startsAt\":\"2026-01-01T00:00:00.000Z\"}";
}

/// A fake silences API that records each posted silence. It returns 404 if the silence has an ID, 400 if its comment is
/// "over", and 200 otherwise.
struct FakeSilencesApi {
    std::vector<json::Value> posted;

    lab::AlertmanagerRequestSender requestHandler()
    {
        return [this](const http::Request& request, const std::function<void(Result<http::Response>)>& respond) {
            posted.push_back(json::parse(request.body).value_or(json::Value{}));
            const auto& silence = posted.back();
            http::Response response;
            response.status = !silence["id"].text().empty() ? 404 : silence["comment"].text() == "over" ? 400 : 200;
            response.body = response.status == 400 ? "\"end time can't be in the past\"" : "{}";
            respond(response);
        };
    }
};

} // namespace

class SilenceFileTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void exportOmitsExpiredSilences()
    {
        const auto file =
            lab::exportSilences("[" + silenceJson("a", "active") + "," + silenceJson("b", "expired") + "]");
        QVERIFY(file);
        // After the mark, byte for byte as amtool 0.25 writes it.
        QCOMPARE(*file, markedStart + silenceJson("a", "active").substr(1) + "]\n");
        QCOMPARE(lab::countSilences(*file).value_or(0), std::size_t{1});
    }

    void rejectsInvalidSilenceFile_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("expectedText");
        QTest::newRow("empty") << " \n"
                               << "the file is empty";
        QTest::newRow("a picture") << "\x89PNG"
                                   << "the file is not valid JSON";
        QTest::newRow("one silence") << QString::fromStdString(silenceJson("a", "active"))
                                     << "does not contain a list of silences";
        QTest::newRow("a list of numbers") << "[1]"
                                           << "entry 1 of the file: it is not a silence";
        QTest::newRow("an alert") << R"([{"startsAt":"x","labels":{}}])"
                                  << "it has no “endsAt”";
        QTest::newRow("matches everything") << R"([{"startsAt":"x","endsAt":"y","matchers":[]}])"
                                            << "it has no matchers";
        QTest::newRow("half a matcher") << R"([{"startsAt":"x","endsAt":"y","matchers":[{"name":"a"}]}])"
                                        << "a matcher has no name or no value";
        QTest::newRow("too many") << QStringLiteral("[%1 1]").arg(QStringLiteral("1,").repeated(1000))
                                  << "at most 1000";
        QTest::newRow("too large") << QString(5 << 20, u' ') << "larger than 4 MiB";
    }

    void rejectsInvalidSilenceFile()
    {
        QFETCH(QString, file);
        QFETCH(QString, expectedText);
        const auto count = lab::countSilences(file.toStdString());
        QVERIFY(!count);
        QVERIFY2(QString::fromStdString(count.error().message).contains(expectedText), count.error().message.c_str());
    }

    /// Like amtool, the import first posts a silence with its old ID. If the Alertmanager does not know that ID, the
    /// import posts the silence again without an ID.
    void importRecreatesSilencesWithUnknownIds()
    {
        FakeSilencesApi alertmanager;
        auto expired = silenceJson("b", "active");
        expired.replace(expired.find("new disks"), 9, "over");
        std::optional<Result<lab::SilenceImportResult>> result;
        lab::importSilences(alertmanager.requestHandler(), "[" + silenceJson("a", "active") + "," + expired + "]",
            [&](Result<lab::SilenceImportResult> imported) { result = std::move(imported); });
        QVERIFY(result && *result);
        QCOMPARE((*result)->acceptedCount, std::size_t{1});
        QCOMPARE((*result)->rejections, std::vector<std::string>{"end time can't be in the past"});
        QCOMPARE(alertmanager.posted.size(), std::size_t{4});
        QCOMPARE(alertmanager.posted[0]["id"].text(), std::string("a"));
        QVERIFY(alertmanager.posted[1]["id"].isNull());
        QCOMPARE(alertmanager.posted[1]["matchers"].at(0)["value"].text(), std::string("app"));
    }

    void importStopsAtNetworkError()
    {
        int requestCount = 0;
        std::string errorMessage;
        const lab::AlertmanagerRequestSender unreachable =
            [&](const http::Request&, const std::function<void(Result<http::Response>)>& respond) {
                ++requestCount;
                respond(fail(ErrorKind::Network, "connection refused"));
            };
        lab::importSilences(unreachable, "[" + silenceJson("a", "active") + "," + silenceJson("b", "active") + "]",
            [&](const Result<lab::SilenceImportResult>& imported) {
                errorMessage = imported ? "" : imported.error().message;
            });
        QCOMPARE(errorMessage, std::string("connection refused"));
        QCOMPARE(requestCount, 1);
    }
};

HALAB_TEST(SilenceFileTest, "silence_file")
#include "silence_file_test.moc"
