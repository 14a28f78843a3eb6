// Tests how a complete Alertmanager differs between emulated releases: API, limits, metrics and startup. The expected
// values were observed in the real programs.

#include "alertmanager/server_world.h"

#include <array>

using namespace halab::test::servers;

class ReleasesApiTest : public QObject {
    Q_OBJECT

    static constexpr const char* releases[] = {"0.25", "0.28", "0.33"};

    /// Replaces backticks with double quotes. Needed because moc cannot parse raw strings with an odd number of quotes.
    static std::string json(std::string text)
    {
        std::ranges::replace(text, '`', '"');
        return text;
    }
    static QByteArray formatStatusAndBody(const halab::http::Response& response)
    {
        return QByteArray::number(response.status) + " " + QByteArray::fromStdString(response.body).trimmed();
    }

private Q_SLOTS:
    void respondsLikeSelectedRelease_data()
    {
        QTest::addColumn<QByteArray>("release");
        QTest::addColumn<QByteArray>("request");
        QTest::addColumn<QByteArray>("body");
        /// The expected start of the response, which is formatted as "<status code> <body>".
        QTest::addColumn<QByteArray>("expectedResponse");
        const auto addRows = [](const char* name, const char* request, const std::string& body,
                                 const std::array<std::string, std::size(releases)>& responses) {
            auto response = responses.begin();
            for (const char* release : releases)
                QTest::addRow("%s, %s", name, release)
                    << QByteArray(release) << QByteArray(request) << QByteArray::fromStdString(body)
                    << QByteArray::fromStdString(*response++);
        };
        const std::string goneResponse = json("410 {`status`:`deprecated`,`error`:`The Alertmanager v1 API");
        addRows("API v1", "GET /api/v1/receivers", "",
            {json("200 {`status`:`success`,`data`:[`hook`]}"), goneResponse, goneResponse});
        addRows("an unknown silence ends", "DELETE /api/v2/silence/11111111-1111-4111-8111-111111111111", "",
            {"500 \"silence not found\"", "404 ", "404 "});
        addRows("receivers", "GET /api/v2/receivers", "",
            {json("200 [{`name`:`hook`}]"), json("200 [{`name`:`hook`}]"),
                json("200 [{`labels`:{`name`:`hook`},`name`:`hook`}]")});
        addRows("receivers by labels", "GET /api/v2/receivers?receiver_matchers=name%3D%22other%22", "",
            {json("200 [{`name`:`hook`}]"), json("200 [{`name`:`hook`}]"), "200 []"});
        addRows("a bad silence", "POST /api/v2/silences",
            json("{`matchers`:[{`name`:`a`,`value`:`(`,`isRegex`:true}],`startsAt`:`2099-01-01T00:00:00Z`,`endsAt`:`"
                 "2099-01-02T00:00:00Z`,`createdBy`:`m`,`comment`:`c`}"),
            {"400 \"silence invalid: invalid label matcher 0: invalid reg",
                "400 \"invalid silence: invalid label matcher 0: invalid reg",
                "400 \"invalid silence: invalid label matcher 0 in set 0: invalid reg"});
        addRows("two bad alerts", "POST /api/v2/alerts", json("[{`labels`:{}},{`labels`:{}}]"),
            {"400 \"at least one label pair required; at least one label pair required\"",
                "400 \"at least one label pair required; at least one label pair required\"",
                "400 \"at least one label pair required\\nat least one label pair required\""});
        addRows("a label in UTF-8", "POST /api/v2/alerts", json("[{`labels`:{`föö bar`:`x`}}]"),
            {"400 \"invalid label set: invalid name", "200 ", "200 "});
        addRows("a filter with braces", "GET /api/v2/alerts?filter=a%3D%7Bb%7D", "",
            {"200 []", "400 \"unexpected open or close brace: a={b}\"",
                "400 \"unexpected open or close brace: a={b}\""});
    }
    void respondsLikeSelectedRelease()
    {
        QFETCH(QByteArray, release);
        QFETCH(QByteArray, request);
        QFETCH(QByteArray, body);
        QFETCH(QByteArray, expectedResponse);
        AlertmanagerFixture lab;
        lab.likeRelease = release.toStdString();
        QVERIFY(lab.start("alertmanager-1"));
        const auto methodAndPath = request.split(' ');
        const auto response = lab.sendRequest(
            "alertmanager-1", methodAndPath[0].toStdString(), methodAndPath[1].toStdString(), body.toStdString());
        QVERIFY2(formatStatusAndBody(response).startsWith(expectedResponse), formatStatusAndBody(response).constData());
        const bool isV2Request = request.contains("/api/v2/");
        QCOMPARE(response.headers.value("Cache-Control") == "no-store", isV2Request && release != "0.25");
        const auto status = lab.getJson("alertmanager-1", "/api/v2/status");
        QVERIFY(status["versionInfo"]["version"].text().starts_with(release.toStdString() + "."));
    }

    /// A silence keeps its annotations even when it is updated on a release that does not support them.
    void preservesSilenceAnnotationsAcrossReleases()
    {
        AlertmanagerFixture lab;
        lab.likeRelease = "0.33";
        QVERIFY(lab.start("alertmanager-1"));
        lab.likeRelease = "0.25";
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        const auto now = lab.world->now(); // a different start time would create a new silence
        const auto post = [&](const std::string& node, const std::string& extraFields) {
            const auto body = json(
                "{`matchers`:[{`name`:`a`,`value`:`b`,`isRegex`:false}],`createdBy`:`me`,`comment`:`c`,`startsAt`:`" +
                halab::formatRfc3339Nano(now) + "`,`endsAt`:`" + halab::formatRfc3339Nano(now + 1h) + "`" +
                extraFields + "}");
            return halab::json::parse(lab.sendRequest(node, "POST", "/api/v2/silences", body).body)
                .value()["silenceID"]
                .text();
        };
        const auto id = post("alertmanager-1", ",`annotations`:{`ticket`:`12`}");
        lab.wait(5s);
        QVERIFY(lab.getJson("alertmanager-2", "/api/v2/silence/" + id)["annotations"].isNull());
        QCOMPARE(post("alertmanager-2", ",`id`:`" + id + "`"), id);
        lab.wait(5s);
        QCOMPARE(
            lab.getJson("alertmanager-1", "/api/v2/silence/" + id)["annotations"]["ticket"].text(), std::string("12"));
        QCOMPARE(post("alertmanager-1", ",`id`:`" + id + "`,`annotations`:{}"), id);
        QVERIFY(lab.getJson("alertmanager-1", "/api/v2/silence/" + id)["annotations"].isNull());
    }

    void alertGroupsReportMutingTimeInterval()
    {
        AlertmanagerFixture lab;
        lab.likeRelease = "0.33";
        QVERIFY(lab.start("alertmanager-1", {},
            "route: {receiver: hook, routes: [{matchers: [a=b], mute_time_intervals: [always]}]}\nreceivers: [{name: "
            "hook}]\n"
            "time_intervals: [{name: always, time_intervals: [{months: ['1:12']}]}]\n"));
        lab.sendRequest(
            "alertmanager-1", "POST", "/api/v2/alerts", json("[{`labels`:{`a`:`b`}},{`labels`:{`a`:`c`}}]"));
        const auto groups = lab.getJson("alertmanager-1", "/api/v2/alerts/groups");
        QCOMPARE(groups.size(), std::size_t{2});
        QStringList alertStates;
        for (std::size_t i = 0; i < groups.size(); ++i) {
            const auto& alert = groups.at(i)["alerts"].at(0);
            alertStates << QString::fromStdString(alert["labels"]["a"].text() + " " + alert["status"]["state"].text() +
                " " + alert["status"]["mutedBy"].at(0).text());
        }
        alertStates.sort();
        QCOMPARE(alertStates.join(", "), QString("b suppressed always, c active "));
        QCOMPARE(lab.getJson("alertmanager-1", "/api/v2/alerts/groups?muted=false").size(), std::size_t{1});
        QCOMPARE(lab.getJson("alertmanager-1", "/api/v2/alerts").at(0)["status"]["mutedBy"].size(), std::size_t{0});
    }

    void enforcesSilenceAndAlertLimits()
    {
        AlertmanagerFixture lab;
        lab.likeRelease = "0.33";
        lab.adjustOptions = [](Options& options) {
            options.silencesMax = 2;
            options.silenceBytesMax = 400;
            options.alertsPerName = 2;
            options.logSilences = true;
        };
        QVERIFY(lab.start("alertmanager-1"));
        const auto first = lab.createSilence("alertmanager-1");
        QVERIFY(!lab.createSilence("alertmanager-1", json("`name`:`a`,`value`:`b`")).empty());
        QCOMPARE(lab.eventsOfKind(halab::kind::log).back().fieldText("msg"), std::string("create silence"));
        QVERIFY2(
            lab.createSilence("alertmanager-1", json("`name`:`a`,`value`:`c`")).empty(), "the third one is refused");
        QCOMPARE(lab.sendRequest("alertmanager-1", "DELETE", "/api/v2/silence/" + first).status, 200);
        QVERIFY2(lab.createSilence("alertmanager-1").empty(), "an expired one makes no room");

        for (const char* instance : {"1", "2", "3", "1"})
            QCOMPARE(lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts",
                            json(std::string("[{`labels`:{`alertname`:`Down`,`instance`:`") + instance + "`}}]"))
                         .status,
                200);
        QCOMPARE(lab.getJson("alertmanager-1", "/api/v2/alerts").size(), std::size_t{2});
        const auto metricsText = lab.sendRequest("alertmanager-1", "GET", "/metrics").body;
        for (const char* line : {"alertmanager_alerts_limited_total 1\n", "alertmanager_alerts_per_alert_limit 2\n",
                 "alertmanager_alerts{state=\"unprocessed\"} 2\n", "alertmanager_silences_state_size 2\n"})
            QVERIFY2(metricsText.contains(line), line);
    }

    /// The error for a flag of a later release names the release that introduced it.
    void rejectsFlagsOfLaterReleases_data()
    {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("unknown")
            << "--dispatch.start-delay=4s"
            << "unknown long flag '--dispatch.start-delay': it is known since 0.30, start with --like=0.33";
        QTest::newRow("still unknown")
            << "--like=0.28 --log.silences"
            << "unknown long flag '--log.silences': it is known since 0.32, start with --like=0.33";
        QTest::newRow("known") << "--like=0.33 --dispatch.start-delay=4s --log.silences --auto-gomemlimit.ratio=0.5"
                               << "";
        QTest::newRow("known to 0.28") << "--silences.max-silences=3 --like=0.28 --log.level=INFO"
                                       << "";
    }
    void rejectsFlagsOfLaterReleases()
    {
        QFETCH(QString, arguments);
        QFETCH(QString, expectedError);
        Options options{defaultRelease()};
        halab::Flags flags("alertmanager", "");
        bindFlags(flags, options);
        std::vector<std::string> argumentList;
        for (const auto& argument : arguments.split(' '))
            argumentList.push_back(argument.toStdString());
        QVERIFY(flags.parse(argumentList));
        const auto checked = checkRelease(options);
        QCOMPARE(checked ? QString() : QString::fromStdString(checked.error().message), expectedError);
    }

    /// Every release fails to start with an invalid configuration. Earlier releases still write the silences file, but
    /// 0.33 does not.
    void failsToStartWithInvalidConfig()
    {
        for (const auto* like : releases) {
            AlertmanagerFixture lab;
            QVERIFY(lab.start("alertmanager-1"));
            lab.likeRelease = like;
            QVERIFY(!lab.start("alertmanager-2", "alertmanager-1", "route: {}"));
            QCOMPARE(lab.world->host("alertmanager-2")->disk().exists("/alertmanager/silences"),
                std::string(like) != "0.33");
        }
    }

    /// Upgrading one member at a time sends no duplicate notification and loses no silence.
    void rollingUpgradePreservesState()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        lab.wait(5s);
        const auto silence = lab.createSilence("alertmanager-1", json("`name`:`alertname`,`value`:`Quiet`"));
        lab.postAlertToBothNodes();
        lab.wait(60s);
        QCOMPARE(lab.notifications.size(), std::size_t{1});
        lab.likeRelease = "0.33";
        for (const std::string name : {"alertmanager-1", "alertmanager-2"}) {
            const std::string other = name == "alertmanager-1" ? "alertmanager-2" : "alertmanager-1";
            QVERIFY(lab.stop(name));
            QVERIFY(lab.start(name, other));
            lab.postAlertToBothNodes();
            lab.wait(40s);
            QCOMPARE(lab.silenceState(name, silence), std::string("active"));
        }
        QCOMPARE(lab.notifications.size(), std::size_t{1});
    }
};

HALAB_TEST(ReleasesApiTest, "releases_api")
#include "releases_api_test.moc"
