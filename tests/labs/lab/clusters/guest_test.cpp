// Tests that a real Alertmanager which joins a lab is shown as a guest. The lab's Alertmanagers must not show more
// members than expected, and the guide must show no warning.

#include "exercise/snapshot.h"
#include "lab/runner/runner.h"
#include "lab/session.h"
#include "oracle/processes.h"
#include "support/real_time.h"

using halab::test::freePort, halab::test::findInstalledProgram, halab::test::local;
using namespace std::chrono_literals;
using halab::lab::Session;

class GuestTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void showsRealAlertmanagerAsGuest()
    {
        const auto program = findInstalledProgram("prometheus-alertmanager");
        if (program.isEmpty())
            QSKIP("prometheus-alertmanager is not installed");
        auto session =
            Session::open({.labFolder = qEnvironmentVariable("HALAB_SOURCE_DIR").toStdString() + "/labs/silence-sync",
                .timing = "classroom",
                .headless = true});
        QVERIFY2(session.has_value(), session ? "" : session.error().toString().c_str());
        auto& lab = **session;
        QVERIFY(lab.world().runUntil([&] { return lab.runner().isReady(); }, 1min));
        std::string gossipAddress;
        for (const auto& port : lab.world().ports())
            if (port.host == "alertmanager-1" && port.port == 9094)
                gossipAddress = port.actual.toString();
        QTemporaryDir folder;
        QFile config(folder.filePath("am.yml"));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write("route: {receiver: none}\nreceivers: [{name: none}]\n");
        config.close();
        QProcess guest;
        guest.start(program,
            {"--config.file=" + config.fileName(), "--storage.path=" + folder.filePath("data"),
                "--web.listen-address=" + local(freePort()), "--cluster.listen-address=" + local(freePort()),
                "--cluster.peer=" + QString::fromStdString(gossipAddress)});
        QVERIFY(guest.waitForStarted());

        halab::lab::Snapshot snapshot;
        const bool hasJoined = lab.world().runUntil(
            [&] {
                snapshot = lab.snapshot();
                return std::ranges::any_of(snapshot.nodes, [](const auto& node) { return node.isGuest; });
            },
            30s);
        QVERIFY2(hasJoined, gossipAddress.c_str());
        for (const auto& node : snapshot.nodes) {
            if (node.kind == halab::lab::NodeKind::Alertmanager && !node.isGuest)
                QVERIFY2(node.members <= node.membersExpected, node.stateText.c_str());
        }
        const auto& warnings = snapshot.guide.warnings;
        QVERIFY2(warnings.empty(), warnings.empty() ? "" : warnings.front().c_str());
        guest.kill();
        guest.waitForFinished();
    }
};

HALAB_REAL_TIME_TEST(GuestTest, "guest")

#include "guest_test.moc"
