// Tests the requests that integrations send when emulating release 0.33. Covers the integrations added after 0.25, and
// changes to older integrations. The oracle test of receivers compares the requests with upstream's, byte by byte.

#include "alertmanager/notify_world.h"
#include "base/hash.h"
#include "support/registry.h"

using namespace halab;
using namespace halab::alertmanager;
using halab::test::notify::NotifyWorld;

class NotifyLaterTest : public QObject {
    Q_OBJECT

    /// Returns a line "METHOD PATH BODY" for each request. In the body, double quotes become single quotes, and the
    /// SHA-256 of the group key becomes KEY.
    static QString formatRequests(const NotifyWorld& world)
    {
        QStringList lines;
        for (const auto& sent : world.requests) {
            auto body = QString::fromStdString(sent.body).trimmed();
            body.replace('"', '\'').replace(QString::fromStdString(sha256Hex("{}:{alertname=\"Down\"}")), "KEY");
            lines << QString::fromStdString(sent.method + " " + sent.path) + (body.isEmpty() ? "" : " " + body);
        }
        return lines.join('\n');
    }

    /// Returns "ok", or the error prefixed with "again: " if it is retryable and "final: " otherwise.
    static QString formatOutcome(const Notifier::Answer& result)
    {
        return result.error ? (result.retry ? "again: " : "final: ") + QString::fromStdString(result.error->message)
                            : QString("ok");
    }

private Q_SLOTS:
    void sendsExpectedRequests_data()
    {
        QTest::addColumn<QString>("yaml");
        QTest::addColumn<QString>("requests");
        const auto row = [](const char* name, const char* yaml, const char* requests) {
            QTest::newRow(name) << yaml << requests;
        };
        row("webhook: the payload's texts are templates, and become what they read as",
            "webhook_configs: [{url: 'http://service/{{ .Status }}', payload: {text: 'now {{ .Status }}', count: '{{ "
            "len "
            ".Alerts }}', '{{ .Status }}': [yes, '{{ .Alerts | toJson }}'], none: ''}}]",
            "POST /firing {'count':1,'firing':[true,[{'annotations':{'summary':'\\u003cb\\u003e \\u0026 a'},'endsAt':"
            "'0001-01-01T00:00:00Z','fingerprint':'FINGERPRINT','generatorURL':'http://p/"
            "g','labels':{'alertname':'Down',"
            "'instance':'a'},'startsAt':'2025-12-29T09:20:00Z','status':'firing'}]],'none':null,'text':'now firing'}");
        row("pagerduty: lists and numbers",
            "pagerduty_configs: [{routing_key: k, url: 'http://service/e', client: '', client_url: '', details: "
            "{firing: "
            "'{{ .Alerts.Firing | len }}', more: {deep: ['{{ .Status }}']}}}]",
            "POST /e {'routing_key':'k','dedup_key':'KEY','event_action':'trigger','payload':{'summary':'[FIRING:1] "
            "Down "
            "(a)','source':'','severity':'error','custom_details':{'firing':1,'more':{'deep':['firing']},'num_firing':"
            "1,"
            "'num_resolved':0,'resolved':[]}}}");
        row("slack: a text before the attachment",
            "slack_configs: [{api_url: 'http://service/s', channel: c, username: '', title: t, title_link: '', "
            "fallback: f, "
            "message_text: 'about {{ .Status }}'}]",
            "POST /s {'channel':'c','text':'about firing','attachments':[{'title':'t','text':'','fallback':'f',"
            "'callback_id':'','footer':'','color':'danger','mrkdwn_in':['fallback','pretext','text']}]}");
        row("discord: content and who speaks",
            "discord_configs: [{webhook_url: 'http://service/d', title: t, message: m, content: '{{ .Status }}', "
            "username: u, "
            "avatar_url: 'http://a'}]",
            "POST /d {'content':'firing','embeds':[{'title':'t','description':'m','color':10038562}],'username':'u',"
            "'avatar_url':'http://a'}");
        row("rocketchat: a message by the API",
            "rocketchat_configs: [{api_url: 'http://service/r', token: t, token_id: i, channel: '#c', fields: [{title: "
            "a, "
            "value: b}], actions: [{text: x, url: 'http://x'}]}]",
            "POST /r/api/v1/chat.postMessage {'channel':'#c','attachments':[{'title':'[FIRING:1] Down "
            "(a)','title_link':"
            "'http://am:9093/#/"
            "alerts?receiver=team-X','color':'red','fields':[{'short':false,'title':'a','value':'b'}],"
            "'actions':[{'type':'button','text':'x','url':'http://"
            "x','is_webview':false,'msg_in_chat_window':false}]}]}");
        row("mattermost: one attachment, whose keys stand beside the others",
            "mattermost_configs: [{webhook_url: 'http://service/m', channel: c, text: t, fallback: f, priority: "
            "{priority: "
            "Urgent, requested_ack: true}}]",
            "POST /m "
            "{'channel':'c','username':'Alertmanager','attachments':[{'fallback':'f','color':'danger','text':'t',"
            "'title':'[FIRING:1] Down "
            "(a)','title_link':'http://am:9093/#/alerts?receiver=team-X'}],'priority':{'priority':"
            "'urgent','requested_ack':true}}");
        row("mattermost: attachments of one's own",
            "mattermost_configs: [{webhook_url: 'http://service/m', username: '', text: t, attachments: [{title: '{{ "
            ".Status "
            "}}'}, {text: b}]}]",
            "POST /m {'text':'t','attachments':[{'title':'firing'},{'text':'b'}]}");
        row("incidentio: the webhook's body, version 1",
            "incidentio_configs: [{url: 'http://service/i', alert_source_token: t, max_alerts: 1}]",
            "POST /i {'receiver':'team-X','status':'firing','alerts':[{'status':'firing','labels':{'alertname':'Down',"
            "'instance':'a'},'annotations':{'summary':'\\u003cb\\u003e \\u0026 a'},'startsAt':'2025-12-29T09:20:00Z',"
            "'endsAt':'0001-01-01T00:00:00Z','generatorURL':'http://p/g','fingerprint':'FINGERPRINT'}],"
            "'notification_reason':'first notification','groupLabels':{'alertname':'Down'},'commonLabels':{'alertname':"
            "'Down','instance':'a'},'commonAnnotations':{'summary':'\\u003cb\\u003e \\u0026 a'},'externalURL':"
            "'http://am:9093','version':'1','groupKey':'{}:{alertname=\\'Down\\'}','truncatedAlerts':0}");
    }
    void sendsExpectedRequests()
    {
        QFETCH(QString, yaml);
        QFETCH(QString, requests);
        NotifyWorld world(yaml.toStdString(), {}, "0.33");
        world.answers["/r/"] = {.status = 200, .headers = {}, .body = R"({"success":true})"};
        world.answers["/s"] = {.status = 200, .headers = {}, .body = "ok"};
        const auto alert = NotifyWorld::alert("a");
        QCOMPARE(formatOutcome(world.send({alert})), QString("ok"));
        requests.replace("FINGERPRINT", QString::fromStdString(model::fingerprintText(alert->fingerprint())));
        QCOMPARE(formatRequests(world), requests);
    }

    void rocketchatSendsTokenHeaders()
    {
        NotifyWorld world("rocketchat_configs: [{api_url: 'http://service/', token_file: secret, token_id: i}]",
            {{"secret", "s\n"}}, "0.33");
        world.answers["/"] = {.status = 200, .headers = {}, .body = R"({"success":false,"error":"no room"})"};
        QCOMPARE(formatOutcome(world.send({NotifyWorld::alert("a")})),
            QString("final: channel \"\": error response from Rocketchat: no room"));
        QCOMPARE(world.requests.at(0).headers.value("X-Auth-Token"), std::string("s"));
        QCOMPARE(world.requests.at(0).headers.value("X-User-Id"), std::string("i"));
    }

    /// Checks that a Slack app token is sent in the Authorization header. Also checks that `update_message` sends to
    /// chat.update if the channel and timestamp of an earlier message are known.
    void slackUpdatesExistingMessage()
    {
        NotifyWorld app("slack_configs: [{app_url: 'http://service/api', app_token: xoxb, channel: c}]", {}, "0.33");
        app.answers["/api"] = {.status = 200,
            .headers = {{"Content-Type", "application/json; charset=utf-8"}},
            .body = R"({"ok":true,"channel":"C1","ts":"1.2"})"};
        QVERIFY(!app.send({NotifyWorld::alert("a")}).noted);
        QCOMPARE(app.requests.at(0).headers.value("Authorization"), std::string("Bearer xoxb"));

        const char* updating =
            "slack_configs: [{api_url: 'https://slack.com/api/chat.postMessage', update_message: true, "
            "channel: c, http_config: {proxy_url: 'http://service', authorization: {credentials: t}}}]";
        NotifyWorld world(updating, {}, "0.33");
        world.known = {{"channelId", "C1"}, {"threadTs", "1.2"}};
        // The test server has no TLS, so the request fails. Only its URL and body are checked.
        const auto result = world.send({NotifyWorld::alert("a")});
        QVERIFY(result.error);
        const auto requestEvents = world.of(kind::notificationRequest);
        QCOMPARE(requestEvents.size(), std::size_t{1});
        QCOMPARE(requestEvents.front().fieldText("url"), std::string("https://slack.com/api/chat.update"));
        QVERIFY(requestEvents.front().fieldText("body").starts_with(R"({"channel":"C1","ts":"1.2",)"));
    }

    void slackReportsErrorResponses_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QString>("body");
        QTest::addColumn<QString>("outcome");
        QTest::newRow("text") << "text/plain"
                              << "no_team"
                              << "final: channel \"c\": received an error response from Slack: no_team";
        QTest::newRow("JSON") << "application/json"
                              << R"({"ok":false,"error":"not_in_channel"})"
                              << "final: channel \"c\": error response from Slack: not_in_channel";
        QTest::newRow("no JSON")
            << "application/json"
            << "x"
            << "again: channel \"c\": could not unmarshal JSON response \"x\": invalid character 'x' "
               "looking for beginning of value";
    }
    void slackReportsErrorResponses()
    {
        QFETCH(QString, type);
        QFETCH(QString, body);
        QFETCH(QString, outcome);
        NotifyWorld world("slack_configs: [{api_url: 'http://service/x', channel: c}]", {}, "0.33");
        world.answers["/"] = {
            .status = 200, .headers = {{"Content-Type", type.toStdString()}}, .body = body.toStdString()};
        QCOMPARE(NotifyLaterTest::formatOutcome(world.send({NotifyWorld::alert("a")})), outcome);
    }

    void jiraCreatesUpdatesAndTransitionsIssues_data()
    {
        QTest::addColumn<QString>("issueStatus"); // The status category of the issue that the search returns, if any.
        QTest::addColumn<bool>("isResolved");
        QTest::addColumn<QString>("requests");
        const char* search = "POST /rest/api/2/search {'fields':['status'],'jql':'%1project=\\'OPS\\' and "
                             "labels=\\'ALERT{KEY}\\' order by status ASC,resolutiondate DESC','maxResults':2}";
        const char* fields =
            "{'fields':{'description':'d','issuetype':{'name':'Bug'},'labels':['ALERT{KEY}','firing'],"
            "'priority':{'name':'High'},'project':{'key':'OPS'},'summary':'[FIRING:1] Down (a)','team':7}}";
        const auto open = QString(search).arg("statusCategory != Done and ");
        const auto recent = QString(search).arg("(resolutiondate is EMPTY OR resolutiondate \\u003e= -60m) and ");
        QTest::newRow("new") << "" << false << recent + "\nPOST /rest/api/2/issue " + fields;
        QTest::newRow("known") << "new" << false << recent + "\nPUT /rest/api/2/issue/OPS-1 " + fields;
        QTest::newRow("taken up again") << "done" << false
                                        << recent + "\nPUT /rest/api/2/issue/OPS-1 " + fields +
                "\nGET /rest/api/2/issue/OPS-1/transitions\nPOST /rest/api/2/issue/OPS-1/transitions "
                "{'transition':{'id':'5'}}";
        QTest::newRow("nothing to resolve") << "" << true << open;
        QTest::newRow("resolved") << "new" << true
                                  << open + "\nPUT /rest/api/2/issue/OPS-1 " +
                QString(fields).replace("FIRING:1", "RESOLVED").replace("'firing'", "'resolved'") +
                "\nGET /rest/api/2/issue/OPS-1/transitions\nPOST /rest/api/2/issue/OPS-1/transitions "
                "{'transition':{'id':'6'}}";
    }
    void jiraCreatesUpdatesAndTransitionsIssues()
    {
        QFETCH(QString, issueStatus);
        QFETCH(bool, isResolved);
        QFETCH(QString, requests);
        NotifyWorld world(
            "jira_configs: [{api_url: 'http://service/rest/api/2', project: OPS, issue_type: Bug, description: d, "
            "priority: High, labels: ['{{ .Status }}'], reopen_transition: Again, resolve_transition: Close, "
            "reopen_duration: 1h, fields: {team: '{{ 7 }}'}}]",
            {}, "0.33");
        auto issue = issueStatus.isEmpty()
            ? QString()
            : QString("{'key':'OPS-1','fields':{'status':{'name':'x','statusCategory':{'key':'%1'}}}}")
                  .arg(issueStatus);
        issue.replace('\'', '"');
        world.answers["/rest/api/2/search"] = {
            .status = 200, .headers = {}, .body = "{\"issues\":[" + issue.toStdString() + "]}"};
        world.answers["/rest/api/2/issue"] = {.status = 201, .headers = {}, .body = "{}"};
        world.answers["/rest/api/2/issue/OPS-1/transitions"] = {.status = 200,
            .headers = {},
            .body = R"({"transitions":[{"id":"5","name":"Again"},{"id":"6","name":"Close"}]})"};
        QCOMPARE(formatOutcome(world.send({NotifyWorld::alert("a", isResolved)})), QString("ok"));
        QCOMPARE(formatRequests(world), requests);
    }

    void rejectsEmptyPagerDutyRoutingKey()
    {
        for (const auto& [release, expectedError] : {std::pair("0.25", "routing key cannot be empty"),
                 std::pair("0.28", "routing key cannot be empty"), std::pair("0.33", "routing key cannot be empty")}) {
            NotifyWorld world(
                "pagerduty_configs: [{url: 'http://service/x', routing_key: '{{ .CommonLabels.team }}'}]", {}, release);
            const auto actual = formatOutcome(world.send({NotifyWorld::alert("a")}));
            QVERIFY2(actual.contains(expectedError), qPrintable(actual));
        }
    }

    /// Checks two Jira bugs of 0.28 that 0.33 does not have. With wont_fix_resolution, the search query of 0.28 misses
    /// open issues. 0.28 also reports an error when an alert resolves and no resolve_transition is configured.
    void jiraResolutionHandlingMatchesRelease()
    {
        const std::string yaml = "jira_configs: [{api_url: 'http://service/rest/api/2', project: OPS, issue_type: Bug, "
                                 "wont_fix_resolution: No}]";
        for (const auto& [release, query, expectedOutcome] :
            {std::tuple("0.28", "\"resolution != \\\"No\\\" and ", "can't find transition  for issue OPS-1"),
                std::tuple("0.33", "\"(resolution is EMPTY or resolution != \\\"No\\\") and ", "ok")}) {
            NotifyWorld world(yaml, {}, release);
            world.answers["/rest/api/2/search"] = {.status = 200,
                .headers = {},
                .body = R"({"issues":[{"key":"OPS-1","fields":{"status":{"statusCategory":{"key":"new"}}}}]})"};
            world.answers["/rest/api/2/issue"] = {.status = 200, .headers = {}, .body = R"({"transitions":[]})"};
            const auto actual = formatOutcome(world.send({NotifyWorld::alert("a", true)}));
            QVERIFY2(actual.contains(expectedOutcome), qPrintable(actual));
            QVERIFY2(world.requests.at(0).body.contains(query), world.requests.at(0).body.c_str());
        }
    }

    void appliesWebhookTimeout()
    {
        NotifyWorld world("webhook_configs: [{url: 'http://silent/x', timeout: 2s}]", {}, "0.33");
        const auto before = world.sender.clock().elapsed();
        const auto result = world.send({NotifyWorld::alert("a")}, std::chrono::seconds{30});
        QVERIFY(result.error);
        QVERIFY(world.sender.clock().elapsed() - before <= std::chrono::seconds{3});
    }

    void sendsCustomHeadersAndHonoursNoProxy()
    {
        NotifyWorld world(
            "webhook_configs: [{url: 'http://service/x', http_config: {proxy_url: 'http://nowhere:1', no_proxy: "
            "'a.b, service', http_headers: {x-team: {values: [a, b], files: [secret]}}, basic_auth: {username_file: "
            "secret}}}]",
            {{"secret", "s\n"}}, "0.33");
        QCOMPARE(formatOutcome(world.send({NotifyWorld::alert("a")})), QString("ok"));
        QString values;
        for (const auto& [name, value] : world.requests.at(0).headers.all())
            if (name == "X-Team")
                values += QString::fromStdString(value) + ";";
        QCOMPARE(values, QString("a;b;s;"));
        QCOMPARE(world.requests.at(0).headers.value("Authorization"), std::string("Basic czo="));
    }
};

HALAB_TEST(NotifyLaterTest, "notify_later")
#include "notify_later_test.moc"
