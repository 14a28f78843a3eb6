// Tests the Samples and Pods pages against the labs that use them. Saves screenshots named evidence-LAB-STEP.

#include "app/lab_window.h"
#include "app/played_lab.h"
#include "app/sample_snapshot.h"
#include "base/json.h"
#include "common/node_state/state_history.h"
#include "gui/inspector/figures/legend_label.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/views/evidence/evidence_view.h"
#include "gui/views/story/explanation_rows.h"
#include "gui/views/story/story_page.h"
#include "gui/views/topology/state_painting.h"
#include "gui/views/topology/topology_viewport.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/live_chart.h"
#include "gui/workspace/panes/run_panes.h"
#include "host/http/message.h"
#include "support/registry.h"

#include <QPlainTextEdit>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

class EvidenceTest : public QObject {
    Q_OBJECT

    /// What the page showed during a lab.
    struct Played {
        Lanes last;
        QStringList rows; ///< Every state of every row: its cells and the text of its latest band.
        std::set<LaneSample::Style> styles;
    };

    static void play(const QString& name, Played& played, const std::function<void(lab::Session&)>& onFinished = {})
    {
        StateHistory state;
        SampleHistory samples;
        PodHistory pods;
        LaneView chart;
        chart.resize(1007, 185);
        int step = -1;
        const auto onSnapshot = [&](const lab::Snapshot& snapshot, const std::vector<Event>& events) {
            state.add(events);
            for (const auto& event : events) {
                samples.add(event);
                pods.add(event);
            }
            const bool showsPods =
                state.forStep(snapshot, snapshot.guide, -1).parts.evidence == lab::StepEvidence::Pods;
            played.last = showsPods ? pods.lanes(snapshot) : samples.lanes(snapshot, state.scrapes(), "app");
            for (const auto& lane : played.last.rows) {
                played.rows << lane.cells.join(u' ') + ": " +
                        (lane.items.empty() ? QString() : lane.items.back().labels.first());
                for (const auto& mark : lane.samples)
                    played.styles.insert(mark.style);
            }
            if (const int finished = std::exchange(step, snapshot.guide.currentStep);
                finished >= 0 && finished != step) {
                chart.setLanes(played.last);
                test::saveScreenshot(chart, QStringLiteral("evidence-%1-%2").arg(name).arg(finished + 1));
            }
        };
        test::playLab(name, onSnapshot, onFinished);
        played.rows.removeDuplicates();
    }

    /// Returns how many samples of the app's `up` a query to the store reads, or the error.
    static QString countStoredSamples(lab::Session& session)
    {
        std::optional<std::string> body;
        http::Request request;
        request.path = "/api/v1/query";
        request.query = "query=sum(count_over_time(up%7Bjob%3D%22app%22%7D%5B1h%5D))";
        session.request("store", request, 5s, [&](const Result<http::Response>& response) {
            body = response ? response->body : response.error().message;
        });
        session.world().runUntil([&] { return body.has_value(); }, 10s);
        const auto answer = json::parse(body.value_or(""));
        return QString::fromStdString(
            answer ? (*answer)["data"]["result"].at(0)["value"].at(1).text() : body.value_or("no response"));
    }

private Q_SLOTS:
    void initTestCase() { test::LabWindow::useOwnSettings(); }

    void storeRowHasExactlyTheStoredSamples_data()
    {
        QTest::addColumn<QString>("name");
        for (const char* name : {"elected-replica", "store-away", "hole-in-the-store", "one-store-for-two"})
            QTest::newRow(name) << name;
    }
    void storeRowHasExactlyTheStoredSamples()
    {
        QFETCH(const QString, name);
        Played played;
        QString count;
        play(name, played, [&](lab::Session& session) { count = countStoredSamples(session); });
        const auto& store = played.last.rows.back();
        QCOMPARE(store.cells.first(), "store");
        QCOMPARE(QString::number(store.samples.size()), count);
        QVERIFY(played.styles.contains(LaneSample::Style::Hollow) || name != "store-away");
        QVERIFY(played.styles.contains(LaneSample::Style::Struck) || name != "elected-replica");
    }

    void mergedRowHasTheSamplesThatAQueryReads()
    {
        ScrapeHistory scrapes;
        SampleHistory samples;
        const auto opened = lab::Session::open({.labFolder = test::LabWindow::labs().toStdString() + "/merged-replicas",
            .runtime = "simulated",
            .headless = true,
            .listener = [&](const Event& event) {
                scrapes.add(event);
                samples.add(event);
            }});
        QVERIFY(opened.has_value());
        auto& session = **opened;
        const auto reachesStep = [&](int step) {
            const auto& runner = session.runner();
            return session.world().runUntil(
                [&] { return runner.isReady() && runner.currentStep() == step && !session.isSolving(); }, 5min);
        };
        QVERIFY(reachesStep(0) && session.solveStep() && reachesStep(1) && session.solveStep() && reachesStep(2));
        const auto rows = samples.lanes(session.snapshot(), scrapes, "app").rows;
        QCOMPARE(rows.size(), 4U);
        QVERIFY(rows[2].items.empty() && !rows[3].items.empty()); // only the merged series has a gap
        QCOMPARE(QString::number(rows[3].samples.size()), countStoredSamples(session));
    }

    void showsWhatTheLabIsAbout_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("row");
        QTest::newRow("a server's gap") << "two-histories"
                                        << "prometheus-.: no samples for";
        QTest::newRow("a failover") << "elected-replica"
                                    << "store: no samples for 1[5-9] s";
        QTest::newRow("a crash loop") << "killed-by-a-probe"
                                      << "prometheus-. 0/1 CrashLoopBackOff [1-9].*: down";
        QTest::newRow("a total outage") << "drained-together"
                                        << "sts/prometheus 0/2: outage";
    }
    void showsWhatTheLabIsAbout()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, row);
        Played played;
        play(name, played);
        QVERIFY2(!played.rows.filter(QRegularExpression(row)).isEmpty(), qPrintable(played.rows.join(u'\n')));
    }

    /// A scrape that hangs at a cut link succeeds late, once the link is restored.
    void slowScrapeLeavesNoGap()
    {
        auto snapshot = *test::sampleSnapshot();
        snapshot.nodes = {test::sampleNode("prometheus-1", lab::NodeKind::Prometheus, lab::NodeState::Running, "")};
        snapshot.now = snapshot.startedAt + 12s;
        ScrapeHistory scrapes;
        for (Duration begin = 2s; begin <= 12s; begin += 2s) {
            const Duration duration = begin == 8s ? 1900ms : 0ms;
            auto event = test::sampleEvent("prometheus-1", kind::scrapeOk,
                {{"to", std::string("app")}, {"duration", seconds(duration)},
                    {"timestamp_ms", std::int64_t{begin / 1ms}}});
            event.at = snapshot.startedAt + begin + duration;
            scrapes.add(event);
        }
        const auto lane = SampleHistory().lanes(snapshot, scrapes, "app").rows.at(0);
        QCOMPARE(lane.samples.size(), 6U);
        QVERIFY(lane.items.empty());
    }

    /// The first step of this lab asks which replica is elected, which the samples would give away.
    void tabOpensWithTheStepThatNamesIt()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("elected-replica");
        QVERIFY(student.find("tab:evidence") && !student.find("laneChart")); // it shows the log
        QVERIFY2(student.getsStepSolved(), student.story());
        student.click(student.find("nextStep"));
        QVERIFY(student.waitFor([&] { return student.find("laneChart") != nullptr; }));
        QVERIFY(student.find("laneChart")->accessibleDescription().contains("store"));
        lab.pictures("evidence-window");
        lab.window().setMinimumSize(1, 1);
        lab.window().resize(390, 800);
        lab.page().showPage("evidence");
        lab.picture("evidence-phone");
    }

    void chartsAreLiveAndHaveTheServersColours()
    {
        QSettings().setValue("details", true);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("merged-replicas");
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        const auto charts = [&] { return lab.page().findChildren<RangeChart*>("liveChart"); };
        QVERIFY(
            student.waitFor([&] { return charts().size() == 3 && charts()[1]->answer() && charts()[2]->answer(); }));
        QCOMPARE(charts()[1]->penOf(0, 1).color(), serverColor(0));
        QCOMPARE(charts()[2]->penOf(0, 1).color(), serverColor(1));
        const double end = charts()[1]->answer()->question.end;
        QVERIFY(student.waitFor([&] { return charts()[1]->answer()->question.end > end; }));
        lab.pictures("evidence-charts");
        const auto heightOfOne = [](RangeChart* chart) {
            return chart->positionOf(0, 0).y() - chart->positionOf(0, 1).y();
        };
        QVERIFY(qAbs(heightOfOne(charts()[0]) - heightOfOne(charts()[1])) < 1);
    }

    void chartStartsAtZeroAndKeepsTheEarlierLine()
    {
        QSettings().setValue("details", true);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("merged-replicas");
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        auto& controller = lab.window().controller();
        LiveChart total(controller, {.title = "Total", .node = "store", .expression = "sum(up) + 9"}, nullptr);
        LiveChart each(controller, {.title = "Each", .node = "store", .expression = "up"}, nullptr);
        for (auto* live : {&total, &each}) {
            live->resize(600, 200);
            live->show();
            connect(&controller, &LabController::snapshotChanged, live,
                [&, live] { live->showSnapshot(controller.snapshot(), zeroTime); });
        }
        const auto *sum = total.findChild<RangeChart*>(), *lines = each.findChild<RangeChart*>();
        QVERIFY(student.waitFor([&] { return sum->seriesCount() == 1; }));
        QVERIFY(sum->valueRange().first == 0 && !sum->earlierAnswer());
        controller.perform({.fault = "stop", .node = "store", .otherNode = {}});
        QVERIFY(student.waitFor([&] { return !sum->answer(); }));
        controller.perform(
            {.fault = "args.set", .node = "store", .otherNode = {}, .flags = {{"replica-label", {"other"}}}});
        controller.perform({.fault = "start", .node = "store", .otherNode = {}});
        QVERIFY(student.waitFor([&] { return sum->earlierAnswer() && lines->seriesCount() == 2; }));
        QVERIFY(lines->penOf(1, 1).widthF() > lines->penOf(0, 1).widthF());
        test::saveScreenshot(total, "evidence-earlier");
        test::saveScreenshot(each, "evidence-coinciding");
    }

    void sceneChartReachesItsMoment()
    {
        const Time start{std::chrono::seconds{1000}};
        QCOMPARE(makeChartQuery({}, start, start, start + std::chrono::milliseconds{5250}).end, 1005.25);
    }

    void chartNamesItsLines()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("rolling-upgrade");
        QVERIFY2(student.getsSolvedUpTo("arrow"), student.story());
        lab.page().guide()->reviewStep(2); // the guide still shows the finished step
        const auto namesAlert = [](const LegendLabel* entry) {
            return entry->isVisible() && entry->accessibleName().contains("AppDown");
        };
        QVERIFY(
            student.waitFor([&] { return std::ranges::any_of(lab.page().findChildren<LegendLabel*>(), namesAlert); }));
        lab.picture("evidence-legend");
    }

    void whyOnThePhoneOpensTheExplanation()
    {
        QSettings().setValue("details", true);
        test::LabWindow lab({1600, 1000});
        test::Student student(lab.window());
        lab.open("false-all-clear");
        QVERIFY2(student.getsSolvedUpTo("restart"), student.story());
        student.solveStep();
        auto* view = lab.page().topology();
        QVERIFY(student.waitFor([&] {
            const auto* card = view->state().findCard("webhook");
            return card && card->phone && std::ranges::any_of(card->phone->recentNotifications, [](const auto& entry) {
                return tracking::isUnwanted(entry.kind);
            });
        }));
        const auto* page = lab.page().run()->whyPage();
        const auto phone = view->cardRect("webhook").toRect();
        for (int y = phone.top(); y < phone.bottom() && !page->isVisible(); y += 8) {
            const QPoint point(phone.right() - 24, y);
            if (view->whyLinkAt(point))
                QTest::mouseClick(view, Qt::LeftButton, {}, point);
        }
        QVERIFY(page->isVisible());
        lab.pictures("evidence-why");
        const auto server = makeExplanationRows(page->shownStory(), {"alertmanager-1", "alertmanager-2"}).front();
        QCOMPARE(server.cells.front(), "prometheus-1");
        QCOMPARE(server.items.size(), std::size_t{2}); // the stop and the start
    }

    static void whyPageShowsItsWholeDiagram()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("ghost");
        QVERIFY2(student.getsSolvedUpTo("who"), student.story());
        Q_EMIT lab.page().topology()->whyRequested({}, {});
        const auto* diagram = lab.page().run()->whyPage()->findChild<QWidget*>("storyLanes");
        student.rest();
        QVERIFY(diagram->isVisible() && diagram->height() > 200);
        QVERIFY(student.waitFor([&] { return diagram->mapTo(&lab.window(), diagram->rect().bottomLeft()).y() < 768; }));
        lab.picture("evidence-why-three");
    }

    static void namesStayLegibleAboveTheEditor()
    {
        QSettings().setValue("details", false);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("drained-together");
        QVERIFY2(student.getsSolvedUpTo("apart"), student.story());
        while (auto* next = student.find("nextStep"))
            student.click(next);
        student.clickNode("kubernetes");
        student.rest();
        QCOMPARE(lab.page().inspector()->tabs()->current(), "config");
        lab.picture("evidence-editor-and-pods");
        QVERIFY(lab.page().topology()->findChild<TopologyViewport*>()->scale() >= 0.8);
    }

    void showsTheLogThatAStepNames()
    {
        QSettings().setValue("details", true);
        test::LabWindow lab({1366, 768});
        test::Student student(lab.window());
        lab.open("killed-by-a-probe");
        QVERIFY2(student.getsSolvedUpTo("why"), student.story());
        const auto* log = lab.page().bottomPane()->findPage("evidence")->page->findChild<QPlainTextEdit*>();
        QVERIFY(student.waitFor([&] { return log->isVisible() && log->toPlainText().contains("will be restarted"); }));
        student.clickNode("prometheus-1");
        lab.pictures("evidence-pod-actions");
        const auto restarts = [&] { return lab.page().topology()->plan().cardOf("prometheus-1")->pod->restarts; };
        QVERIFY(restarts() > 0);
        student.click(student.find("verb:Delete pod"));
        QVERIFY(student.waitFor([&] { return restarts() == 0; }));
    }
};

HALAB_TEST(EvidenceTest, "evidence")
#include "evidence_test.moc"
