// Tests that the conditions and event patterns of a lab judge a silence by the alerts that it mutes.

#include "lab/student_script.h"
#include "support/registry.h"

namespace lt = halab::test::lab;

class SilenceEffectTest : public QObject {
    Q_OBJECT

    /// Loads a lab in the first format whose only step has `condition` as its check.
    static halab::Result<halab::lab::Exercise> loadLabWithCondition(const QString& condition)
    {
        const auto lab = R"(halab: 1
id: silences
title: Silences
runtimes: [simulated]
timings: {fast: {}}
topology:
  nodes:
    am:
      kind: alertmanager
      files: {/etc/am.yml: am.yml}
      args: {config.file: /etc/am.yml, cluster.listen-address: ""}
ready: [{id: up, title: it runs, node: {name: am, state: running}, eventually: {within: 30s}}]
steps:
  - id: silence
    title: Silence it
    text: Silence it.
    kind: do
    solve: [{wait: 1s}]
    checks: [{id: silenced, points: 100, )" +
            condition.toStdString() + "}]\n";
        const auto world = halab::makeSimulatedWorld();
        auto& host = world->addHost({.name = "desk",
            .mountedFiles = {{"lab/lab.yaml", lab}, {"lab/am.yml", "{route: {receiver: a}, receivers: [{name: a}]}"}}});
        return halab::lab::loadExercise(host.disk(), "lab", {});
    }

private Q_SLOTS:
    static void judgesSilenceByEffect_data()
    {
        QTest::addColumn<QString>("condition");
        QTest::addColumn<QString>("matchers");
        QTest::addColumn<bool>("passes");
        const auto add = [](const char* condition, const char* matchers, bool passes) {
            QTest::addRow("%s, %s", condition, matchers) << condition << matchers << passes;
        };
        for (const char* match :
            {"am.silence: {at: am, match: {job: web}}", "event: {kind: silence.created, match: {job: web}}"}) {
            add(match, R"(job="web")", true);
            add(match, R"(job=~"w.*")", true);
            add(match, R"(job="web", zone="a")", true);
            add(match, R"(job=~".+", job!="db")", true);
            add(match, R"(job=~".+", job!="web")", false);
            add(match, R"(job=~"we")", false);
            add(match, R"(zone="a")", false);
        }
        add(R"(am.silence: {at: am, match: {job: "web-[12]"}})", R"(job=~"web-[12]")", true);
        const char* coversAny = "am.silence: {at: am, covers_any: [{job: web, zone: a}, {job: db}]}";
        add(coversAny, R"(zone="a")", true);
        add(coversAny, R"(job=~"d.")", true);
        add(coversAny, R"(job="db", zone="a")", false);
    }

    static void judgesSilenceByEffect()
    {
        QFETCH(const QString, condition);
        QFETCH(const QString, matchers);
        QFETCH(const bool, passes);
        const auto exercise = loadLabWithCondition(condition);
        QVERIFY2(exercise, exercise ? "" : exercise.error().toString().c_str());
        const auto session = halab::lab::Session::open({.runtime = "simulated"}, *exercise).value();
        QVERIFY(lt::advanceToStep(*session, "silence"));
        QVERIFY(lt::performAsStudent(
            *session, "{silence.create: {at: am, matchers: '{" + matchers.toStdString() + "}'}}, {wait: 3s}"));
        QCOMPARE(session->runner().isFinished(), passes);
    }

    static void rejectsMalformedAlertList()
    {
        for (const char* list : {"[]", "web", "[web]", "{job: web}"}) {
            const auto exercise =
                loadLabWithCondition(QStringLiteral("am.silence: {at: am, covers_any: %1}").arg(list));
            QVERIFY2(!exercise && exercise.error().toString().contains("“covers_any” must be"), list);
        }
    }
};

HALAB_TEST(SilenceEffectTest, "silence_effect")
#include "silence_effect_test.moc"
