// Tests Alertmanager 0.34 and later releases. The expected values come from upstream's source code, not from running
// it.

#include "alertmanager/config/config.h"
#include "alertmanager/notify/templates.h"
#include "alertmanager/server_world.h"

#include <QTest>

class NewestAlertmanagerTest : public QObject {
    Q_OBJECT

    using Lab = halab::test::servers::AlertmanagerFixture;

    /// A fixture whose webhook responds with `status` and stores the last request body.
    struct NewestReleaseLab : Lab {
        std::string lastWebhookBody;
        int status = 200;
        std::unique_ptr<halab::http::Server> recordingWebhook =
            *halab::http::Server::listen(webhookHost, {.ip = {}, .port = 8081},
                [this](const halab::http::Request& request, const halab::http::Responder& responder) {
                    lastWebhookBody = request.body;
                    responder.send({.status = status, .headers = {}, .body = {}});
                });

        // Starts the Alertmanager "a" with the additional root route settings in `route`.
        halab::Status startWith(const std::string& route, const std::string& release = "0.34")
        {
            likeRelease = release;
            return start("a", {},
                "route: {receiver: desk, group_wait: 1s, " + route +
                    "}\nreceivers: [{name: desk, webhook_configs: [{url: 'http://webhook:8081/'}]}]\n");
        }
        void fireAlertAndWait()
        {
            sendRequest("a", "POST", "/api/v2/alerts", "[{\"labels\":{\"alertname\":\"Down\",\"shop\":\"east\"}}]");
            wait(std::chrono::seconds{20});
        }
        /// Returns the value of `field` in every log entry, one per line.
        std::string loggedValues(const char* field) const
        {
            std::string values;
            for (const auto& line : eventsOfKind(halab::kind::log))
                values += line.fieldText(field) + "\n";
            return values;
        }
    };

    static bool containsText(const std::string& text, const std::string& part) { return text.contains(part); }

private Q_SLOTS:
    static void rendersRouteLabels_data()
    {
        QTest::addColumn<std::string>("route");
        QTest::addColumn<std::string>("labels");
        QTest::addColumn<bool>("fails");
        const auto row = [](const char* name, const char* route, const char* labels, bool fails = false) {
            QTest::newRow(name) << std::string(route) << std::string(labels) << fails;
        };
        row("none", "", "{}");
        row("a template", "labels: {at: '{{ .CommonLabels.shop }} {{ .NotificationReason }}'}",
            "{\"at\":\"east unknown\"}");
        row("a child overrides one, and the other sees it",
            "labels: {a: root, b: 'to {{ routeLabels \"a\" }}{{ routeLabels \"none\" }}'}, routes: [{labels: {a: '{{ 1 "
            "}}'}}]",
            "{\"a\":\"1\",\"b\":\"to 1\"}");
        row("Join",
            "labels: {a: '{{ .CommonLabels.Values.Join \":\" }} {{ .CommonLabels.SortedPairs.Names.Join \"/\" }}'}",
            "{\"a\":\"Down:east alertname/shop\"}");
        row("Strings as []string", "labels: {a: '{{ (.CommonLabels.Remove .GroupLabels.Names).Values | join \"-\" }}'}",
            "{\"a\":\"Down-east\"}");
        row("a cycle", "labels: {a: '{{ routeLabels \"b\" }}', b: '{{ routeLabels \"a\" }}', c: ok}", "{\"c\":\"ok\"}",
            true);
        row("no template", "labels: {a: '{{ .', c: ok}", "{\"c\":\"ok\"}", true);
    }
    static void rendersRouteLabels()
    {
        QFETCH(std::string, route);
        QFETCH(std::string, labels);
        NewestReleaseLab lab;
        QVERIFY(lab.startWith(route));
        lab.fireAlertAndWait();
        QVERIFY2(containsText(lab.lastWebhookBody, "\"commonAnnotations\":{},\"routeLabels\":" + labels + ",\"ext"),
            lab.lastWebhookBody.c_str());
        const auto groups = lab.sendRequest("a", "GET", "/api/v2/alerts/groups").body;
        QVERIFY2(containsText(groups, "\"routeLabels\":" + labels + "}]"), groups.c_str());
        QTEST(containsText(lab.loggedValues("msg"), "failed to render route label"), "fails");
    }

    static void supportsNewTemplateFunctions_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("part");
        const auto row = [](const char* text, const char* part) { QTest::newRow(text) << text << part; };
        row("{{ routeLabels \"desk\" }} {{ .RouteLabels.desk }} [{{ routeLabels \"x\" }}]", "night night []");
        row("{{ toDate \"2006-01-02\" \"2024-02-29\" }}", "2024-02-29 00:00:00 +0000 UTC");
        row("{{ toDate \"2006-01-02T15:04:05Z07:00\" \"2024-02-29T01:02:03.5+01:30\" | tz \"UTC\" }}",
            "2024-02-28 23:32:03.5 +0000 UTC");
        row("{{ toDate \"Mon Jan _2 3:04PM 06\" \"Tue mar  5 12:30AM 99\" }}", "1999-03-05 00:30:00");
        row("{{ toDate \"2006-01-02\" \"soon\" }}", "0001-01-01 00:00:00");
        row("{{ mustToDate \"2006-01-02\" \"soon\" }}", "cannot parse \"soon\" as \"2006\"");
        row("{{ mustToDate \"2006-01-02\" \"2023-02-29\" }}", "day out of range");
        row("{{ mustToDate \"2006-01-02\" \"2023-13-01\" }}", "month out of range");
        row("{{ mustToDate \"2006\" \"2023!\" }}", "extra text: \"!\"");
        row("{{ base64encode \"~~~?\" }} {{ base64decode \"fn5-Pw==\" }}", "fn5-Pw== ~~~?");
    }
    static void supportsNewTemplateFunctions()
    {
        using namespace halab::alertmanager;
        QFETCH(QString, text);
        QFETCH(QString, part);
        MessageContext context;
        context.routeLabels = {{"desk", "night"}};
        const auto result = Templates::defaults(
            {newestRelease(),
                {}})->text(text.toStdString(), templateData(context, {}, halab::zeroTime, newestRelease()));
        const auto output = QString::fromStdString(result ? *result : result.error().message);
        QVERIFY2(output.contains(part), qPrintable(output));
    }

    static void filtersSilencesByState()
    {
        for (const auto& [release, active] : std::map<std::string, std::size_t>{{"0.33", 2}, {"0.34", 1}}) {
            NewestReleaseLab lab;
            QVERIFY(lab.startWith("", release));
            const auto activeId = lab.createSilence("a");
            lab.sendRequest("a", "DELETE", "/api/v2/silence/" + lab.createSilence("a"));
            lab.wait(std::chrono::seconds{1});
            QCOMPARE(lab.getJson("a", "/api/v2/silences").size(), std::size_t{2});
            QCOMPARE(lab.getJson("a", "/api/v2/silences?expired=false").size(), active);
            QCOMPARE(
                lab.getJson("a", "/api/v2/silences?active=false").at(0)["id"].text() == activeId, release == "0.33");
        }
    }

    static void labelsFailedNotificationsByReason()
    {
        for (const auto& [status, reason] : std::map<int, std::string>{
                 {401, "authError"}, {403, "authError"}, {404, "clientError"}, {429, "rateLimited"}}) {
            NewestReleaseLab lab;
            lab.status = status;
            QVERIFY(lab.startWith(""));
            lab.fireAlertAndWait();
            QVERIFY2(containsText(lab.sendRequest("a", "GET", "/metrics").body,
                         "{integration=\"webhook\",reason=\"" + reason + "\"} 1"),
                reason.c_str());
        }
    }

    static void logsShutdownAndRetainsSilences()
    {
        NewestReleaseLab lab;
        QVERIFY(lab.startWith(""));
        const auto id = lab.createSilence("a");
        lab.events.clear();
        QVERIFY(lab.stop("a"));
        QVERIFY(lab.loggedValues("msg").starts_with("Shutting down gracefully\n"));
        QVERIFY(lab.loggedValues("msg").ends_with("Received shutdown signal, exiting gracefully...\n"));
        QVERIFY(lab.start("a"));
        QCOMPARE(lab.silenceState("a", id), std::string("active"));
    }

    static void reportsStartupErrors()
    {
        NewestReleaseLab lab;
        QVERIFY(!lab.startWith("mood: calm"));
        QVERIFY(containsText(lab.loggedValues("msg"), "alertmanager exited with error\n"));
        QCOMPARE(QString::fromStdString(lab.loggedValues("level")).count("error"), 1);
        QVERIFY(containsText(lab.loggedValues("err"), "error loading configuration file: yaml: unmarshal errors"));
        NewestReleaseLab zeroPeerTimeout;
        zeroPeerTimeout.adjustOptions = [](auto& options) { options.cluster.peerTimeout = {}; };
        QVERIFY(containsText(zeroPeerTimeout.startWith("").error().message, "PeerTimeout must be positive"));
        NewestReleaseLab older;
        QVERIFY(containsText(
            older.startWith("labels: {a: b}", "0.33").error().message, "since 0.34, start with --like=0.34"));
    }

    static void runsFutureReleaseAsNewest()
    {
        using namespace halab::alertmanager;
        QCOMPARE(closestRelease(29).name, newestVerifiedRelease().name);
        QCOMPARE(likeFlagValue(34) + " " + likeFlagValue(35) + " " + likeFlagValue(100), std::string("0.34 0.35 1.0"));
        NewestReleaseLab lab;
        lab.adjustOptions = [](auto& options) { options.features = {"telepathy"}; };
        QVERIFY(lab.startWith("mood: calm, labels: {a: b}", "0.36"));
        QVERIFY(containsText(lab.loggedValues("runs_as"), "0.34"));
        QVERIFY(containsText(lab.loggedValues("msg"), "alertmanager.yml:1: mood") &&
            containsText(lab.loggedValues("msg"), "telepathy"));
        lab.fireAlertAndWait();
        QVERIFY(containsText(lab.lastWebhookBody, "\"routeLabels\":{\"a\":\"b\"}"));
    }
};

HALAB_TEST(NewestAlertmanagerTest, "newest_release")
#include "newest_release_test.moc"
