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
#include "gui/views/sequence/sequence_layout.h"
#include "gui/views/sequence/sequence_view.h"
#include "support/registry.h"

#include <QAccessible>
#include <QSignalSpy>

using namespace halab;
using namespace halab::app;
using namespace std::chrono_literals;

namespace {

constexpr Time start{std::chrono::seconds{1'767'225'600}};

using Text = std::string;

/// A synthetic trace of two Alertmanagers whose link is cut. Both notify the webhook, three seconds apart.
class TwoMessages {
public:
    TwoMessages()
    {
        link(true, 24s);
        happens(25s, "prometheus-1", kind::alertPending, {{"alertname", Text("AppDown")}, {"fingerprint", Text("f1")}});
        const auto firing = happens(
            27s, "prometheus-1", kind::alertFiring, {{"alertname", Text("AppDown")}, {"fingerprint", Text("f1")}});
        for (const char* to : {"alertmanager-1", "alertmanager-2"}) {
            const auto post = happens(27s, "prometheus-1", kind::alertPost,
                {{"to", Text(to)}, {"firing", std::int64_t{1}}, {"alertname", Text("AppDown")}}, firing);
            const auto received = happens(27001ms, to, kind::alertReceived,
                {{"from", Text("prometheus-1")}, {"alertname", Text("AppDown")}}, post);
            happens(27001ms, to, kind::groupCreated, group({{"group_wait", 2.0}}), received);
        }
        tell("alertmanager-1", 0, 29s);
        const auto entry = happens(29010ms, "alertmanager-1", kind::nflogLogged, group({}));
        for (const auto at : {29100ms, 29300ms, 29500ms}) // gossip retransmits
            happens(at, "alertmanager-1", kind::gossipSend,
                {{"to", Text("alertmanager-2")}, {"message", Text("nflog")}, {"bytes", std::int64_t{95}}}, entry);
        tell("alertmanager-2", 1, 32s);
    }

    /// Appends an event that occurs `at` after the start, and returns its ID.
    EventId happens(
        Duration at, const char* node, const char* kind, Fields fields, EventId cause = 0, std::string why = {})
    {
        auto event = test::sampleEvent(node, kind, std::move(fields), std::move(why));
        event.at = start + at;
        event.id = events.size() + 1;
        event.cause = cause;
        events.push_back(event);
        return event.id;
    }

    void link(bool cut, Duration at)
    {
        happens(at, "student", kind::linkChanged,
            {{"from", Text("alertmanager-1")}, {"to", Text("alertmanager-2")}, {"cut", cut},
                {"state", Text(cut ? "cut" : "healthy")}, {"by", Text("student")}});
    }

    static Fields group(Fields more)
    {
        Fields fields{{"group", Text("{}:{alertname=\"AppDown\"}")}, {"receiver", Text("web.hook")},
            {"integration", Text("webhook[0]")}};
        fields.insert(fields.end(), more.begin(), more.end());
        return fields;
    }

    /// Returns the fields of a received notification. In the payload, the receiver's name is escaped as a regular
    /// expression.
    static Fields arrival(const char* from)
    {
        return {{"group", Text("{}:{alertname=\"AppDown\"}")}, {"receiver", Text("web\\.hook")}, {"from", Text(from)},
            {"status", Text("firing")}};
    }

    std::vector<Event> events;

private:
    /// Appends the events with which `node`, at this cluster position, notifies the webhook at time `at`.
    void tell(const char* node, int position, Duration at)
    {
        const auto flush = happens(29s, node, kind::groupFlush, group({}));
        if (position > 0)
            happens(29s, node, kind::notifyWait, group({{"position", std::int64_t{position}}, {"wait", 3.0}}), flush);
        happens(at, node, kind::notificationSend, group({{"to", Text("webhook")}, {"status", Text("firing")}}), flush);
        happens(at + 1ms, "webhook", kind::notificationReceived, arrival(node), flush);
        happens(at + 2ms, node, kind::decision,
            group({{"outcome", Text("sent")}, {"position", std::int64_t{position}}}), flush, reason::firstNotification);
    }
};

bool isTold(const Event& event) { return !event.kind.starts_with("gossip") && !event.kind.starts_with("scrape"); }

} // namespace

class SequenceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::instance().apply(Theme::Mode::Light); }

    void eventsBecomeWholeThings()
    {
        SequenceItems sequence(isTold);
        const TwoMessages told;
        for (const auto& event : told.events)
            sequence.add(event);
        sequence.settle(start + 60s);
        QStringList things;
        for (const auto& item : sequence.items())
            if (item.isShown)
                things << QStringLiteral("%1 %2 %3%4")
                              .arg(seconds(item.from - start), 0, 'f', 1)
                              .arg(QString::fromStdString(item.node), item.text,
                                  isZero(item.to) ? QStringLiteral(" …")
                                      : item.to > item.from
                                      ? QStringLiteral(" %1").arg(seconds(item.to - item.from), 0, 'f', 3)
                                      : QString());
        QCOMPARE(things.join(u'\n'),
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

    void messagesOfOneGroupKnowTheirDistance()
    {
        SequenceItems sequence(isTold);
        const TwoMessages told;
        for (const auto& event : told.events)
            sequence.add(event);
        QList<double> distances;
        for (const auto& item : sequence.items())
            if (!isZero(item.previous))
                distances << seconds(item.to - item.previous);
        QCOMPARE(distances, QList<double>{3.0});
    }

    void gossipThatArrivesShowsOnce()
    {
        SequenceItems sequence(isTold);
        TwoMessages told;
        const auto silence = told.happens(
            40s, "alertmanager-1", kind::silenceCreated, {{"id", Text("s")}, {"matchers", Text("{a=\"b\"}")}});
        for (const auto at : {40100ms, 40300ms}) {
            const auto sent = told.happens(at, "alertmanager-1", kind::gossipSend,
                {{"to", Text("alertmanager-2")}, {"message", Text("silence")}}, silence);
            const auto heard = told.happens(at + 1ms, "alertmanager-2", kind::gossipReceive,
                {{"from", Text("alertmanager-1")}, {"message", Text("silence")}}, sent);
            if (at == 40100ms)
                told.happens(at + 1ms, "alertmanager-2", kind::silenceMerged,
                    {{"id", Text("s")}, {"from", Text("alertmanager-1")}}, heard);
        }
        for (const auto& event : told.events)
            sequence.add(event);
        sequence.settle(start + 60s);
        int shown = 0;
        for (const auto& item : sequence.items())
            shown += item.isShown && item.text == u"silence" && !item.isLost;
        QCOMPARE(shown, 1);
    }

    void hiddenScrapesPushNothingOut()
    {
        SequenceItems sequence(isTold);
        TwoMessages told;
        for (std::size_t i = 0; i < SequenceItems::itemsMax; ++i)
            told.happens(40s, "prometheus-1", kind::scrapeOk, {{"to", Text("app")}});
        for (const auto& event : told.events)
            sequence.add(event);
        QVERIFY(sequence.find(4)); // the first post
    }

    void causesAndEffectsAreRelated()
    {
        SequenceItems sequence(isTold);
        const TwoMessages told;
        for (const auto& event : told.events)
            sequence.add(event);
        const auto* firstPost = sequence.find(4);
        const auto* secondPost = sequence.find(7);
        QVERIFY(firstPost && secondPost);
        const auto* wait = sequence.find(6); // the group at alertmanager-1
        QVERIFY(sequence.isRelated(*firstPost, *wait));
        QVERIFY(!sequence.isRelated(*secondPost, *wait));
    }

    void quietNodesShareALane()
    {
        const auto snapshot = test::sampleSnapshot();
        const std::deque<SequenceItem> none;
        const TimeScale scale{.from = start, .to = start + 10s, .left = 0, .right = 100};
        const auto sizes = SequenceSizes::ofTheme(false);
        QCOMPARE(layoutLanes(snapshot->nodes, none, scale, sizes).size(),
            snapshot->nodes.size()); // without items, every node gets a lane
        std::deque<SequenceItem> one(1);
        one[0].from = one[0].to = start + 1s;
        one[0].node = "webhook";
        const auto lanes = layoutLanes(snapshot->nodes, one, scale, sizes);
        QCOMPARE(lanes.size(), std::size_t{2});
        QCOMPARE(lanes[0].nodes.front(), Text("webhook"));
        QCOMPARE(lanes[1].nodes.size(), snapshot->nodes.size() - 1);
    }

    void manyOfAKindBecomeOneWithANumber_data()
    {
        QTest::addColumn<int>("messages");
        QTest::addColumn<int>("drawn");
        QTest::addColumn<int>("number");
        QTest::newRow("five") << 5 << 5 << 1;
        QTest::newRow("six") << 6 << 1 << 6;
        QTest::newRow("forty") << 40 << 1 << 40;
    }

    void manyOfAKindBecomeOneWithANumber()
    {
        QFETCH(int, messages);
        QFETCH(int, drawn);
        QFETCH(int, number);
        std::deque<SequenceItem> items;
        for (int i = 0; i < messages; ++i) {
            auto& item = items.emplace_back();
            item.kind = SequenceItem::Kind::Message;
            item.event = EventId(i) + 1;
            item.from = item.to = start + 5s + std::chrono::milliseconds{i};
            item.node = "alertmanager-1";
            item.peer = "webhook";
            item.picture = Glyph::NotificationFiring;
        }
        const TimeScale scale{.from = start, .to = start + 10s, .left = 0, .right = 1000};
        const auto sizes = SequenceSizes::ofTheme(false);
        const auto lanes = layoutLanes(test::sampleSnapshot()->nodes, items, scale, sizes);
        const auto placed = layoutSequence(items, lanes, scale, sizes, scale.to);
        QCOMPARE(int(placed.size()), drawn);
        QCOMPARE(placed.front().count, number);
        QVERIFY(placed.front().line.dx() >= slantMin); // otherwise the slant would be invisible
    }

    void withoutRoomADecisionIsATick()
    {
        std::deque<SequenceItem> items(2);
        for (std::size_t i = 0; i < 2; ++i) {
            items[i].kind = SequenceItem::Kind::Decision;
            items[i].event = i + 1;
            items[i].from = start + std::chrono::seconds{i * 3};
            items[i].to = items[i].from;
            items[i].node = "alertmanager-1";
            items[i].text = QStringLiteral("sent: first notification");
        }
        const auto sizes = SequenceSizes::ofTheme(false);
        const auto textsIn = [&](qreal width) {
            const TimeScale scale{.from = start, .to = start + 10s, .left = 0, .right = width};
            const auto lanes = layoutLanes(test::sampleSnapshot()->nodes, items, scale, sizes);
            QStringList texts;
            for (const auto& one : layoutSequence(items, lanes, scale, sizes, scale.to))
                texts << one.text;
            return texts;
        };
        QCOMPARE(textsIn(2000), QStringList(2, items[0].text));
        QCOMPARE(textsIn(300), (QStringList{QString(), items[0].text}));
    }

    void nothingStandsOnAText_data()
    {
        QTest::addColumn<int>("width"); // view width in pixels
        QTest::addColumn<int>("seconds"); // visible duration
        for (const int width : {440, 900, 1400})
            for (const int seconds : {10, 20, 60})
                QTest::addRow("%d s on %d pixels", seconds, width) << width << seconds;
    }

    /// With a stopped server, failed scrapes and a firing alert, no text overlaps another text, an icon in its lane, or
    /// a message's icon.
    void nothingStandsOnAText()
    {
        QFETCH(int, width);
        QFETCH(int, seconds);
        TwoMessages told;
        told.happens(23s, "prometheus-2", kind::nodeStopped, {{"by", Text("solve")}});
        for (int i = 0; i < 8; ++i)
            told.happens(24s + i * 2s, "prometheus-1", kind::scrapeFailed,
                {{"to", Text("prometheus-2")}, {"duration", 0.001}, {"error", Text("refused")}});
        SequenceItems sequence([](const Event&) { return true; });
        std::ranges::stable_sort(told.events, {}, &Event::at);
        for (const auto& event : told.events)
            sequence.add(event);
        sequence.settle(start + 60s);
        const TimeScale scale{
            .from = start + 22s, .to = start + 22s + std::chrono::seconds{seconds}, .left = 150, .right = qreal(width)};
        const auto sizes = SequenceSizes::ofTheme(false);
        const auto lanes = layoutLanes(test::sampleSnapshot()->nodes, sequence.items(), scale, sizes);
        const auto placed = layoutSequence(sequence.items(), lanes, scale, sizes, start + 40s);
        const QFontMetricsF metrics(sizes.font);
        const auto textOf = [&](const PlacedItem& one) {
            using Kind = SequenceItem::Kind;
            const bool isInside = one.item->kind == Kind::Wait || one.item->kind == Kind::Decision;
            if (one.text.isEmpty() || (one.item->kind == Kind::Message && !one.item->isLost))
                return QRectF();
            const qreal wide = metrics.horizontalAdvance(one.text);
            const qreal left = isInside ? one.box.center().x() - wide / 2 : one.textX;
            return QRectF(left, one.box.center().y() - 5, wide, 10);
        };
        int texts = 0;
        for (const auto& one : placed) {
            const auto text = textOf(one);
            texts += !text.isEmpty();
            for (const auto& other : placed) {
                const auto its = textOf(other);
                const auto what = one.item->text + QStringLiteral(" and ") + other.item->text;
                QVERIFY2(&one == &other || !text.intersects(its), qPrintable(what));
                const bool isMessage = other.item->kind == SequenceItem::Kind::Message;
                const QPointF picture = !isMessage ? other.line.p1()
                    : other.item->isLost           ? other.line.p2()
                                                   : other.box.center();
                QVERIFY2(&one == &other || text.isEmpty() || other.item->kind == SequenceItem::Kind::Wait ||
                        !text.contains(picture),
                    qPrintable(what));
            }
        }
        QVERIFY(texts > 0);
    }

    /// Two failures at nearly the same time: each lane has two of everything.
    void noTextIsPrintedOverAnother()
    {
        auto events = TwoMessages().events;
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
        Shown shown;
        shown.events.clear();
        shown.events.add(std::make_shared<const std::vector<Event>>(events));
        shown.view.rebuild();
        test::saveScreenshot(shown.view, QStringLiteral("sequence-two-failures"));
        test::SpiedWindow spied(shown.view);
        shown.view.render(&spied);
        QStringList texts;
        for (const auto& one : spied.texts()) {
            texts << one.text;
            for (const auto& other : spied.texts())
                QVERIFY2(&one == &other || !one.place.adjusted(0, 1, 0, -1).intersects(other.place),
                    qPrintable(one.text + QStringLiteral(" and ") + other.text));
        }
        QVERIFY2(texts.contains(QStringLiteral("waits for position 0: 3 s")), qPrintable(texts.join(u'\n')));
    }

    /// A message's arrow ends no later than the start of the item that it causes.
    void effectsComeAfterTheirMessage()
    {
        Shown shown;
        const auto& pending = shown.placed(QStringLiteral("group waits"));
        for (const auto& one : shown.view.placed())
            if (one.item->text == u"AppDown" && one.peer == pending.lane)
                QVERIFY(one.line.x2() <= pending.box.left() + 0.5);
        QVERIFY2(pending.text.contains(QStringLiteral("waits")), qPrintable(pending.text));
    }

    void whoIsKilledIsNotShownAsStarted()
    {
        TwoMessages told;
        told.events.clear();
        told.happens(1s, "alertmanager-1", kind::nodePaused, {{"by", Text("student")}});
        told.happens(3s, "alertmanager-1", kind::nodeResumed, {{"by", Text("student")}});
        told.happens(3010ms, "alertmanager-1", kind::nodeKilled, {{"by", Text("student")}});
        SequenceItems sequence([](const Event&) { return true; });
        for (const auto& event : told.events)
            sequence.add(event);
        const TimeScale scale{.from = start, .to = start + 20s, .left = 0, .right = 900};
        const auto sizes = SequenceSizes::ofTheme(false);
        const auto lanes = layoutLanes(test::sampleSnapshot()->nodes, sequence.items(), scale, sizes);
        QStringList texts;
        for (const auto& one : layoutSequence(sequence.items(), lanes, scale, sizes, start + 5s))
            texts << one.text;
        QVERIFY2(texts.contains(QStringLiteral("killed by you")) && texts.size() == 2, qPrintable(texts.join(u'\n')));
    }

    void byMouseAlone()
    {
        Shown shown;
        const QSignalSpy opened(&shown.view, &SequenceView::opened), nodes(&shown.view, &SequenceView::nodeChosen);
        const auto& decision = shown.placed(QStringLiteral("sent: no log entry found"));
        const auto event = decision.item->event;
        QTest::mouseClick(shown.view.viewport(), Qt::LeftButton, {}, shown.view.boxOf(decision).center().toPoint());
        QCOMPARE(shown.playhead.chosenEvent(), event);
        QCOMPARE(shown.playhead.moment(), start + 32002ms);
        QCOMPARE(opened.count(), 1);
        QCOMPARE(opened.front().front().value<EventId>(), event);
        // Clicking a lane's name selects the node without moving the playhead.
        for (std::size_t i = 0; i < shown.view.lanes().size(); ++i)
            if (shown.view.lanes()[i].nodes.front() == "alertmanager-1")
                QTest::mouseClick(shown.view.viewport(), Qt::LeftButton, {}, shown.view.nameOf(int(i)).toPoint());
        QCOMPARE(nodes.front().front().toString(), QStringLiteral("alertmanager-1"));
        QCOMPARE(shown.playhead.moment(), start + 32002ms);
    }

    void theHeadOfANotificationIsItsOwn_data()
    {
        QTest::addColumn<int>("milliseconds");
        for (const int milliseconds : {1, 300, 1000})
            QTest::addRow("after %d ms", milliseconds) << milliseconds;
    }

    /// However slow the delivery, the arrival is part of the arrow, not a separate item on top of it.
    void theHeadOfANotificationIsItsOwn()
    {
        QFETCH(int, milliseconds);
        TwoMessages told;
        told.events.clear();
        const auto sent = told.happens(29s, "alertmanager-1", kind::notificationSend,
            TwoMessages::group({{"to", Text("webhook")}, {"status", Text("firing")}}));
        told.happens(29s + milliseconds * 1ms, "webhook", kind::notificationReceived,
            TwoMessages::arrival("alertmanager-1"), sent);
        Shown shown;
        shown.events.clear();
        shown.events.add(std::make_shared<const std::vector<Event>>(told.events));
        shown.view.rebuild();
        const auto& arrow = shown.placed(QStringLiteral("firing"));
        const auto head = arrow.line.p2() + shown.view.boxOf(arrow).topLeft() - arrow.box.topLeft();
        QTest::mouseClick(shown.view.viewport(), Qt::LeftButton, {}, head.toPoint());
        QCOMPARE(shown.playhead.chosenEvent(), sent);
        QCOMPARE(shown.view.placed().size(), std::size_t{1});
    }

    void byKeyboardAlone()
    {
        Shown shown;
        shown.view.setSelectedNode(QStringLiteral("alertmanager-2"));
        shown.view.setFocus();
        const QSignalSpy opened(&shown.view, &SequenceView::opened);
        const auto key = [&](Qt::Key key) { QTest::keyClick(&shown.view, key); };
        const auto now = [&] { return shown.view.accessibleDescription(); };
        key(Qt::Key_Left);
        QVERIFY2(now().contains(QStringLiteral("alertmanager-2, sent: no log entry found")), qPrintable(now()));
        key(Qt::Key_Left);
        QVERIFY2(now().contains(QStringLiteral("firing, to webhook")) &&
                now().contains(QStringLiteral("3 s after the previous one")),
            qPrintable(now()));
        key(Qt::Key_Up);
        QVERIFY2(now().contains(QStringLiteral("alertmanager-1")), qPrintable(now()));
        key(Qt::Key_Return);
        QCOMPARE(opened.count(), 1);
        key(Qt::Key_End);
        QVERIFY(shown.playhead.isLive());
    }

    void zoomsAroundThePointer()
    {
        Shown shown;
        const auto width = shown.view.scale().to - shown.view.scale().from;
        const auto at = start + 29s;
        const qreal x = shown.view.scale().xOf(at);
        const QPointF position(x, 60);
        QWheelEvent closer(position, shown.view.viewport()->mapToGlobal(position), {}, {0, 120}, Qt::NoButton,
            Qt::ControlModifier, Qt::NoScrollPhase, false);
        QApplication::sendEvent(shown.view.viewport(), &closer);
        QVERIFY(shown.view.scale().to - shown.view.scale().from < width);
        QVERIFY(std::abs(shown.view.scale().xOf(at) - x) < 1);
        QTest::keyClick(&shown.view, Qt::Key_Minus);
        QVERIFY(std::chrono::abs(shown.view.scale().to - shown.view.scale().from - width) < 1ms);
    }

    void isReadAsAList()
    {
        const Shown shown;
        auto* list = QAccessible::queryAccessibleInterface(const_cast<SequenceView*>(&shown.view));
        QVERIFY(list);
        QCOMPARE(list->role(), QAccessible::List);
        QCOMPARE(list->childCount(), int(shown.view.placed().size()));
        QStringList names;
        for (int i = 0; i < list->childCount(); ++i)
            names << list->child(i)->text(QAccessible::Name);
        QVERIFY2(names.contains(QStringLiteral("00:32.0, alertmanager-2, sent: no log entry found")),
            qPrintable(names.join(u'\n')));
    }

    void emptyItSaysSo()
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

    void pictures_data()
    {
        QTest::addColumn<int>("mode");
        QTest::addColumn<int>("width");
        QTest::newRow("light") << int(Theme::Mode::Light) << 1100;
        QTest::newRow("dark") << int(Theme::Mode::Dark) << 1100;
        QTest::newRow("narrow") << int(Theme::Mode::Light) << 440;
    }

    void pictures()
    {
        QFETCH(int, mode);
        QFETCH(int, width);
        Theme::instance().apply(Theme::Mode(mode));
        Shown shown(width);
        shown.view.setSelectedNode(QStringLiteral("alertmanager-2"));
        shown.playhead.goTo(start + 32s);
        test::saveScreenshot(shown.view, QStringLiteral("sequence-%1").arg(QLatin1String(QTest::currentDataTag())));
        Theme::instance().apply(Theme::Mode::Light);
    }

private:
    /// A SequenceView that shows 13 seconds of SplitBrainTrace.
    struct Shown {
        explicit Shown(int width = 1100)
            : view(events, filter, playhead)
        {
            filter.setSourceModel(&events);
            filter.setText(QStringLiteral(
                "kind:alert,silence,nflog,group,notif,decision,node,member,cluster,target,step,lab,link"));
            view.resize(width, 230);
            view.show();
            events.add(std::make_shared<const std::vector<Event>>(TwoMessages().events));
            playhead.setRun(start, start, start + 36s);
            view.showSnapshot(test::sampleSnapshot());
            view.rebuild();
            view.zoom(13.0 / 20, start + 36s);
        }

        const PlacedItem& placed(const QString& text) const
        {
            for (const auto& one : view.placed())
                if (one.item->text == text)
                    return one;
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
