// Whole nodes in the simulated world: start, reload, stop, and what two of them do together.

#include "alertmanager/server_world.h"

using namespace halab;
using namespace halab::test::servers;

class ServerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void itStartsServesAndStops()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        QCOMPARE(lab.sendRequest("alertmanager-1", "GET", "/-/ready").body, std::string("OK"));
        const auto status = lab.getJson("alertmanager-1", "/api/v2/status");
        QCOMPARE(status["cluster"]["peers"].size(), std::size_t{1});
        QCOMPARE(status["cluster"]["status"].text(), std::string("settling"));
        QVERIFY(status["config"]["original"].text().find("  receiver: hook\n") != std::string::npos);
        QVERIFY(lab.stop("alertmanager-1"));
        auto& disk = lab.world->host("alertmanager-1")->disk();
        QVERIFY(disk.exists("/alertmanager/silences"));
        QVERIFY(disk.exists("/alertmanager/nflog"));
    }

    void aWrongConfigurationIsAnErrorAtTheStartAndChangesNothingLater()
    {
        AlertmanagerFixture lab;
        const auto wrong = lab.start("alertmanager-1", {}, "route: {receiver: nobody}\nreceivers: [{name: hook}]\n");
        QVERIFY(!wrong);
        QCOMPARE(wrong.error().message, std::string("undefined receiver \"nobody\" used in route"));
        QVERIFY(lab.world->host("alertmanager-1")->disk().exists("/alertmanager/silences"));

        QVERIFY(lab.start("alertmanager-2"));
        QVERIFY(lab.world->host("alertmanager-2")->disk().replace("alertmanager.yml", "route: {receiver: nobody}"));
        QVERIFY(!lab.nodes.at("alertmanager-2")->reload());
        QCOMPARE(lab.getJson("alertmanager-2", "/api/v2/receivers").at(0)["name"].text(), std::string("hook"));
        QVERIFY(!lab.eventsOfKind(kind::configReloaded).back().fieldBool("ok"));
    }

    void aSilenceTravelsAndIsExpiredBack()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        lab.wait(2s);
        const auto id = lab.createSilence("alertmanager-2");
        QVERIFY(!id.empty());
        QVERIFY2(
            lab.world->runUntil([&] { return !lab.eventsOfKind(kind::silenceMerged).empty(); }, 1s), "half a second is usual");
        QCOMPARE(lab.silenceState("alertmanager-1", id), std::string("active"));
        QCOMPARE(lab.eventsOfKind(kind::silenceMerged).front().node, std::string("alertmanager-1"));
        QCOMPARE(lab.eventsOfKind(kind::silenceMerged).front().fieldText("from"), std::string("alertmanager-2"));

        QCOMPARE(lab.sendRequest("alertmanager-1", "DELETE", "/api/v2/silence/" + id).status, 200);
        lab.wait(1s);
        QCOMPARE(lab.silenceState("alertmanager-1", id), std::string("expired"));
        QCOMPARE(lab.silenceState("alertmanager-2", id), std::string("expired"));
    }

    void anAlertGivenToBothIsNotifiedOnce()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        lab.wait(15s); // the cluster settles after ten seconds
        lab.postAlertToBothNodes();
        lab.wait(50s); // group_wait, then the second one's turn 15 s later
        QCOMPARE(lab.notifications, (std::vector<std::string>{"alertmanager-1 firing"}));

        const auto decisions = lab.eventsOfKind(kind::decision);
        QCOMPARE(decisions.size(), std::size_t{2});
        QCOMPARE(decisions[0].reason, std::string(reason::firstNotification));
        QCOMPARE(decisions[1].node, std::string("alertmanager-2"));
        QCOMPARE(decisions[1].reason, std::string(reason::deduplicated));
        QCOMPARE(decisions[1].fieldText("peer"), std::string("alertmanager-1"));
    }

    /// The second in line has to take over, also where its turn comes later than the group's next flush.
    void theSecondTakesOverThoughItWaitsLongerThanTheGroupsInterval()
    {
        std::string quick = clusterConfiguration;
        quick.replace(quick.find("group_interval: 1m"), 18, "group_interval: 10s");
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1", {}, quick));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1", quick));
        lab.wait(15s);
        lab.sendRequest("alertmanager-2", "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Down"}}])"); // it alone
        lab.wait(30s); // group_wait and its turn are 25 s
        QCOMPARE(lab.notifications, (std::vector<std::string>{"alertmanager-2 firing"}));
    }

    void cutOffFromEachOtherBothNotify()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-2", "alertmanager-1"));
        lab.wait(15s);
        lab.world->links().set("alertmanager-1", "alertmanager-2", {.cut = true});
        lab.world->links().set("alertmanager-2", "alertmanager-1", {.cut = true});
        lab.world->linksChanged();
        lab.postAlertToBothNodes();
        lab.wait(50s);
        std::sort(lab.notifications.begin(), lab.notifications.end());
        QCOMPARE(lab.notifications, (std::vector<std::string>{"alertmanager-1 firing", "alertmanager-2 firing"}));
    }

    void aSilencedAlertIsNotNotifiedAndTheTraceSaysBySilence()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        lab.wait(15s);
        const auto id = lab.createSilence("alertmanager-1");
        lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Down"}}])");
        QCOMPARE(lab.getJson("alertmanager-1", "/api/v2/alerts").at(0)["status"]["silencedBy"].at(0).text(), id);
        lab.wait(15s);
        QVERIFY(lab.notifications.empty());
        const auto decisions = lab.eventsOfKind(kind::decision);
        QCOMPARE(decisions.size(), std::size_t{1});
        QCOMPARE(decisions[0].reason, std::string(reason::silenced));
        QCOMPARE(decisions[0].fieldText("silences"), id);
    }

    /// The files of a tls_config are read when its receiver is built, if a route uses it.
    void aReceiverThatCannotBeBuiltIsAnErrorToo_data()
    {
        QTest::addColumn<QString>("tls");
        QTest::addColumn<QString>("complaint"); ///< empty: none
        const auto row = [](const char* name, const char* tls, const char* complaint) {
            QTest::newRow(name) << QString(tls) << QString(complaint);
        };
        row("no file", "ca_file: ca.pem",
            "unable to load specified CA cert ca.pem: open ca.pem: no such file or directory");
        row("no certificate in it", "ca_file: alertmanager.yml", "unable to use specified CA cert alertmanager.yml");
        row("no pair", "cert_file: c.pem, key_file: k.pem",
            "unable to read specified client cert (c.pem) & key (k.pem): open c.pem: no such file or directory");
        row("a pair of nothing", "cert_file: alertmanager.yml, key_file: alertmanager.yml",
            "unable to use specified client cert (alertmanager.yml) & key (alertmanager.yml): tls: failed to find any "
            "PEM data in certificate input");
        row("no files", "server_name: x", "");
    }
    void aReceiverThatCannotBeBuiltIsAnErrorToo()
    {
        QFETCH(QString, tls);
        QFETCH(QString, complaint);
        const auto with = [&](const char* receiver) {
            return std::string("route: {receiver: ") + receiver +
                "}\nreceivers:\n- name: plain\n- name: tls\n  webhook_configs: [{url: 'https://webhook/', http_config: "
                "{tls_config: {" +
                tls.toStdString() + "}}}]\n";
        };
        AlertmanagerFixture lab;
        const auto started = lab.start("alertmanager-1", {}, with("tls"));
        QCOMPARE(started ? QString() : QString::fromStdString(started.error().message), complaint);
        QVERIFY(lab.start("alertmanager-2", {}, with("plain"))); // nobody asks for the other
        QVERIFY(lab.world->host("alertmanager-2")->disk().replace("alertmanager.yml", with("tls")));
        const auto answer = lab.sendRequest("alertmanager-2", "POST", "/-/reload");
        QCOMPARE(answer.status, complaint.isEmpty() ? 200 : 500);
        const auto kept = lab.getJson("alertmanager-2", "/api/v2/status")["config"]["original"].text();
        QCOMPARE(kept.find("receiver: plain") != std::string::npos, !complaint.isEmpty());
    }

    /// --enable-feature is repeatable, and each may be a list.
    void featuresChooseHowMatchersAreRead_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::addColumn<QString>("mode"); ///< or the complaint
        const auto row = [](const char* name, const QStringList& arguments, const char* mode) {
            QTest::newRow(name) << arguments << QString(mode);
        };
        row("none: as 0.25", {}, "classic");
        row("empty", {"--enable-feature="}, "classic");
        row("classic", {"--enable-feature=classic-mode"}, "classic");
        row("the later default", {"--enable-feature=utf8-mode"}, "fallback");
        row("strict", {"--enable-feature=utf8-strict-mode"}, "utf8");
        row("twice the same", {"--enable-feature=utf8-strict-mode", "--enable-feature=utf8-strict-mode"}, "utf8");
        row("a list", {"--enable-feature=classic-mode,utf8-strict-mode"},
            "cannot have both classic and UTF-8 modes enabled");
        row("two flags", {"--enable-feature=utf8-mode", "--enable-feature=classic-mode"},
            "cannot have both classic and UTF-8 modes enabled");
        row("two kinds of UTF-8", {"--enable-feature=utf8-mode,utf8-strict-mode"},
            "cannot have both utf8-mode and utf8-strict-mode enabled");
        row("unknown", {"--enable-feature=receiver-name-in-metrics"},
            "unknown option 'receiver-name-in-metrics' for --enable-feature: it is known since 0.27, start with --like=0.33");
        row("by release", {"--like=0.28"}, "fallback");
        row("and it can be changed", {"--like=0.33", "--enable-feature=classic-mode,receiver-name-in-metrics"}, "classic");
        row("gone", {"--like=0.33", "--enable-feature=auto-gomaxprocs"},
            "unknown option 'auto-gomaxprocs' for --enable-feature");
    }
    void featuresChooseHowMatchersAreRead()
    {
        QFETCH(QStringList, arguments);
        QFETCH(QString, mode);
        Options options{defaultRelease()};
        Flags flags("alertmanager", "");
        bindFlags(flags, options);
        std::vector<std::string> words;
        for (const auto& argument : arguments)
            words.push_back(argument.toStdString());
        QVERIFY(flags.parse(words));
        const auto chosen = featuresOf(options.features, options.traits());
        const QStringList names{"classic", "fallback", "utf8"};
        QCOMPARE(chosen ? names[static_cast<int>(chosen->matcherMode)] : QString::fromStdString(chosen.error().message), mode);
    }

    void aServerInUtf8ModeKnowsAnyName()
    {
        const std::string config = "route: {receiver: hook, routes: [{receiver: greek, matchers: ['\"name in Greek\"=\"π\"']}]}\n"
                                   "receivers: [{name: hook}, {name: greek}]\n";
        const std::string alert = R"([{"labels":{"name in Greek":"π"}}])";
        const std::string filtered = "/api/v2/alerts?filter=%22name+in+Greek%22%3D%CF%80";
        const std::string refused = "/api/v2/alerts?filter=foo%3D";
        {
            AlertmanagerFixture lab; // 0.25 knows neither such a matcher nor such a label
            QVERIFY(!lab.start("alertmanager-1", {}, config));
            QVERIFY(lab.start("alertmanager-2"));
            QCOMPARE(lab.sendRequest("alertmanager-2", "POST", "/api/v2/alerts", alert).body,
                std::string("\"invalid label set: invalid name \\\"name in Greek\\\"\"\n"));
            QCOMPARE(lab.sendRequest("alertmanager-2", "GET", filtered).status, 400);
            QCOMPARE(lab.sendRequest("alertmanager-2", "GET", refused).status, 200);
        }
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1", {}, config, {"utf8-strict-mode"}));
        QCOMPARE(lab.sendRequest("alertmanager-1", "POST", "/-/reload").status, 200);
        QCOMPARE(lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts", alert).status, 200);
        const auto found = lab.getJson("alertmanager-1", filtered);
        QCOMPARE(found.size(), std::size_t{1});
        QCOMPARE(found.at(0)["receivers"].at(0)["name"].text(), std::string("greek"));
        QCOMPARE(lab.sendRequest("alertmanager-1", "GET", refused).status, 400);
        QVERIFY(!lab.createSilence("alertmanager-1", R"("name":"name in Greek","value":"π")").empty());
        QCOMPARE(lab.getJson("alertmanager-1", filtered).at(0)["status"]["state"].text(), std::string("suppressed"));
    }

    void aServerInUtf8ModeWarnsOfMatchersThatWillMeanSomethingElse()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1", {},
            "route: {receiver: hook, routes: [{receiver: hook, matchers: ['foo=']}]}\nreceivers: [{name: hook}]\n",
            {"utf8-mode"}));
        std::string warned;
        for (const auto& event : lab.eventsOfKind(kind::log))
            if (event.fieldText("input") == "foo=" && event.fieldText("suggestion") == "foo=\"\"")
                warned = event.fieldText("level");
        QCOMPARE(warned, std::string("warn"));
        QVERIFY(!lab.start("alertmanager-2", {}, clusterConfiguration, {"magic"}));
    }

    void aReloadFlushesAgainButTheLogKnows()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        lab.wait(15s);
        lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Down"}}])");
        lab.wait(15s);
        QCOMPARE(lab.notifications.size(), std::size_t{1});
        const auto logged = lab.eventsOfKind(kind::log);
        const auto success = std::ranges::find_if(
            logged, [](const Event& event) { return event.fieldText("msg") == "Notify success"; });
        QVERIFY(success != logged.end());
        QCOMPARE(success->fieldText("level"), std::string("debug"));
        QCOMPARE(lab.sendRequest("alertmanager-1", "POST", "/-/reload").status, 200);
        lab.wait(1s);
        QCOMPARE(lab.notifications.size(), std::size_t{1});
        QCOMPARE(lab.eventsOfKind(kind::decision).back().reason, std::string(reason::alreadyNotified));
    }

    void aRestartKeepsSilencesAndLogButNotAlerts()
    {
        AlertmanagerFixture lab;
        QVERIFY(lab.start("alertmanager-1"));
        const auto id = lab.createSilence("alertmanager-1");
        lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Other"}}])");
        lab.wait(30s);
        QCOMPARE(lab.notifications.size(), std::size_t{1});
        QVERIFY(lab.stop("alertmanager-1"));
        QVERIFY(lab.start("alertmanager-1"));
        QCOMPARE(lab.silenceState("alertmanager-1", id), std::string("active"));
        QCOMPARE(lab.getJson("alertmanager-1", "/api/v2/alerts").size(), std::size_t{0});
        lab.sendRequest("alertmanager-1", "POST", "/api/v2/alerts", R"([{"labels":{"alertname":"Other"}}])");
        lab.wait(30s);
        QCOMPARE(lab.notifications.size(), std::size_t{1});
        const auto why = lab.eventsOfKind(kind::decision).back().text; // the log may be of another member
        QVERIFY2(why.starts_with("An Alertmanager notified the receiver about these alerts"), why.c_str());
    }
};

HALAB_TEST(ServerTest, "server")
#include "server_test.moc"
