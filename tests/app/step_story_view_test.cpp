// The story of a step below the picture: nothing on top of anything else, and it stands still while a question asks
// about it.

#include "app/painted_texts.h"
#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "sequence/step_story.h"
#include "sequence/step_story_view.h"
#include "support/registry.h"
#include "theme/theme.h"

#include <QAccessible>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

namespace {

using StoryText = std::string;

/// prometheus-2 was stopped, its peer tells two Alertmanagers, and one of them notifies the webhook.
class OneStory {
public:
    OneStory()
    {
        for (const char* node : {"prometheus-1", "prometheus-2"})
            happens(0s, node, kind::nodeStarted, {{"node_kind", StoryText("prometheus")}, {"by", StoryText("lab")}});
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            happens(0s, node, kind::nodeStarted, {{"node_kind", StoryText("alertmanager")}, {"by", StoryText("lab")}});
        happens(1s, "student", kind::stepStarted, {{"step", StoryText("predict")}, {"title", StoryText("Predict")}});
        happens(10s, "student", kind::stepStarted,
            {{"step", StoryText("stop")}, {"title", StoryText("Stop one Prometheus")}});
        happens(12s, "prometheus-2", kind::nodeStopped, {{"by", StoryText("student")}});
        happens(13s, "prometheus-1", kind::targetDown, {{"instance", StoryText("prometheus-2:9090")}});
        alert(14s, kind::alertPending);
        alert(18s, kind::alertFiring);
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            happens(18s, node, kind::groupCreated, group({{"group_wait", 2.0}}));
        for (const char* node : {"alertmanager-1", "alertmanager-2"})
            happens(20s, node, kind::groupFlush, group({{"firing", std::int64_t{1}}}));
        happens(20s, "alertmanager-2", kind::notifyWait, group({{"position", std::int64_t{1}}, {"wait", 3.0}}));
        happens(20s, "alertmanager-1", kind::notificationSend,
            group({{"to", StoryText("webhook")}, {"status", StoryText("firing")}}));
        happens(20010ms, "alertmanager-1", kind::notificationSent, group({{"to", StoryText("webhook")}}),
            reason::firstNotification);
        happens(20010ms, "alertmanager-1", kind::decision, group({{"outcome", StoryText("sent")}}),
            reason::firstNotification);
        happens(
            23s, "alertmanager-2", kind::decision, group({{"outcome", StoryText("skipped")}}), reason::deduplicated);
    }

    void happens(Duration at, const char* node, const char* kind, Fields fields, std::string why = {})
    {
        auto event = test::sampleEvent(node, kind, std::move(fields), std::move(why));
        event.at = test::sampleSnapshot()->startedAt + at;
        event.id = events.size() + 1;
        events.push_back(event);
    }

    std::vector<Event> events;

private:
    void alert(Duration at, const char* kind)
    {
        happens(at, "prometheus-1", kind,
            {{"alertname", StoryText("InstanceDown")}, {"instance", StoryText("prometheus-2:9090")},
                {"fingerprint", StoryText("f1")}});
    }
    static Fields group(Fields more)
    {
        Fields fields{{"group", StoryText("{}:{job=\"prometheus\"}")}, {"receiver", StoryText("web.hook")},
            {"integration", StoryText("webhook[0]")}};
        fields.insert(fields.end(), more.begin(), more.end());
        return fields;
    }
};

lab::SnapshotPtr storySnapshot(Duration at, bool isAsked = false, lab::Verdict answer = lab::Verdict::Unknown)
{
    auto snapshot = std::make_shared<lab::Snapshot>(*test::sampleSnapshot());
    snapshot->now = snapshot->startedAt + at;
    snapshot->guide = test::sampleGuide();
    if (isAsked) {
        snapshot->guide.currentStep = 2;
        lab::CheckView why;
        why.questions.emplace_back().ask = "Why?";
        why.verdict = answer;
        snapshot->guide.steps[2].checks = {why};
    }
    return snapshot;
}

struct ShownStory {
    explicit ShownStory(int width = 1030, Duration until = 24s)
    {
        story.resize(width, 175);
        static_cast<QWidget&>(story).show();
        story.add(std::make_shared<const std::vector<Event>>(told.events));
        story.show(storySnapshot(until));
    }
    QStringList texts() const
    {
        QStringList out;
        for (const auto& one : story.view()->shown())
            out << one.text;
        return out;
    }
    QString clock() const { return story.findChild<QLabel*>(QStringLiteral("storyClock"))->text(); }

    OneStory told;
    StepStory story;
};

} // namespace

class StepStoryViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void tellsTheStep()
    {
        const ShownStory shown;
        QCOMPARE(shown.texts().join(u'\n'),
            QStringLiteral(
                "prometheus-2 is down: pending 4 s\nfiring\nstopped by you\ngroup waits 2 s\nnotifies webhook\n"
                "group waits 2 s\nwaits for position 0\nnot sent: already notified"));
        QCOMPARE(shown.clock(), QStringLiteral("● live 00:24.0"));
    }

    /// "Yet" would promise something that can no longer come.
    void aFinishedStepCanBeEmpty()
    {
        StepStoryView view;
        view.resize(600, 175);
        for (const bool isOver : {false, true}) {
            view.showSections({{.title = {}, .rows = {}, .isOver = isOver}}, zeroTime);
            test::SpiedWindow spied(view);
            view.render(&spied);
            QCOMPARE(spied.texts().size(), 1);
            QCOMPARE(spied.texts().front().text,
                isOver ? QStringLiteral("Nothing happened in this step")
                       : QStringLiteral("Nothing has happened in this step yet"));
        }
    }

    void nothingLiesOnAnythingElse_data()
    {
        QTest::addColumn<int>("width");
        for (const int width : {300, 640, 1030, 1900})
            QTest::addRow("%d pixels", width) << width;
    }

    void nothingLiesOnAnythingElse()
    {
        QFETCH(int, width);
        const ShownStory shown(width);
        const auto& all = shown.story.view()->shown();
        QVERIFY(!all.empty());
        for (const auto& one : all)
            for (const auto& other : all)
                QVERIFY2(&one == &other || !one.box.intersects(other.box), qPrintable(one.text + u'/' + other.text));
        const auto leftOf = [&](int index) { return all[std::size_t(index)].box.left(); };
        QVERIFY(leftOf(0) < leftOf(1) && leftOf(1) <= leftOf(3)); // pending, firing, then the groups
        QCOMPARE(leftOf(3), leftOf(5)); // at one moment
    }

    void standsStillForAQuestion()
    {
        ShownStory shown;
        shown.story.show(storySnapshot(25s, true));
        QVERIFY(shown.story.isHeld());
        const auto before = shown.texts();
        shown.story.show(storySnapshot(26s, true, lab::Verdict::Fail));
        QVERIFY2(shown.story.isHeld(), "a wrong answer is not the end of the question");
        shown.told.events.clear();
        auto& story = shown.story;
        OneStory more;
        more.happens(30s, "alertmanager-1", kind::nodeKilled, {{"by", StoryText("student")}});
        story.add(std::make_shared<const std::vector<Event>>(1, more.events.back()));
        story.show(storySnapshot(31s, true));
        story.hide();
        static_cast<QWidget&>(story).show(); // tells it at once
        QCOMPARE(shown.texts(), before);
        QCOMPARE(shown.clock(), QStringLiteral("● live 00:31.0"));
        story.show(storySnapshot(32s));
        story.hide();
        static_cast<QWidget&>(story).show();
        QVERIFY(!story.isHeld());
        QVERIFY(shown.texts().contains(QStringLiteral("killed by you")));
    }

    /// What came of a step can be read until the student goes on, also when the next one has begun.
    void staysWithTheStepThatIsRead()
    {
        ShownStory shown;
        const auto before = shown.texts();
        OneStory more;
        more.happens(
            25s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
        shown.story.read(1);
        shown.story.add(std::make_shared<const std::vector<Event>>(1, more.events.back()));
        shown.story.show(storySnapshot(26s));
        shown.story.hide();
        static_cast<QWidget&>(shown.story).show(); // tells it at once
        QCOMPARE(shown.texts(), before);
        shown.story.read(-1);
        QVERIFY2(shown.story.view()->verticalScrollBar()->value() > 0, "the next step is told below");
    }

    /// What it asks for was done a step early, and so it has passed at once.
    void aStepWithoutNewsKeepsTheStoryBefore()
    {
        OneStory told;
        told.happens(25s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Early")}});
        lab::StoryReader reader;
        for (const auto& event : told.events)
            reader.take(event);
        const auto snapshot = storySnapshot(26s);
        QCOMPARE(
            storySections(reader, snapshot->guide, snapshot->now).back().rows.size(), std::size_t(1)); // still away
        const auto finished = storySections(reader, snapshot->guide, snapshot->now, "back");
        QCOMPARE(finished.size(), std::size_t(1));
        QCOMPARE(finished.back().rows.size(), std::size_t(4));
    }

    void theNewestEventIsInSight()
    {
        ShownStory shown;
        shown.story.resize(1030, 90);
        const auto& view = *shown.story.view();
        QVERIFY(view.verticalScrollBar()->maximum() > 0);
        const auto box = view.boxOf(view.shown().back());
        QVERIFY(box.top() >= 0 && box.bottom() <= view.viewport()->height());
        view.verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
        shown.story.resize(1031, 90);
        QVERIFY2(view.verticalScrollBar()->value() == 0, "who has scrolled stays there");
    }

    /// A node with two groups has two rows, and the first may be scrolled away.
    void theTopmostRowHasAName()
    {
        StepStoryView view;
        view.resize(600, 40);
        const lab::StoryRow first{.node = "alertmanager-1", .peer = {}, .group = "app-1", .blocks = {}};
        auto second = first;
        second.group = "app-2";
        view.showSections({{.title = {}, .rows = {first, second, second, second}}}, zeroTime);
        view.show();
        view.verticalScrollBar()->setValue(2 * view.verticalScrollBar()->singleStep());
        test::SpiedWindow spied(view);
        view.render(&spied);
        QCOMPARE(spied.texts().size(), 1);
        QCOMPARE(spied.texts().front().text, QStringLiteral("alertmanager-1"));
    }

    void noWordsHideBehindTheNames()
    {
        const ShownStory shown(520);
        auto& view = *shown.story.view();
        QVERIFY(view.horizontalScrollBar()->value() > 0);
        QCOMPARE(test::badlyPainted(view), QStringList());
    }

    /// A wide step that is over takes no room from the one that is told.
    void onlyStepsInSightAreScrolled()
    {
        ShownStory shown(300);
        const auto& view = *shown.story.view();
        QVERIFY(view.horizontalScrollBar()->maximum() > 0);
        OneStory more;
        more.happens(
            25s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
        shown.story.add(std::make_shared<const std::vector<Event>>(1, more.events.back()));
        shown.story.show(storySnapshot(26s));
        shown.story.hide();
        static_cast<QWidget&>(shown.story).show(); // tells it at once
        QCOMPARE(view.horizontalScrollBar()->maximum(), 0);
        view.verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
        QTRY_VERIFY_WITH_TIMEOUT(view.horizontalScrollBar()->maximum() > 0, test::patience);
    }

    void tellsWhatArrivesLater_data()
    {
        QTest::addColumn<int>("seconds"); // until the receiver answers
        QTest::addColumn<bool>("isTold");
        QTest::newRow("at once, in the step before") << 0 << false;
        QTest::newRow("after many attempts, in this step") << 4 << true;
    }

    void tellsWhatArrivesLater()
    {
        QFETCH(int, seconds);
        QFETCH(bool, isTold);
        OneStory told;
        told.happens(
            22s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
        lab::StoryReader reader;
        for (auto& event : told.events) {
            if (event.kind == kind::notificationSent)
                event.at += std::chrono::seconds{seconds};
            reader.take(event);
        }
        const auto blocks = reader.blocks(reader.steps().back().from);
        const auto isIt = [](const auto& block) { return block.kind == lab::StoryBlock::Kind::Notification; };
        QCOMPARE(std::ranges::any_of(blocks, isIt), isTold);
    }

    /// What happens now is in sight first.
    void whoHasBeenAwayStandsBelow()
    {
        OneStory told;
        told.happens(
            24s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
        told.happens(30s, "alertmanager-1", kind::nodeKilled, {{"by", StoryText("student")}});
        lab::StoryReader reader;
        for (const auto& event : told.events)
            reader.take(event);
        QStringList nodes;
        for (const auto& row : reader.rows(reader.steps().back().from))
            nodes << QString::fromStdString(row.node);
        QCOMPARE(nodes, QStringList({QStringLiteral("alertmanager-1"), QStringLiteral("prometheus-2")}));
    }

    void leadsToEventsAndNodes()
    {
        ShownStory shown;
        auto& view = *shown.story.view();
        QSignalSpy events(&shown.story, &StepStory::eventWanted), nodes(&shown.story, &StepStory::nodeChosen);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.boxOf(view.shown().front()).center().toPoint());
        QCOMPARE(events.takeFirst().front().toULongLong(), view.shown().front().block->event);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.nameOf(0).center().toPoint());
        QCOMPARE(nodes.takeFirst().front().toString(), QStringLiteral("prometheus-1"));
        QTest::keyClick(&view, Qt::Key_Right);
        QVERIFY2(view.accessibleDescription().endsWith(QStringLiteral("prometheus-1, firing")),
            qPrintable(view.accessibleDescription()));
        QTest::keyClick(&view, Qt::Key_Down);
        QTest::keyClick(&view, Qt::Key_Down);
        QVERIFY2(view.accessibleDescription().contains(QStringLiteral("alertmanager-1")),
            qPrintable(view.accessibleDescription()));
        QTest::keyClick(&view, Qt::Key_Return);
        QCOMPARE(events.count(), 1);
        const auto* list = QAccessible::queryAccessibleInterface(&view);
        QCOMPARE(list->childCount(), int(view.shown().size()));
        QCOMPARE(list->child(list->childCount() - 1)->text(QAccessible::Name),
            QStringLiteral("00:23.0, alertmanager-2, not sent: already notified"));
    }

    void pictures_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::addColumn<double>("text");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1030 << 1.0;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1030 << 1.0;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 640 << 1.0;
        QTest::newRow("large") << int(Theme::Mode::Light) << 1030 << 1.5;
    }

    void pictures()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        QFETCH(double, text);
        Theme::instance().setTextScale(text);
        Theme::instance().apply(Theme::Mode(mode));
        ShownStory shown(width);
        test::saveScreenshot(shown.story, QStringLiteral("step-story-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().setTextScale(1);
        Theme::instance().apply(Theme::Mode::Light);
    }
};

HALAB_TEST(StepStoryViewTest, "step_story_view")
#include "step_story_view_test.moc"
