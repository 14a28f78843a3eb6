// Runs the proving command and the warning of each cause of on-call with the real tools, in the incident, after
// its repair, and in the same system without its cause. With HALAB_RUNTIME=binaries, the servers are the real programs,
// too.

#include "base/url.h"
#include "cluster/nodes/faults.h"
#include "host/fast_forward.h"
#include "lab/support.h"
#include "oracle/processes.h"
#include "support/incidents.h"
#include "support/installed.h"
#include "support/real_time.h"

#include <QProcess>

#include <ranges>

using namespace std::chrono_literals;

class IncidentProofsTest : public QObject {
    Q_OBJECT

    struct Observation {
        std::string complaint = {};
        QString proofOutput = {}, outputAfterRepair = {};
        bool hasWarned = false;
    };

    /// Replaces the setup with the repaired files and flags, and the outage.
    static halab::lab::Exercise withoutCause(halab::lab::Exercise exercise)
    {
        const auto& step = exercise.steps.front();
        exercise.setup.clear();
        for (const auto* actions : {&std::as_const(exercise.forks).front().actions, &step.solve})
            std::ranges::copy_if(*actions, std::back_inserter(exercise.setup), halab::lab::changesConfiguration,
                &halab::lab::Action::command);
        std::ranges::copy_if(step.play | std::views::drop(3), std::back_inserter(exercise.setup),
            [](const halab::lab::Action& action) { return action.kind != halab::lab::Action::Kind::RunUntil; });
        return exercise;
    }

    static QString runBesideLab(halab::lab::Session& session, const std::string& command)
    {
        QProcess shell; // asynchronous, because the lab answers on this thread
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start("bash", {"-c", QString::fromStdString(command)});
        session.world().runUntil(
            [&] { return shell.state() == QProcess::NotRunning || shell.waitForFinished(0); }, 2min);
        return QString::fromUtf8(shell.readAll());
    }

    /// Returns true if `expression` has a result on a Prometheus that is not frozen.
    static bool findsSeries(halab::lab::Session& session, const std::string& expression)
    {
        return std::ranges::any_of(std::array{"prometheus-1", "prometheus-2"}, [&](const char* node) {
            halab::http::Request request;
            request.path = "/api/v1/query";
            request.query = "query=" + halab::queryEscape(expression);
            std::optional<bool> isFound;
            session.request(node, request, 3s,
                [&](const auto& response) { isFound = response && response->body.contains(R"("metric")"); });
            session.world().runUntil([&] { return isFound.has_value(); }, 1min);
            return isFound.value_or(false);
        });
    }

    static void observe(const halab::lab::Exercise& exercise, bool repairs, Observation& out)
    {
        auto opened = halab::lab::Session::open(
            {.runtime = qEnvironmentVariable("HALAB_RUNTIME", "loopback").toStdString(),
                .binaries = {(halab::test::upstreamReleasesDir() + "/sid/usr/bin").toStdString()},
                .headless = true},
            exercise);
        QVERIFY2(opened, opened ? "" : opened.error().toString().c_str());
        auto& session = **opened;
        QVERIFY2(session.world().runUntil([&] { return session.runner().isReady(); }, 5min),
            halab::test::lab::describe(session).constData());
        out.complaint = halab::test::findComplaint(session);
        const auto investigate = [&](const std::function<bool()>& isReady) {
            halab::setFastForward(session.world(), true);
            session.world().runUntil(isReady, 2min);
            session.world().runUntil([] { return false; }, 45s); // the input: the student looks after the recovery
            halab::setFastForward(session.world(), false);
            return runBesideLab(session, exercise.incident->faults.front().proofCommand);
        };
        out.proofOutput = investigate([] { return true; });
        const auto& warning = exercise.incident->faults.front().warningExpression;
        out.hasWarned = !warning.empty() && findsSeries(session, warning);
        if (!repairs)
            return;
        QVERIFY(session.solveStep());
        out.outputAfterRepair = investigate([&] { return session.runner().isFinished(); });
        QVERIFY2(session.runner().isFinished(), halab::test::lab::describe(session).constData());
    }

private Q_SLOTS:
    static void initTestCase()
    {
        for (const char* name : {"curl", "amtool", "promtool"})
            if (halab::test::findInstalledProgram(name).isEmpty())
                QSKIP(qPrintable(QString(name) + " is not installed"));
    }

    static void proofAndWarningNeedTheCause_data() { halab::test::addCauseRows(true); }
    static void proofAndWarningNeedTheCause()
    {
        QFETCH(const quint64, number);
        const auto exercise = halab::test::loadIncident(number);
        if (exercise.incident->faults.size() > 1)
            return; // each of its faults is a cause with a row of its own
        const auto& fault = exercise.incident->faults.front();
        const auto expected = QString::fromStdString(fault.proofOutput);
        Observation faulty, healthy;
        observe(exercise, true, faulty);
        QCOMPARE(faulty.complaint.c_str(), halab::test::statedComplaint(exercise).c_str());
        QVERIFY2(faulty.proofOutput.contains(expected), qPrintable(faulty.proofOutput));
        QCOMPARE(faulty.hasWarned, !fault.warningExpression.empty());
        QVERIFY2(!faulty.outputAfterRepair.contains(expected) &&
                faulty.outputAfterRepair.contains(fault.repairedOutput.c_str()),
            qPrintable(faulty.outputAfterRepair));
        observe(withoutCause(exercise), false, healthy);
        QCOMPARE(healthy.complaint.c_str(), "");
        QVERIFY2(!healthy.proofOutput.contains(expected), qPrintable(healthy.proofOutput));
        QVERIFY(!healthy.hasWarned);
    }
};

HALAB_REAL_TIME_TEST(IncidentProofsTest, "incident_proofs")
#include "incident_proofs_test.moc"
