// Runs the proving command and the warning of each cause of on-call with the real tools, in the incident and in the
// same system without its cause. With HALAB_RUNTIME=binaries, the servers are the real programs, too.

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
        QString proofOutput = {};
        bool hasWarned = false;
    };

    /// Replaces the setup with the repaired files and flags, and the outage.
    static halab::lab::Exercise withoutCause(halab::lab::Exercise exercise)
    {
        const auto& step = exercise.steps.front();
        exercise.setup.clear();
        for (const auto* actions : {&step.solve, &std::as_const(exercise.forks).front().actions})
            std::ranges::copy_if(*actions, std::back_inserter(exercise.setup), halab::lab::changesConfiguration,
                &halab::lab::Action::command);
        std::ranges::copy(step.play | std::views::drop(2), std::back_inserter(exercise.setup));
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
            session.request(node, request, 3s, [&](const auto& response) {
                isFound = response && response->body.find(R"("metric")") != std::string::npos;
            });
            session.world().runUntil([&] { return isFound.has_value(); }, 1min);
            return isFound.value_or(false);
        });
    }

    static void observe(const halab::lab::Exercise& exercise, Observation& out)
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
        halab::setFastForward(session.world(), true);
        session.world().runUntil([] { return false; }, 45s); // the input: the student investigates after the recovery
        halab::setFastForward(session.world(), false);
        const auto& incident = *exercise.incident;
        out.proofOutput = runBesideLab(session, incident.proofCommand);
        out.hasWarned = !incident.warningExpression.empty() && findsSeries(session, incident.warningExpression);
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
        const auto expected = QString::fromStdString(exercise.incident->proofOutput);
        Observation faulty, healthy;
        observe(exercise, faulty);
        QCOMPARE(faulty.complaint.c_str(), halab::test::statedComplaint(exercise).c_str());
        QVERIFY2(faulty.proofOutput.contains(expected), qPrintable(faulty.proofOutput));
        QCOMPARE(faulty.hasWarned, !exercise.incident->warningExpression.empty());
        observe(withoutCause(exercise), healthy);
        QCOMPARE(healthy.complaint.c_str(), "");
        QVERIFY2(!healthy.proofOutput.contains(expected), qPrintable(healthy.proofOutput));
        QVERIFY(!healthy.hasWarned);
    }
};

HALAB_REAL_TIME_TEST(IncidentProofsTest, "incident_proofs")
#include "incident_proofs_test.moc"
