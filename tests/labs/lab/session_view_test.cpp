// Tests what session snapshots show about Alertmanagers: the peer wait countdown with several groups, and the gossip
// links.

#include "exercise/snapshot.h"
#include "host/vocabulary.h"
#include "lab/runner/posted_alerts.h"
#include "support.h"
#include "support/registry.h"

#include <algorithm>

using namespace std::chrono_literals;
namespace lt = halab::test::lab;

class SessionViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void countdownSurvivesDecisionOfAnotherGroup()
    {
        int waits = 0, decisions = 0;
        const auto count = [&](const halab::Event& event) {
            if (event.node != "alertmanager-2")
                return;
            waits += event.kind == halab::kind::notifyWait ? 1 : 0;
            decisions += event.kind == halab::kind::decision ? 1 : 0;
        };
        const auto opened = halab::lab::Session::open({.labFolder = lt::sourceFolder() + "/labs/ill-pager",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true,
            .listener = count});
        QVERIFY(opened);
        auto& session = **opened;
        QVERIFY(session.world().runUntil([&] { return session.runner().isReady(); }, 2min));
        for (const char* instance : {"one", "other"}) {
            const halab::lab::PostedAlert alert{.nodes = {"alertmanager-1", "alertmanager-2"},
                .labels = {{"alertname", "Test"}, {"instance", instance}}};
            QVERIFY(session.fire(alert, [](const halab::Status& /*status*/) {}));
            session.world().runUntil([] { return false; }, 500ms); // half the peer wait at position 1
        }
        const auto waitFraction = [&] {
            const auto nodes = session.snapshot().nodes;
            return std::ranges::find(nodes, "alertmanager-2", &halab::lab::NodeView::name)->waitFraction;
        };
        QVERIFY(session.world().runUntil([&] { return decisions == 1; }, 1min));
        QCOMPARE(waits, 2);
        QVERIFY2(waitFraction() > 0.4 && waitFraction() < 0.6, qPrintable(QString::number(waitFraction())));
        QVERIFY(session.world().runUntil([&] { return decisions == 2; }, 1min));
        QCOMPARE(waitFraction(), -1.0);
    }

    /// At first, only Alertmanagers 1 and 2 are peers. The gossip links must follow when 3 starts and when 2 stops.
    void gossipLinksFollowClusterMembership()
    {
        const auto opened = halab::lab::Session::open({.labFolder = lt::sourceFolder() + "/labs/moving-house",
            .runtime = "simulated",
            .timing = "classroom",
            .headless = true});
        QVERIFY(opened);
        auto& session = **opened;
        QVERIFY(session.world().runUntil([&] { return session.runner().isReady(); }, 3min));
        const auto peers = [&] {
            (void)session.snapshot(); // triggers polling of the nodes
            session.world().runUntil([] { return false; }, 10s);
            (void)session.snapshot();
            session.world().runUntil([] { return false; }, 1s);
            QStringList out;
            for (const auto& link : session.snapshot().links)
                if (link.layer == halab::lab::LinkLayer::Gossip && !link.areNotPeers && link.from < link.to)
                    out << QString::fromStdString(std::string{link.from.back(), link.to.back()});
            return out.join(u' ');
        };
        QCOMPARE(peers(), QStringLiteral("12"));
        QVERIFY(lt::act(session, "start", "alertmanager-3").has_value());
        QCOMPARE(peers(), QStringLiteral("12 13 23"));
        QVERIFY(lt::act(session, "stop", "alertmanager-2").has_value());
        QCOMPARE(peers(), QStringLiteral("13"));
    }
};

HALAB_TEST(SessionViewTest, "session_view")
#include "session_view_test.moc"
