// Tests the step story below the topology view: blocks are drawn to scale and do not overlap, and the story freezes
// while a question about it is open.

#include "app/painted_texts.h"
#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/views/sequence/step_story.h"
#include "gui/views/sequence/step_story_view.h"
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
        happens(20005ms, "webhook", kind::notificationReceived,
            group({{"from", StoryText("alertmanager-1")}, {"status", StoryText("firing")}}));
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

/// Returns a sample snapshot at `at` after the start. With `hasQuestion`, the current step has a question whose verdict
/// is `answer`.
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

/// A visible StepStoryPanel widget that shows a SampleStoryTrace.
struct ShownStory {
    explicit ShownStory(int width = 1030, Duration until = 24s)
    {
        story.resize(width, 200);
        static_cast<QWidget&>(story).show();
        story.add(std::make_shared<const std::vector<Event>>(told.events));
        story.show(storySnapshot(until));
    }
    QStringList texts() const
    {
        QStringList out;
        for (const auto& one : story.view()->shown())
            if (one.shape != PlacedBlock::Shape::Tick)
                out << story.view()->spoken(one);
        return out;
    }
    QStringList names() const
    {
        QStringList out;
        for (const auto& one : story.view()->rows())
            out << QString::fromStdString(one.row->node);
        return out;
    }
    /// Appends an event to the trace and refreshes the widget immediately.
    void goesOn(Duration at, const char* node, const char* kind, Fields fields)
    {
        told.happens(at, node, kind, std::move(fields));
        story.add(std::make_shared<const std::vector<Event>>(1, told.events.back()));
        story.show(storySnapshot(at + 1s));
        story.hide();
        static_cast<QWidget&>(story).show();
    }
    void nextStepBegins(Duration at)
    {
        goesOn(at, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Bring it back")}});
    }
    QString clock() const { return story.findChild<QLabel*>(QStringLiteral("storyClock"))->text(); }

    OneStory told;
    StepStory story;
};

/// Returns random rows with blocks of every kind, both clustered and isolated. Some lie outside the 30 seconds from
/// `start`.
std::vector<lab::StoryRow> randomStory(std::mt19937& random, Time start)
{
    const auto below = [&](int end) { return int(random() % unsigned(end)); };
    std::vector<lab::StoryRow> rows(std::size_t(below(9)) + 1);
    for (auto& row : rows) {
        auto at = start - 5s;
        for (int left = below(40); left > 0; --left) {
            at += std::chrono::milliseconds{below(below(2) == 0 ? 100 : 5000)};
            const auto kind = lab::StoryBlock::Kind(below(int(lab::StoryBlock::Kind::Scrape) + 1));
            const auto end = below(8) == 0 ? zeroTime : at + std::chrono::milliseconds{below(8000)};
            row.blocks.push_back({.kind = kind,
                .from = at,
                .to = lab::isLasting(kind) ? end : at,
                .node = "node",
                .about = std::to_string(below(3)),
                .text = StoryText(std::size_t(below(30)) + 1, 'n'),
                .brief = StoryText(std::size_t(below(6)), 'b'),
                .isCounted = lab::isWait(kind)});
        }
    }
    return rows;
}

/// Describes what is wrong with a block's position or label. Returns an empty string if both are correct.
QString faultOfPlace(const PlacedBlock& one, const TimeScale& scale, Time now, const StepStorySizes& sizes)
{
    constexpr qreal exact = 1e-6;
    const auto& block = one.block();
    const qreal x =
        scale.left + (scale.right - scale.left) * seconds(block.from - scale.from) / seconds(scale.to - scale.from);
    const auto box = one.box;
    if (one.shape == PlacedBlock::Shape::Bar) {
        const auto end = std::min(block.isOpen() ? std::max(now, block.from) : block.to, scale.to);
        if (std::abs(box.left() - std::max(x, scale.left)) > exact || std::abs(box.right() - scale.xOf(end)) > exact)
            return QStringLiteral("a bar is not to scale");
    } else if (one.shape == PlacedBlock::Shape::Tick) {
        if (std::abs(box.center().x() - x) > exact)
            return QStringLiteral("a tick is not at its time");
    } else {
        const qreal least = block.kind == lab::StoryBlock::Kind::Back ? x - sizes.mark : x;
        if (box.left() < least - exact || box.left() > x + marksShiftMax * sizes.mark + exact)
            return QStringLiteral("a mark is not at its time");
    }
    const auto whole = one.label.isEmpty() ? box : box.united(one.labelBox);
    if (whole.left() < scale.left - sizes.tick || whole.right() > scale.right + sizes.margin())
        return QStringLiteral("it leaves the view");
    auto labels = lab::storyLabels(block, now);
    labels.insert(labels.end(), {StoryText(), block.text});
    if (std::ranges::find(labels, one.label.toStdString()) == labels.end() ||
        QFontMetricsF(sizes.font).horizontalAdvance(one.label) > one.labelBox.width())
        return QStringLiteral("its label is cut");
    return {};
}

/// Describes a forbidden overlap of two blocks, or returns an empty string. A mark may overlap a bar, and a label may
/// overlap the bar recorded as its background.
QString faultOfPair(const PlacedBlock& one, const PlacedBlock& other)
{
    const auto meet = [](const QRectF& a, const QRectF& b) { return a.intersected(b).width() > 1e-6; };
    const bool isOnBar = (one.shape == PlacedBlock::Shape::Mark && other.shape == PlacedBlock::Shape::Bar) ||
        (other.shape == PlacedBlock::Shape::Mark && one.shape == PlacedBlock::Shape::Bar);
    if (!isOnBar && meet(one.box, other.box))
        return QStringLiteral("two blocks overlap");
    if (one.label.isEmpty())
        return {};
    if (!other.label.isEmpty() && meet(one.labelBox, other.labelBox))
        return QStringLiteral("two labels overlap");
    if (one.ground != &other.block() && meet(one.labelBox, other.box))
        return QStringLiteral("a label lies on a block");
    return {};
}

} // namespace

class StepStoryViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void tellsTheStep()
    {
        const ShownStory shown;
        QCOMPARE(shown.texts(),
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
        QCOMPARE(shown.clock(), QStringLiteral("● live 00:24.0"));
    }

    void theLayoutHoldsForAnyStory()
    {
        const auto sizes = StepStorySizes::ofFont(Theme::font());
        const auto start = test::sampleSnapshot()->startedAt;
        const auto first = unsigned(std::max(1, qEnvironmentVariableIntValue("HALAB_SEED")));
        for (auto seed = first; seed < first + 200; ++seed) {
            std::mt19937 random(seed);
            const auto rows = randomStory(random, start);
            const TimeScale scale{.from = start, .to = start + 30s, .left = 100, .right = 150 + qreal(random() % 1500)};
            const qreal height = 40 + qreal(random() % 600);
            const auto now = start + 1min;
            const auto layout = layoutStory(rows, scale, now, height, sizes);
            const auto told = [seed](const StoryText& fault) { return "seed " + std::to_string(seed) + ": " + fault; };
            QVERIFY2(layout.linesInSight * layout.line <= height, told("a row is half hidden").c_str());
            QVERIFY2(std::ranges::is_sorted(layout.rows, {}, &PlacedRow::row), told("rows change their order").c_str());
            std::vector<const lab::StoryBlock*> placed;
            for (const auto& one : layout.blocks) {
                auto fault = faultOfPlace(one, scale, now, sizes);
                for (const auto& other : layout.blocks)
                    if (&other != &one && std::abs(other.line - one.line) < 2)
                        fault += faultOfPair(one, other);
                QVERIFY2(fault.isEmpty(), told(fault.toStdString()).c_str());
                QVERIFY2(one.box.top() >= one.line * layout.line && one.box.bottom() <= (one.line + 1) * layout.line,
                    told("a block leaves its line").c_str());
                placed.insert(placed.end(), one.blocks.begin(), one.blocks.end());
            }
            for (const auto& row : rows)
                for (const auto& block : row.blocks)
                    QVERIFY2(
                        block.from < scale.from || block.from > scale.to || std::ranges::count(placed, &block) == 1,
                        told("a block has not exactly one place").c_str());
        }
    }

    void rowsStayFromStepToStep()
    {
        ShownStory shown;
        const auto rows = QStringLiteral("prometheus-1 prometheus-2 alertmanager-1 alertmanager-2 webhook").split(u' ');
        QCOMPARE(shown.names(), rows);
        shown.nextStepBegins(25s);
        QCOMPARE(shown.names(), rows);
        shown.goesOn(30s, "alertmanager-2", kind::nodeKilled, {{"by", StoryText("student")}});
        QCOMPARE(shown.names(), rows);
    }

    void scrapesAreShownWhileThereIsNoAlert()
    {
        ShownStory shown;
        const auto scrapes = [view = shown.story.view()] {
            return std::ranges::count(
                view->shown(), lab::StoryBlock::Kind::Scrape, [](const PlacedBlock& one) { return one.block().kind; });
        };
        shown.goesOn(24s, "prometheus-1", kind::scrapeOk, {{"to", StoryText("app")}});
        QCOMPARE(scrapes(), 0);
        shown.story.clear();
        for (const auto at : {1s, 2s, 3s})
            shown.goesOn(at, "prometheus-1", kind::scrapeOk, {{"to", StoryText("app")}});
        QCOMPARE(scrapes(), 3);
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
        static_cast<QWidget&>(story).show(); // forces an immediate refresh
        QCOMPARE(shown.texts(), before);
        QCOMPARE(shown.clock(), QStringLiteral("● live 00:31.0"));
        story.show(storySnapshot(32s));
        story.hide();
        static_cast<QWidget&>(story).show();
        QVERIFY(!story.isHeld());
        QVERIFY(shown.texts().contains(QStringLiteral("00:30.0, alertmanager-1, killed by you")));
    }

    void speaksOfAQuestionOnlyWhenItIsInSight()
    {
        ShownStory shown;
        const auto* note = shown.story.findChild<ElidedLabel*>();
        shown.story.show(storySnapshot(25s, true));
        shown.story.read(1);
        QVERIFY2(!note->text().contains(QStringLiteral("question")), qPrintable(note->text()));
        shown.story.read(-1);
        QCOMPARE(note->text(), QStringLiteral("stopped at 00:25.0 until you answer the question"));
    }

    /// A finished step stays visible until the student continues, even if the next step has already begun.
    void staysWithTheStepThatIsRead()
    {
        ShownStory shown;
        const auto before = shown.texts();
        shown.story.read(1);
        shown.nextStepBegins(25s);
        QCOMPARE(shown.texts(), before);
        shown.story.read(-1);
        QVERIFY(shown.story.view()->scale().from > test::sampleSnapshot()->startedAt + 24s);
    }

    /// The student did the step's task one step early, so it passed immediately and has no events.
    void aStepWithoutNewsKeepsTheStoryBefore()
    {
        OneStory told;
        told.happens(25s, "student", kind::stepStarted, {{"step", StoryText("back")}, {"title", StoryText("Early")}});
        lab::StoryReader reader;
        for (const auto& event : told.events)
            reader.take(event);
        const auto snapshot = storySnapshot(26s);
        QVERIFY(storyPart(reader, *snapshot, snapshot->now).from == snapshot->startedAt + 25s);
        QVERIFY(storyPart(reader, *snapshot, snapshot->now, "back").from == snapshot->startedAt + 10s);
    }

    void theNewestEventIsInSight()
    {
        ShownStory shown;
        shown.story.resize(1030, 100);
        const auto& view = *shown.story.view();
        QVERIFY(view.verticalScrollBar()->maximum() > 0);
        const auto newest =
            std::ranges::max_element(view.shown(), {}, [](const PlacedBlock& one) { return one.block().event; });
        const auto box = view.boxOf(*newest);
        QVERIFY(box.top() >= 0 && box.bottom() <= view.viewport()->height());
        view.verticalScrollBar()->triggerAction(QScrollBar::SliderToMinimum);
        shown.story.resize(1031, 100);
        QVERIFY2(view.verticalScrollBar()->value() == 0, "who has scrolled stays there");
    }

    void whatDoesNotFitIsLeftToTheTooltip()
    {
        const ShownStory shown(360);
        auto& view = *shown.story.view();
        QCOMPARE(test::badlyPainted(view), QStringList());
        test::SpiedWindow spied(view);
        view.render(&spied);
        for (const auto& one : spied.texts())
            QVERIFY2(!one.text.contains(u'…'), qPrintable(one.text));
        const auto wait = std::ranges::find(
            view.shown(), lab::StoryBlock::Kind::TurnWait, [](const PlacedBlock& one) { return one.block().kind; });
        QCOMPARE(wait->label, QStringLiteral("3 s"));
        QVERIFY(view.toolTipOf(*wait).startsWith(QStringLiteral("00:20.0  waits for position 0: 3 s\n")));
    }

    void earlierStepsLieToTheLeft()
    {
        ShownStory shown;
        auto& view = *shown.story.view();
        const auto notification = QStringLiteral("00:20.0, webhook, firing from alertmanager-1");
        shown.nextStepBegins(25s);
        QVERIFY(!shown.texts().contains(notification));
        QTest::keyClick(&view, Qt::Key_PageUp);
        QVERIFY(shown.texts().contains(notification));
        shown.goesOn(27s, "prometheus-2", kind::nodeStarted, {{"by", StoryText("student")}});
        QVERIFY2(shown.texts().contains(notification), "who has scrolled stays there");
        QTest::keyClick(&view, Qt::Key_End);
        QVERIFY(shown.texts().contains(QStringLiteral("00:27.0, prometheus-2, started by you")));
    }

    void tellsWhatArrivesLater_data()
    {
        QTest::addColumn<int>("seconds"); // until the receiver responds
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

    /// Rows with current activity take priority.
    void aLowViewLeavesOutRowsWithoutNews()
    {
        ShownStory shown;
        shown.nextStepBegins(25s);
        shown.goesOn(30s, "alertmanager-1", kind::nodeKilled, {{"by", StoryText("student")}});
        shown.story.resize(1030, 100);
        QVERIFY(shown.names().contains(QStringLiteral("alertmanager-1")));
        QVERIFY(!shown.names().contains(QStringLiteral("prometheus-2")));
        QCOMPARE(shown.story.view()->verticalScrollBar()->maximum(), 0);
    }

    void leadsToEventsAndNodes()
    {
        ShownStory shown;
        auto& view = *shown.story.view();
        QSignalSpy events(&shown.story, &StepStory::eventWanted), nodes(&shown.story, &StepStory::nodeChosen);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.boxOf(view.shown().front()).center().toPoint());
        QCOMPARE(events.takeFirst().front().toULongLong(), view.shown().front().block().event);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, view.nameOf(view.rows().front()).center().toPoint());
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
        QCOMPARE(list->childCount(), int(view.shown().size()));
        QCOMPARE(list->child(list->childCount() - 1)->text(QAccessible::Name),
            QStringLiteral("00:20.0, webhook, firing from alertmanager-1"));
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
