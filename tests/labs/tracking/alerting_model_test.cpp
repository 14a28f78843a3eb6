// Tests that AlertingModel lets go of what has ended: links that carry no more alerts, and the state of a long run.

#include "host/vocabulary.h"
#include "lab/support.h"
#include "support/registry.h"
#include "tracking/alerting_model.h"

#include <algorithm>
#include <string>

using namespace std::chrono_literals;

class AlertingModelTest : public QObject {
    Q_OBJECT

    static constexpr const char* rulesFile = "/etc/prometheus/rules.yml";
    static constexpr const char* configFile = "/etc/prometheus/prometheus.yml";

    /// Returns a Prometheus configuration that sends to `target`. Alerts are sent every 5 s, and are valid for 20 s.
    static std::string configText(
        const std::string& target, const std::string& globals = {}, const std::string& relabeling = {})
    {
        return "global: {evaluation_interval: 1s, external_labels: {" + globals +
            "}}\nrule_files: [rules.yml]\nalerting:\n  alertmanagers: [{static_configs: [{targets: ['" + target +
            ":9093']}]}]\n  alert_relabel_configs: [" + relabeling + "]\n";
    }

    static std::string rulesText(const std::string& expression)
    {
        return "groups: [{name: disks, rules: [{alert: DiskFull, expr: '" + expression + "'}]}]\n";
    }

    static std::string labText()
    {
        return halab::test::lab::with(
            halab::test::lab::smallLab(), "    spare: {kind: receiver}\n", R"(    spare: {kind: receiver}
    am:
      kind: alertmanager
      files: {/etc/alertmanager/alertmanager.yml: alertmanager.yml}
      args: {config.file: /etc/alertmanager/alertmanager.yml}
    balancer: {kind: balancer, args: {target: ["am:9093"]}}
    prom:
      kind: prometheus
      files: {/etc/prometheus/prometheus.yml: prometheus.yml, /etc/prometheus/rules.yml: rules.yml}
      args: {config.file: /etc/prometheus/prometheus.yml, rules.alert.resend-delay: 5s}
)");
    }

    /// A simulated lab in which the Prometheus "prom" sends one firing alert to `target`.
    struct FiringLab {
        explicit FiringLab(const std::string& target)
        {
            write("prometheus.yml", configText(target));
            write("rules.yml", rulesText("vector(1)"));
            write("alertmanager.yml", "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
            auto opened =
                halab::lab::Session::open({.labFolder = folder.path(), .runtime = "simulated", .headless = true});
            if (!opened)
                qFatal("%s", opened.error().message.c_str());
            session = std::move(*opened);
            advance(1min);
        }

        void write(const char* name, const std::string& text) const
        {
            QFile file(folder.folder.filePath(name));
            if (!file.open(QIODevice::WriteOnly) || file.write(text.c_str()) < 0)
                qFatal("cannot write %s", name);
        }

        void advance(halab::Duration duration) const
        {
            session->world().runUntil([] { return false; }, duration);
        }

        bool load(const std::string& file, const std::string& text) const
        {
            return session->perform(
                       {.fault = "config.set", .node = "prom", .otherNode = {}, .file = file, .text = text},
                       halab::lab::Actor::Student) &&
                halab::test::lab::act(*session, "reload", "prom");
        }

        /// Returns the number of alert links over which traffic arrives.
        int countArrivingLinks() const
        {
            return int(std::ranges::count_if(session->snapshot().links, [](const halab::lab::LinkView& link) {
                return link.layer == halab::lab::LinkLayer::Alert &&
                    link.delivery == halab::lab::LinkDelivery::Arriving;
            }));
        }

        halab::test::lab::LabFolder folder{labText()};
        std::unique_ptr<halab::lab::Session> session;
    };

    static halab::Event makeEvent(int number, const char* node, const char* eventKind, halab::Fields fields)
    {
        halab::Event event;
        event.id = halab::EventId(number) + 1;
        event.at = halab::Time{1'767'225'600s} + std::chrono::seconds{number};
        event.node = node;
        event.kind = eventKind;
        event.fields = std::move(fields);
        return event;
    }

private Q_SLOTS:
    void linkGoesIdleWhenAlertsStop_data()
    {
        QTest::addColumn<QString>("target");
        QTest::addColumn<QString>("config");
        QTest::addColumn<QString>("rules");
        QTest::addColumn<int>("idleAfterSeconds");
        for (const std::string target : {"am", "balancer"}) {
            const auto row = [&](const char* name, const std::string& config, const std::string& rules, int seconds) {
                QTest::addRow("%s, sent to %s", name, target.c_str())
                    << target.c_str() << config.c_str() << rules.c_str() << seconds;
            };
            row("rule removed", configText(target), "groups: []\n", 6);
            row("alert dropped by relabelling",
                configText(target, {}, "{source_labels: [alertname], regex: DiskFull, action: drop}"),
                rulesText("vector(1)"), 21);
            row("resolved under other labels", configText(target, "site: new"), rulesText("vector(1) < 0"), 16 * 60);
        }
    }
    void linkGoesIdleWhenAlertsStop()
    {
        QFETCH(const QString, target);
        QFETCH(const QString, config);
        QFETCH(const QString, rules);
        QFETCH(const int, idleAfterSeconds);
        const FiringLab lab(target.toStdString());
        QCOMPARE(lab.countArrivingLinks(), target == "am" ? 1 : 2);
        QVERIFY(lab.load(configFile, config.toStdString()));
        QVERIFY(lab.load(rulesFile, rules.toStdString()));
        lab.advance(std::chrono::seconds{idleAfterSeconds});
        QCOMPARE(lab.countArrivingLinks(), 0);
        QVERIFY(lab.load(configFile, configText(target.toStdString())));
        QVERIFY(lab.load(rulesFile, rulesText("vector(1)")));
        lab.advance(30s);
        QCOMPARE(lab.countArrivingLinks(), target == "am" ? 1 : 2);
    }

    /// With these clocks, the Alertmanager lets the alert expire just after it has arrived.
    void linkStaysInUseWhateverTheClocks_data()
    {
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("offsetSeconds");
        QTest::newRow("Alertmanager ahead") << "am" << 19;
        QTest::newRow("Prometheus ahead") << "prom" << 60;
    }
    void linkStaysInUseWhateverTheClocks()
    {
        QFETCH(const QString, node);
        QFETCH(const int, offsetSeconds);
        const FiringLab lab("am");
        QVERIFY(lab.session->perform({.fault = "skew",
                                         .node = node.toStdString(),
                                         .otherNode = {},
                                         .duration = std::chrono::seconds{offsetSeconds}},
            halab::lab::Actor::Student));
        for (int i = 0; i < 120; ++i) {
            lab.advance(250ms);
            QCOMPARE(lab.countArrivingLinks(), 1);
        }
        QVERIFY(lab.load(configFile, configText("am", {}, "{action: drop}")));
        lab.advance(21s);
        QCOMPARE(lab.countArrivingLinks(), 0);
    }

    /// Each second brings a new alert in a new group, which is notified and then expires.
    void staysBoundedWhileAlertsComeAndGo()
    {
        using namespace halab::tracking;
        namespace kind = halab::kind;
        constexpr int alertCount = 3 * int(AlertHistory::trackedAlertsPerNodeMax);
        AlertingModel model;
        for (int i = 0; i < alertCount; ++i) {
            const auto name = std::to_string(i);
            const halab::Fields group{{"group", "{}:{n=\"" + name + "\"}"}, {"from", std::string("am")}};
            const auto received = makeEvent(i, "am", kind::alertReceived,
                {{"fingerprint", name}, {"status", std::string("firing")}, {"valid_for", 60.0}});
            QVERIFY2(model.add(received).isNewAlert, name.c_str());
            QVERIFY2(!model.add(received).isNewAlert, name.c_str());
            model.add(makeEvent(i, "am", kind::notifyWait, group));
            model.add(makeEvent(i, "hook", kind::notificationReceived, group));
            model.add(makeEvent(i, "am", kind::nflogLogged, group));
        }
        const auto& member = *model.deliveries().member("am");
        QVERIFY(model.alertsAt("am", halab::Time::max()).size() <= AlertHistory::trackedAlertsPerNodeMax);
        QVERIFY(member.groups.size() <= DeliveryTracker::retainedGroupsMax);
        QVERIFY(member.notificationLog.size() <= DeliveryTracker::retainedGroupsMax);
        QVERIFY(member.savedNotificationLog.size() <= DeliveryTracker::retainedGroupsMax);
        QVERIFY(member.groups.contains("{}:{n=\"" + std::to_string(alertCount - 2) + "\"}\n"));
        QCOMPARE(model.notifications().entriesOf("hook").size(), NotificationHistory::notificationsMax);
        QCOMPARE(model.notifications().totalsOf("hook").received, alertCount);
    }
};

HALAB_TEST(AlertingModelTest, "alerting_model")
#include "alerting_model_test.moc"
