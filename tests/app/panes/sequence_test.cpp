// Tests the sequence diagram: how events are combined into messages, waits and decisions, their layout, and navigation
// between them.

#include "app/painted_texts.h"
#include "app/sample_snapshot.h"
#include "app/screenshots.h"
#include "gui/kit/theme/theme.h"
#include "gui/session/playhead.h"
#include "gui/views/events/event_filter.h"
#include "gui/views/events/event_model.h"
#include "gui/views/sequence/sequence_items.h"
#include "gui/views/sequence/sequence_view.h"
#include "support/registry.h"

#include <QAccessible>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

namespace {

constexpr Time traceStart{std::chrono::seconds{1'767'225'600}};

using Text = std::string;

/// A synthetic trace of two Alertmanagers whose link is cut. Both notify the webhook, three seconds apart.
class SplitBrainTrace {
public:
    SplitBrainTrace()
    {
        addLinkChange(true, 24s);
        addEvent(
            25s, "prometheus-1", kind::alertPending, {{"alertname", Text("AppDown")}, {"fingerprint", Text("f1")}});
        const auto firing = addEvent(
            27s, "prometheus-1", kind::alertFiring, {{"alertname", Text("AppDown")}, {"fingerprint", Text("f1")}});
        for (const char* to : {"alertmanager-1", "alertmanager-2"}) {
            const auto post = addEvent(27s, "prometheus-1", kind::alertPost,
                {{"to", Text(to)}, {"firing", std::int64_t{1}}, {"alertname", Text("AppDown")}}, firing);
            const auto received = addEvent(27001ms, to, kind::alertReceived,
                {{"from", Text("prometheus-1")}, {"alertname", Text("AppDown")}}, post);
            addEvent(27001ms, to, kind::groupCreated, groupFields({{"group_wait", 2.0}}), received);
        }
        addNotification("alertmanager-1", 0, 29s);
        const auto entry = addEvent(29010ms, "alertmanager-1", kind::nflogLogged, groupFields({}));
        for (const auto at : {29100ms, 29300ms, 29500ms}) // gossip retransmits
            addEvent(at, "alertmanager-1", kind::gossipSend,
                {{"to", Text("alertmanager-2")}, {"message", Text("nflog")}, {"bytes", std::int64_t{95}}}, entry);
        addNotification("alertmanager-2", 1, 32s);
    }

    /// Appends an event that occurs `at` after the start, and returns its ID.
    EventId addEvent(
        Duration at, const char* node, const char* kind, Fields fields, EventId cause = 0, std::string reasonCode = {})
    {
        auto event = test::sampleEvent(node, kind, std::move(fields), std::move(reasonCode));
        event.at = traceStart + at;
        event.id = events.size() + 1;
        event.cause = cause;
        events.push_back(event);
        return event.id;
    }

    void addLinkChange(bool cut, Duration at)
    {
        addEvent(at, "student", kind::linkChanged,
            {{"from", Text("alertmanager-1")}, {"to", Text("alertmanager-2")}, {"cut", cut},
                {"state", Text(cut ? "cut" : "healthy")}, {"by", Text("student")}});
    }

    static Fields groupFields(Fields extraFields)
    {
        Fields fields{{"group", Text("{}:{alertname=\"AppDown\"}")}, {"receiver", Text("web.hook")},
            {"integration", Text("webhook[0]")}};
        fields.append_range(extraFields);
        return fields;
    }

    /// Returns the fields of a received notification. In the payload, the receiver's name is escaped as a regular
    /// expression.
    static Fields arrivalFields(const char* from)
    {
        return {{"group", Text("{}:{alertname=\"AppDown\"}")}, {"receiver", Text("web\\.hook")}, {"from", Text(from)},
            {"status", Text("firing")}};
    }

    std::vector<Event> events;

private:
    /// Appends the events of one notification from `node` to the webhook, sent at time `at`. `position` is the node's
    /// position in the cluster; a position above 0 adds a peer wait.
    void addNotification(const char* node, int position, Duration at)
    {
        const auto flush = addEvent(29s, node, kind::groupFlush, groupFields({}));
        if (position > 0)
            addEvent(
                29s, node, kind::notifyWait, groupFields({{"position", std::int64_t{position}}, {"wait", 3.0}}), flush);
        addEvent(at, node, kind::notificationSend, groupFields({{"to", Text("webhook")}, {"status", Text("firing")}}),
            flush);
        addEvent(at + 1ms, "webhook", kind::notificationReceived, arrivalFields(node), flush);
        addEvent(at + 2ms, node, kind::decision,
            groupFields({{"outcome", Text("sent")}, {"position", std::int64_t{position}}}), flush,
            reason::firstNotification);
    }
};

bool isNotGossipOrScrape(const Event& event)
{
    return !event.kind.starts_with("gossip") && !event.kind.starts_with("scrape");
}

} // namespace

class SequenceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reloadEndsWaitsThatDoNotSurviveIt()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        const auto add = [&](const char* node, const char* eventKind, Fields fields) {
            const auto event = test::sampleEvent(node, eventKind, std::move(fields));
            sequence.add(event);
            return event.id;
        };
        const auto isOpen = [&](EventId id) { return isZero(sequence.find(id)->to); };
        const auto kept = add("p", kind::alertPending, {{"fingerprint", Text("f1")}});
        const auto removed = add("p", kind::alertPending, {{"fingerprint", Text("f2")}});
        const auto group = add("a", kind::groupCreated, SplitBrainTrace::groupFields({}));
        add("p", kind::configReloaded, {{"ok", true}});
        add("a", kind::configReloaded, {{"ok", false}});
        QVERIFY(isOpen(kept) && isOpen(removed) && isOpen(group));
        add("p", kind::configReloaded, {{"ok", true}, {"fingerprints", Text("f1")}});
        add("a", kind::configReloaded, {{"ok", true}});
        QVERIFY(isOpen(kept) && !isOpen(removed) && !isOpen(group));
    }

    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void combinesEventsIntoItems()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        const SplitBrainTrace trace;
        for (const auto& event : trace.events)
            sequence.add(event);
        sequence.markLostGossip(traceStart + 60s);
        QStringList descriptions;
        for (const auto& item : sequence.items())
            if (item.passesFilter)
                descriptions << QStringLiteral("%1 %2 %3%4")
                                    .arg(seconds(item.from - traceStart), 0, 'f', 1)
                                    .arg(QString::fromStdString(item.node), item.text,
                                        isZero(item.to) ? QStringLiteral(" …")
                                            : item.to > item.from
                                            ? QStringLiteral(" %1").arg(seconds(item.to - item.from), 0, 'f', 3)
                                            : QString());
        QCOMPARE(descriptions.join(u'\n'),
            QStringLiteral("24.0 alertmanager-1 link cut by you …\n"
                           "25.0 prometheus-1 pending 2.000\n"
                           "27.0 prometheus-1 AppDown 0.001\n"
                           "27.0 alertmanager-1 group waits 1.999\n"
                           "27.0 prometheus-1 AppDown 0.001\n"
                           "27.0 alertmanager-2 group waits 1.999\n"
                           "29.0 alertmanager-1 firing 0.001\n"
                           "29.0 alertmanager-1 sent: first notification\n"
                           "29.1 alertmanager-1 log entry lost\n"
                           "29.0 alertmanager-2 waits for position 0 3.000\n"
                           "32.0 alertmanager-2 firing 0.001\n"
                           "32.0 alertmanager-2 sent: no log entry found"));
    }

    void recordsIntervalBetweenNotificationsOfGroup()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        const SplitBrainTrace trace;
        for (const auto& event : trace.events)
            sequence.add(event);
        QList<double> intervals;
        for (const auto& item : sequence.items())
            if (!isZero(item.previousArrival))
                intervals << seconds(item.to - item.previousArrival);
        QCOMPARE(intervals, QList<double>{3.0});
    }

    void showsRetransmittedGossipOnce()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        SplitBrainTrace trace;
        const auto silence = trace.addEvent(
            40s, "alertmanager-1", kind::silenceCreated, {{"id", Text("s")}, {"matchers", Text("{a=\"b\"}")}});
        for (const auto at : {40100ms, 40300ms}) {
            const auto sent = trace.addEvent(at, "alertmanager-1", kind::gossipSend,
                {{"to", Text("alertmanager-2")}, {"message", Text("silence")}}, silence);
            const auto received = trace.addEvent(at + 1ms, "alertmanager-2", kind::gossipReceive,
                {{"from", Text("alertmanager-1")}, {"message", Text("silence")}}, sent);
            if (at == 40100ms)
                trace.addEvent(at + 1ms, "alertmanager-2", kind::silenceMerged,
                    {{"id", Text("s")}, {"from", Text("alertmanager-1")}}, received);
        }
        for (const auto& event : trace.events)
            sequence.add(event);
        sequence.markLostGossip(traceStart + 60s);
        int shown = 0;
        for (const auto& item : sequence.items())
            shown += item.passesFilter && item.text == u"silence" && !item.isLost;
        QCOMPARE(shown, 1);
    }

    void messagesInOneDatagramAllArrive()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        SplitBrainTrace trace;
        const auto send = [&](const char* message) {
            return trace.addEvent(
                40s, "alertmanager-2", kind::gossipSend, {{"to", Text("alertmanager-1")}, {"message", Text(message)}});
        };
        send("silence");
        const auto datagram = send("nflog");
        for (const char* message : {"silence", "nflog"})
            trace.addEvent(40001ms, "alertmanager-1", kind::gossipReceive,
                {{"from", Text("alertmanager-2")}, {"message", Text(message)}}, datagram);
        for (const auto& event : trace.events)
            sequence.add(event);
        sequence.markLostGossip(traceStart + 60s);
        int arrived = 0;
        for (const auto& item : sequence.items())
            arrived += item.node == "alertmanager-2" && item.peer == "alertmanager-1" && !item.isLost;
        QCOMPARE(arrived, 2);
    }

    void hiddenScrapesEvictNoItems()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        SplitBrainTrace trace;
        for (std::size_t i = 0; i < SequenceItems::itemsMax; ++i)
            trace.addEvent(40s, "prometheus-1", kind::scrapeOk, {{"to", Text("app")}});
        for (const auto& event : trace.events)
            sequence.add(event);
        QVERIFY(sequence.find(4)); // the first post
    }

    void causesAndEffectsAreRelated()
    {
        SequenceItems sequence(isNotGossipOrScrape);
        const SplitBrainTrace trace;
        for (const auto& event : trace.events)
            sequence.add(event);
        const auto* firstPost = sequence.find(4);
        const auto* secondPost = sequence.find(7);
        QVERIFY(firstPost && secondPost);
        const auto* wait = sequence.find(6); // the group at alertmanager-1
        QVERIFY(sequence.isCausallyRelated(*firstPost, *wait));
        QVERIFY(!sequence.isCausallyRelated(*secondPost, *wait));
    }

    /// Labels in the sequence diagram must not overlap. The test fires two alerts at nearly the same time, so each
    /// node's lane shows every event twice, close together.
    void noTextIsPrintedOverAnother()
    {
        auto events = SplitBrainTrace().events;
        const auto count = events.size();
        for (std::size_t i = 1; i < count; ++i) { // skips the link cut
            auto again = events[i];
            again.id += count;
            again.cause += again.cause == 0 ? 0 : count;
            again.at += again.kind == kind::decision ? 0ms : 200ms;
            for (auto& [name, value] : again.fields)
                if (name == "group" || name == "fingerprint")
                    value = Text("another");
            events.push_back(again);
        }
        std::ranges::stable_sort(events, {}, &Event::at);
        ViewFixture fixture;
        fixture.events.clear();
        fixture.events.add(std::make_shared<const std::vector<Event>>(events));
        fixture.view.rebuild();
        test::saveScreenshot(fixture.view, QStringLiteral("sequence-two-failures"));
        test::TextRecordingDevice recorder(fixture.view);
        fixture.view.render(&recorder);
        QStringList texts;
        for (const auto& painted : recorder.texts()) {
            texts << painted.text;
            for (const auto& other : recorder.texts())
                QVERIFY2(&painted == &other || !painted.bounds.adjusted(0, 1, 0, -1).intersects(other.bounds),
                    qPrintable(painted.text + QStringLiteral(" and ") + other.text));
        }
        QVERIFY2(texts.contains("waits 3 s") && texts.contains("waits 2.8 s"), qPrintable(texts.join(u'\n')));
    }

    void killEndsTheWaitsOfItsNode()
    {
        SplitBrainTrace trace;
        const auto wait = trace.addEvent(40s, "alertmanager-1", kind::groupCreated, SplitBrainTrace::groupFields({}));
        trace.addEvent(41s, "alertmanager-1", kind::nodeKilled, {{"by", Text("student")}});
        SequenceItems sequence(isNotGossipOrScrape);
        for (const auto& event : trace.events)
            sequence.add(event);
        QCOMPARE(sequence.find(wait)->to, traceStart + 41s);
    }

    void selectsItemsAndNodesByMouse()
    {
        ViewFixture fixture;
        const QSignalSpy opened(&fixture.view, &SequenceView::itemActivated),
            nodes(&fixture.view, &SequenceView::nodeSelected);
        const auto& decision = fixture.itemWithText(QStringLiteral("sent: no log entry found"));
        const auto event = decision.item().id;
        QTest::mouseClick(fixture.view.viewport(), Qt::LeftButton, {}, fixture.view.boxOf(decision).center().toPoint());
        QCOMPARE(fixture.playhead.selectedEvent(), event);
        QCOMPARE(fixture.playhead.moment(), traceStart + 32002ms);
        QCOMPARE(opened.count(), 1);
        QCOMPARE(opened.front().front().value<EventId>(), event);
        // Clicking a lane's name selects the node without moving the playhead.
        for (std::size_t i = 0; i < fixture.view.lanes().rows.size(); ++i)
            if (fixture.view.lanes().rows[i].node == "alertmanager-1")
                QTest::mouseClick(
                    fixture.view.viewport(), Qt::LeftButton, {}, fixture.view.cellsBoxOf(i).center().toPoint());
        QCOMPARE(nodes.front().front().toString(), QStringLiteral("alertmanager-1"));
        QCOMPARE(fixture.playhead.moment(), traceStart + 32002ms);
    }

    void clickingArrowheadSelectsNotification_data()
    {
        QTest::addColumn<int>("milliseconds");
        for (const int milliseconds : {1, 300, 1000})
            QTest::addRow("after %d ms", milliseconds) << milliseconds;
    }

    /// Clicking the arrowhead must select the notification, however slow the delivery was. The arrival is part of the
    /// arrow, not a separate item that covers it.
    void clickingArrowheadSelectsNotification()
    {
        QFETCH(int, milliseconds);
        SplitBrainTrace trace;
        trace.events.clear();
        const auto sent = trace.addEvent(29s, "alertmanager-1", kind::notificationSend,
            SplitBrainTrace::groupFields({{"to", Text("webhook")}, {"status", Text("firing")}}));
        trace.addEvent(29s + milliseconds * 1ms, "webhook", kind::notificationReceived,
            SplitBrainTrace::arrivalFields("alertmanager-1"), sent);
        ViewFixture fixture;
        fixture.events.clear();
        fixture.events.add(std::make_shared<const std::vector<Event>>(trace.events));
        fixture.view.rebuild();
        const auto& arrow = fixture.itemWithText(QStringLiteral("firing"));
        const auto head = fixture.view.boxOf(arrow).center();
        QTest::mouseClick(fixture.view.viewport(), Qt::LeftButton, {}, head.toPoint());
        QCOMPARE(fixture.playhead.selectedEvent(), sent);
        QCOMPARE(fixture.view.placedItems().size(), std::size_t{1});
    }

    void supportsKeyboardNavigation()
    {
        ViewFixture fixture;
        fixture.view.setSelectedNode(QStringLiteral("alertmanager-2"));
        fixture.view.setFocus();
        const QSignalSpy opened(&fixture.view, &SequenceView::itemActivated);
        const auto key = [&](Qt::Key key) { QTest::keyClick(&fixture.view, key); };
        const auto currentDescription = [&] { return fixture.view.accessibleDescription(); };
        key(Qt::Key_Left);
        QVERIFY2(currentDescription().contains(QStringLiteral("alertmanager-2, sent: no log entry found")),
            qPrintable(currentDescription()));
        key(Qt::Key_Down);
        QVERIFY2(currentDescription().contains(QStringLiteral("firing, to webhook")) &&
                currentDescription().contains(QStringLiteral("3 s after the previous one")),
            qPrintable(currentDescription()));
        key(Qt::Key_Up);
        key(Qt::Key_Up);
        QVERIFY2(currentDescription().contains(QStringLiteral("alertmanager-1")), qPrintable(currentDescription()));
        key(Qt::Key_Return);
        QCOMPARE(opened.count(), 1);
        key(Qt::Key_End);
        QVERIFY(fixture.playhead.isLive());
    }

    void zoomsAroundThePointer()
    {
        ViewFixture fixture;
        const auto width = fixture.view.scale().to - fixture.view.scale().from;
        const auto at = traceStart + 29s;
        const qreal x = fixture.view.scale().xOf(at);
        const QPointF position(x, 60);
        QWheelEvent closer(position, fixture.view.viewport()->mapToGlobal(position), {}, {0, 120}, Qt::NoButton,
            Qt::ControlModifier, Qt::NoScrollPhase, false);
        QApplication::sendEvent(fixture.view.viewport(), &closer);
        QVERIFY(fixture.view.scale().to - fixture.view.scale().from < width);
        QVERIFY(std::abs(fixture.view.scale().xOf(at) - x) < 1);
        QTest::keyClick(&fixture.view, Qt::Key_Minus);
        QVERIFY(std::chrono::abs(fixture.view.scale().to - fixture.view.scale().from - width) < 1ms);
    }

    void exposesItemsAsAccessibleList()
    {
        const ViewFixture fixture;
        auto* list = QAccessible::queryAccessibleInterface(const_cast<SequenceView*>(&fixture.view));
        QVERIFY(list);
        QCOMPARE(list->role(), QAccessible::List);
        QCOMPARE(list->childCount(), int(fixture.view.placedItems().size()));
        QStringList names;
        for (int i = 0; i < list->childCount(); ++i)
            names << list->child(i)->text(QAccessible::Name);
        QVERIFY2(names.contains(QStringLiteral("00:32.0, alertmanager-2, sent: no log entry found")),
            qPrintable(names.join(u'\n')));
    }

    void emptyViewIgnoresInput()
    {
        EventModel events;
        EventFilter filter;
        Playhead playhead;
        SequenceView view(events, filter, playhead);
        view.resize(900, 200);
        view.show();
        for (const auto key : {Qt::Key_Left, Qt::Key_Down, Qt::Key_Return, Qt::Key_Plus, Qt::Key_Minus})
            QTest::keyClick(&view, key);
        QTest::mouseClick(view.viewport(), Qt::LeftButton, {}, {400, 100});
        QVERIFY(playhead.isLive());
        test::saveScreenshot(view, QStringLiteral("sequence-empty"));
    }

    void capturesScreenshots_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1100;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1100;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 440;
    }

    void capturesScreenshots()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        Theme::instance().apply(Theme::Mode(mode));
        ViewFixture fixture(width);
        fixture.view.setSelectedNode(QStringLiteral("alertmanager-2"));
        fixture.playhead.goTo(traceStart + 32s);
        test::saveScreenshot(fixture.view, QStringLiteral("sequence-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().apply(Theme::Mode::Light);
    }

private:
    /// A SequenceView that shows 13 seconds of SplitBrainTrace.
    struct ViewFixture {
        explicit ViewFixture(int width = 1100)
            : view(events, filter, playhead)
        {
            filter.setSourceModel(&events);
            filter.setText(QStringLiteral(
                "kind:alert,silence,nflog,group,notif,decision,node,member,cluster,target,step,lab,link"));
            view.resize(width, 230);
            view.show();
            events.add(std::make_shared<const std::vector<Event>>(SplitBrainTrace().events));
            playhead.setRange(traceStart, traceStart, traceStart + 36s);
            view.showSnapshot(test::sampleSnapshot());
            view.rebuild();
            view.zoom(13.0 / 20, traceStart + 36s);
        }

        const PlacedLaneItem& itemWithText(const QString& text) const
        {
            for (const auto& placedItem : view.placedItems())
                if (placedItem.item().labels.contains(text))
                    return placedItem;
            qFatal("it is not in view: %s", qPrintable(text));
        }

        EventModel events;
        EventFilter filter;
        Playhead playhead;
        SequenceView view;
    };
};

HALAB_TEST(SequenceTest, "sequence")
#include "sequence_test.moc"
