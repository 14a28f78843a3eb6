// Tests the step timeline below the topology view: blocks are drawn to scale and do not overlap, and the timeline
// freezes while a question about it is open.

#include "app/painted_texts.h"
#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/views/sequence/step_timeline_panel.h"
#include "gui/views/sequence/step_timeline_view.h"
#include "support/registry.h"

#include <QAccessible>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>

#include <algorithm>
#include <random>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

namespace {

using StoryText = std::string;

/// A synthetic trace: prometheus-2 is stopped, its peer sends an alert to two Alertmanagers, and one of them notifies
/// the webhook.
class SampleTimelineTrace {
public:
    SampleTimelineTrace()
    {
        for (const char* node : {"prometheus-1", "prometheus-2"})
            addEvent(0s, node, kind::nodeStarted, {{"node_kind", StoryText("prometheus")}, {"by", StoryText("lab")}});
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            addEvent(0s, node, kind::nodeStarted, {{"node_kind", StoryText("alertmanager")}, {"by", StoryText("lab")}});
        addEvent(1s, "student", kind::stepStarted, {{"step", StoryText("predict")}, {"title", StoryText("Predict")}});
        addEvent(10s, "student", kind::stepStarted,
            {{"step", StoryText("stop")}, {"title", StoryText("Stop one Prometheus")}});
        addEvent(12s, "prometheus-2", kind::nodeStopped, {{"by", StoryText("student")}});
        addEvent(13s, "prometheus-1", kind::targetDown, {{"instance", StoryText("prometheus-2:9090")}});
        addAlertEvent(14s, kind::alertPending);
        addAlertEvent(18s, kind::alertFiring);
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            addEvent(18s, node, kind::groupCreated, groupFields({{"group_wait", 2.0}}));
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            addEvent(20s, node, kind::groupFlush, groupFields({{"firing", std::int64_t{1}}}));
        addEvent(20s, "alertmanager-2", kind::notifyWait, groupFields({{"position", std::int64_t{1}}, {"wait", 3.0}}));
        addEvent(20s, "alertmanager-1", kind::notificationSend,
            groupFields({{"to", StoryText("webhook")}, {"status", StoryText("firing")}}));
        addEvent(20005ms, "webhook", kind::notificationReceived,
            groupFields({{"from", StoryText("alertmanager-1")}, {"status", StoryText("firing")}}));
        addEvent(20010ms, "alertmanager-1", kind::notificationSent, groupFields({{"to", StoryText("webhook")}}),
            reason::firstNotification);
        addEvent(20010ms, "alertmanager-1", kind::decision, groupFields({{"outcome", StoryText("sent")}}),
            reason::firstNotification);
        addEvent(23s, "alertmanager-2", kind::decision, groupFields({{"outcome", StoryText("skipped")}}),
            reason::deduplicated);
    }

    void addEvent(Duration at, const char* node, const char* kind, Fields fields, std::string eventReason = {})
    {
        auto event = test::sampleEvent(node, kind, std::move(fields), std::move(eventReason));
        event.at = test::sampleSnapshot()->startedAt + at;
        event.id = events.size() + 1;
        events.push_back(event);
    }

    std::vector<Event> events;

private:
    void addAlertEvent(Duration at, const char* kind)
    {
        addEvent(at, "prometheus-1", kind,
            {{"alertname", StoryText("InstanceDown")}, {"instance", StoryText("prometheus-2:9090")},
                {"fingerprint", StoryText("f1")}});
    }
    static Fields groupFields(Fields extraFields)
    {
        Fields fields{{"group", StoryText("{}:{job=\"prometheus\"}")}, {"receiver", StoryText("web.hook")},
            {"integration", StoryText("webhook[0]")}};
        fields.append_range(extraFields);
        return fields;
    }
};

/// Returns a sample snapshot. `at` is the time since the lab started. If `hasQuestion` is true, the current step has a
/// question with the verdict `answer`.
lab::SnapshotPtr timelineSnapshot(
    Duration at, bool hasQuestion = false, lab::ExerciseVerdict answer = lab::ExerciseVerdict::Unknown)
{
    auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
    snapshot->now = snapshot->startedAt + at;
    snapshot->guide = test::sampleGuide();
    if (hasQuestion) {
        snapshot->guide.currentStep = 2;
        lab::CheckView check;
        check.questions.emplace_back().prompt = "Why?";
        check.verdict = answer;
        snapshot->guide.steps[2].checks = {check};
    }
    return snapshot;
}

/// A visible StepTimelinePanel widget that shows a SampleTimelineTrace.
struct StepTimelineFixture {
    explicit StepTimelineFixture(int width = 1030, Duration until = 24s)
    {
        timeline.resize(width, 200);
        static_cast<QWidget&>(timeline).show();
        timeline.addEvents(std::make_shared<const std::vector<Event>>(trace.events));
        timeline.showSnapshot(timelineSnapshot(until));
    }
    QStringList blockTexts() const
    {
        QStringList out;
        for (const auto& block : timeline.view()->placedItems())
            if (block.shape != LaneItem::Shape::Tick)
                out << timeline.view()->accessibleText(block);
        return out;
    }
    QStringList rowNames() const
    {
        QStringList out;
        for (std::size_t i = 0; i < timeline.view()->lanes().rows.size(); ++i)
            if (timeline.view()->laneLayout().rows[i].lineCount > 0)
                out << timeline.view()->lanes().rows[i].cells.first();
        return out;
    }
    /// Appends an event to the trace and refreshes the widget immediately.
    void appendEvent(Duration at, const char* node, const char* kind, Fields fields)
    {
        trace.addEvent(at, node, kind, std::move(fields));
        timeline.addEvents(std::make_shared<const std::vector<Event>>(1, trace.events.back()));
        timeline.showSnapshot(timelineSnapshot(at + 1s));
        timeline.hide();
        static_cast<QWidget&>(timeline).show();
    }
    void startNextStep(Duration at)
    {
        appendEvent(
            at, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
    }
    QString clockText() const { return timeline.findChild<QLabel*>(QStringLiteral("storyClock"))->text(); }

    SampleTimelineTrace trace;
    StepTimelinePanel timeline;
};

} // namespace

class StepTimelineViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void showsEventsOfCurrentStep()
    {
        const StepTimelineFixture fixture;
        QCOMPARE(fixture.blockTexts(),
            QStringLiteral("00:14.0, prometheus-1, prometheus-2 is down: pending 4 s\n"
                           "00:18.0, prometheus-1, prometheus-2 is down: firing\n"
                           "00:12.0, prometheus-2, stopped by you\n"
                           "00:18.0, alertmanager-1, group waits 2 s\n"
                           "00:20.0, alertmanager-1, notifies webhook\n"
                           "00:18.0, alertmanager-2, group waits 2 s\n"
                           "00:20.0, alertmanager-2, waits for position 0: 3 s\n"
                           "00:23.0, alertmanager-2, not sent: already notified\n"
                           "00:20.0, webhook, firing from alertmanager-1")
                .split(u'\n'));
        QCOMPARE(fixture.clockText(), QStringLiteral("● live 00:24.0"));
    }

    void saysLiveOnlyWhileThePresentIsInView()
    {
        StepTimelineFixture idle(1030, 10min);
        QVERIFY2(idle.clockText().startsWith("until 00:"), qPrintable(idle.clockText()));
        idle.appendEvent(11min, "alertmanager-2", kind::nodeKilled, {{"by", StoryText("student")}});
        QCOMPARE(idle.clockText(), "● live 11:01.0");

        const StepTimelineFixture scrolled;
        scrolled.timeline.view()->horizontalScrollBar()->setValue(0);
        QVERIFY2(scrolled.clockText().startsWith("until 00:1"), qPrintable(scrolled.clockText()));
    }

    void keepsRowsAcrossSteps()
    {
        StepTimelineFixture fixture;
        const auto rows = QStringLiteral("prometheus-1 prometheus-2 alertmanager-1 alertmanager-2 webhook").split(u' ');
        QCOMPARE(fixture.rowNames(), rows);
        fixture.startNextStep(25s);
        QCOMPARE(fixture.rowNames(), rows);
        fixture.appendEvent(30s, "alertmanager-2", kind::nodeKilled, {{"by", StoryText("student")}});
        QCOMPARE(fixture.rowNames(), rows);
    }

    void scrapesAreShownWhileThereIsNoAlert()
    {
        StepTimelineFixture fixture;
        const auto scrapes = [view = fixture.timeline.view()] {
            return std::ranges::count(view->placedItems(), RunMark::Icon(Glyph::Scrape),
                [](const PlacedLaneItem& placed) { return placed.item().icon; });
        };
        fixture.appendEvent(24s, "prometheus-1", kind::scrapeOk, {{"to", StoryText("app")}});
        QCOMPARE(scrapes(), 0);
        fixture.timeline.clear();
        for (const auto at : {1s, 2s, 3s})
            fixture.appendEvent(at, "prometheus-1", kind::scrapeOk, {{"to", StoryText("app")}});
        QCOMPARE(scrapes(), 3);
    }

    void freezesWhileQuestionIsOpen()
    {
        StepTimelineFixture fixture;
        fixture.timeline.showSnapshot(timelineSnapshot(25s, true));
        QVERIFY(fixture.timeline.isFrozen());
        const auto before = fixture.blockTexts();
        fixture.timeline.showSnapshot(timelineSnapshot(26s, true, lab::ExerciseVerdict::Fail));
        QVERIFY2(fixture.timeline.isFrozen(), "a wrong answer is not the end of the question");
        fixture.trace.events.clear();
        auto& timeline = fixture.timeline;
        SampleTimelineTrace laterTrace;
        laterTrace.addEvent(30s, "alertmanager-1", kind::nodeKilled, {{"by", StoryText("student")}});
        timeline.addEvents(std::make_shared<const std::vector<Event>>(1, laterTrace.events.back()));
        timeline.showSnapshot(timelineSnapshot(31s, true));
        timeline.hide();
        static_cast<QWidget&>(timeline).show(); // forces an immediate refresh
        QCOMPARE(fixture.blockTexts(), before);
        QCOMPARE(fixture.clockText(), QStringLiteral("until 00:25.0"));
        timeline.showSnapshot(timelineSnapshot(32s));
        timeline.hide();
        static_cast<QWidget&>(timeline).show();
        QVERIFY(!timeline.isFrozen());
        QVERIFY(fixture.blockTexts().contains(QStringLiteral("00:30.0, alertmanager-1, killed by you")));
    }

    void runningPeerWaitDoesNotStateItsLength()
    {
        const Time start = test::sampleSnapshot()->startedAt;
        lab::TimelineBlock wait{.kind = lab::TimelineBlock::Kind::PeerWait,
            .from = start,
            .node = "a",
            .text = "waits",
            .showsDuration = true};
        QCOMPARE(lab::timelineText(wait, start + 3s), std::string("waits: 3 s so far"));
        wait.to = start + 5s;
        QCOMPARE(lab::timelineText(wait, start + 9s), std::string("waits: 5 s"));
    }

    void mentionsQuestionOnlyWhenVisible()
    {
        StepTimelineFixture fixture;
        const auto* note = fixture.timeline.findChild<ElidedLabel*>();
        fixture.timeline.showSnapshot(timelineSnapshot(25s, true));
        fixture.timeline.setReviewedStep(1);
        QVERIFY2(!note->text().contains(QStringLiteral("question")), qPrintable(note->text()));
        fixture.timeline.setReviewedStep(-1);
        QCOMPARE(note->text(), QStringLiteral("not updated until you answer the question"));
    }

    /// A finished step stays visible until the student continues, even if the next step has already begun.
    void keepsShowingStepBeingRead()
    {
        StepTimelineFixture fixture;
        const auto before = fixture.blockTexts();
        fixture.timeline.setReviewedStep(1);
        fixture.startNextStep(25s);
        QCOMPARE(fixture.blockTexts(), before);
        fixture.timeline.setReviewedStep(-1);
        QVERIFY(fixture.timeline.view()->scale().from > test::sampleSnapshot()->startedAt + 24s);
    }

    /// A step without events must show the timeline of the previous step. Here the step "back" has no events, because
    /// the student did its task one step early and it passed immediately.
    void stepWithoutEventsShowsPreviousTimeline()
    {
        SampleTimelineTrace trace;
        trace.addEvent(25s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Early")}});
        lab::StepTimelineBuilder reader;
        for (const auto& event : trace.events)
            reader.onEvent(event);
        const auto snapshot = timelineSnapshot(26s);
        QVERIFY(findTimelinePart(reader, *snapshot, snapshot->now).from == snapshot->startedAt + 25s);
        QVERIFY(findTimelinePart(reader, *snapshot, snapshot->now, "back").from == snapshot->startedAt + 10s);
    }

    void scrollsToNewestEvent()
    {
        StepTimelineFixture fixture;
        fixture.timeline.resize(1030, 100);
        const auto& view = *fixture.timeline.view();
        QVERIFY(view.verticalScrollBar()->maximum() > 0);
        const auto newest = std::ranges::max_element(
            view.placedItems(), {}, [](const PlacedLaneItem& placedBlock) { return placedBlock.item().id; });
        const auto box = view.boxOf(*newest);
        QVERIFY(box.top() >= 0 && box.bottom() <= view.viewport()->height());
        view.verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
        fixture.timeline.resize(1031, 100);
        QVERIFY2(view.verticalScrollBar()->value() == 0, "who has scrolled stays there");
    }

    void movesLongLabelToTooltip()
    {
        const StepTimelineFixture fixture(360);
        auto& view = *fixture.timeline.view();
        QCOMPARE(test::findTextPaintProblems(view), QStringList());
        test::TextRecordingDevice spied(view);
        view.render(&spied);
        for (const auto& painted : spied.texts())
            QVERIFY2(!painted.text.contains(u'…'), qPrintable(painted.text));
        const auto wait = std::ranges::find_if(view.placedItems(),
            [](const PlacedLaneItem& placed) { return placed.item().labels.first().startsWith("waits for position"); });
        QCOMPARE(wait->label, QStringLiteral("3 s"));
        QVERIFY(
            view.toolTipOf(*wait).startsWith(QStringLiteral("00:20.0, alertmanager-2, waits for position 0: 3 s\n")));
    }

    void scrollsBackToEarlierSteps()
    {
        StepTimelineFixture fixture;
        auto& view = *fixture.timeline.view();
        const auto notification = QStringLiteral("00:20.0, webhook, firing from alertmanager-1");
        fixture.startNextStep(25s);
        QVERIFY(!fixture.blockTexts().contains(notification));
        QTest::keyClick(&view, Qt::Key_PageUp);
        QVERIFY(fixture.blockTexts().contains(notification));
        fixture.appendEvent(27s, "prometheus-2", kind::nodeStarted, {{"by", StoryText("student")}});
        QVERIFY2(fixture.blockTexts().contains(notification), "who has scrolled stays there");
        QTest::keyClick(&view, Qt::Key_End);
        QVERIFY(fixture.blockTexts().contains(QStringLiteral("00:27.0, prometheus-2, started by you")));
    }

    void showsDelayedNotificationInLaterStep_data()
    {
        QTest::addColumn<int>("seconds"); // until the receiver responds
        QTest::addColumn<bool>("showsNotification");
        QTest::newRow("at once, in the step before") << 0 << false;
        QTest::newRow("after many attempts, in this step") << 4 << true;
    }

    void showsDelayedNotificationInLaterStep()
    {
        QFETCH(int, seconds);
        QFETCH(bool, showsNotification);
        SampleTimelineTrace trace;
        trace.addEvent(
            22s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
        lab::StepTimelineBuilder reader;
        for (auto& event : trace.events) {
            if (event.kind == kind::notificationSent)
                event.at += std::chrono::seconds{seconds};
            reader.onEvent(event);
        }
        const auto blocks = reader.blocks(reader.steps().back().from);
        const auto isNotification = [](const auto& block) {
            return block.kind == lab::TimelineBlock::Kind::Notification;
        };
        QCOMPARE(std::ranges::any_of(blocks, isNotification), showsNotification);
    }

    /// If the view is too short for all rows, nodes with events in the current step keep their rows.
    void shortViewOmitsInactiveRows()
    {
        StepTimelineFixture fixture;
        fixture.startNextStep(25s);
        fixture.appendEvent(30s, "alertmanager-1", kind::nodeKilled, {{"by", StoryText("student")}});
        fixture.timeline.resize(1030, 100);
        QVERIFY(fixture.rowNames().contains(QStringLiteral("alertmanager-1")));
        QVERIFY(!fixture.rowNames().contains(QStringLiteral("webhook")));
        QCOMPARE(fixture.timeline.view()->verticalScrollBar()->maximum(), 0);
    }

    void selectsEventsAndNodesByMouseAndKeyboard()
    {
        StepTimelineFixture fixture;
        auto& view = *fixture.timeline.view();
        QSignalSpy events(&fixture.timeline, &StepTimelinePanel::eventRequested),
            nodes(&fixture.timeline, &StepTimelinePanel::nodeSelected);
        QTest::mouseClick(
            view.viewport(), Qt::LeftButton, {}, view.boxOf(view.placedItems().front()).center().toPoint());
        QCOMPARE(events.takeFirst().front().toULongLong(), view.placedItems().front().item().id);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.cellsBoxOf(0).center().toPoint());
        QCOMPARE(nodes.takeFirst().front().toString(), QStringLiteral("prometheus-1"));
        QTest::keyClick(&view, Qt::Key_Right);
        QVERIFY2(view.accessibleDescription().endsWith(QStringLiteral("prometheus-1, prometheus-2 is down: firing")),
            qPrintable(view.accessibleDescription()));
        QTest::keyClick(&view, Qt::Key_Down);
        QTest::keyClick(&view, Qt::Key_Down);
        QVERIFY2(view.accessibleDescription().contains(QStringLiteral("alertmanager-1")),
            qPrintable(view.accessibleDescription()));
        QTest::keyClick(&view, Qt::Key_Return);
        QCOMPARE(events.count(), 1);
        const auto* list = QAccessible::queryAccessibleInterface(&view);
        QCOMPARE(list->childCount(), int(view.placedItems().size()));
        QCOMPARE(list->child(list->childCount() - 1)->text(QAccessible::Name),
            QStringLiteral("00:20.0, webhook, firing from alertmanager-1"));
    }

    void savesScreenshots_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::addColumn<double>("text");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1030 << 1.0;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1030 << 1.0;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 640 << 1.0;
        QTest::newRow("large") << int(Theme::Mode::Light) << 1030 << 1.5;
    }

    void savesScreenshots()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        Theme::instance().apply(Theme::Mode(mode));
        StepTimelineFixture fixture(width);
        test::saveScreenshot(
            fixture.timeline, QStringLiteral("step-story-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().setTextScale(1);
        Theme::instance().apply(Theme::Mode::Light);
    }
};

HALAB_TEST(StepTimelineViewTest, "step_timeline_view")
#include "step_timeline_view_test.moc"
